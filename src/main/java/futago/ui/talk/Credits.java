package futago.ui.talk;

import javafx.beans.property.StringProperty;

/// What the speaker adds to the slides. Both texts can be empty.
///
/// @param speaker the line on the title slide that names the speaker and the event
/// @param link the address on the closing slide
public record Credits(StringProperty speaker, StringProperty link) {}
