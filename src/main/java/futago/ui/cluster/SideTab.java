package futago.ui.cluster;

import javafx.scene.layout.Region;

/// An alternative to the event list in the column next to the cluster diagram.
///
/// @param id identifies the tab, also in tests
/// @param title the message key of its title
/// @param firstControl the CSS selector of the control that gets the focus
public record SideTab(String id, String title, Region content, String firstControl) {}
