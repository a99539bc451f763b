package futago.ui.cluster;

import javafx.beans.value.ObservableValue;
import javafx.scene.layout.Region;

/// An alternative to the event list in the column next to the cluster diagram.
///
/// @param id identifies the tab, also in tests
/// @param title the message key of its title
/// @param firstControl the CSS selector of the control that gets the focus
/// @param reminder a line that stays visible while an action replaces the tab; can be empty
public record SideTab(
    String id,
    String title,
    Region content,
    String firstControl,
    ObservableValue<String> reminder) {}
