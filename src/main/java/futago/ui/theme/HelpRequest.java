package futago.ui.theme;

import futago.manual.ManualSection;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.scene.control.Button;

/// Asks the window to open a section of the manual. It travels up from the view that sends it.
public final class HelpRequest extends Event {
  public static final EventType<HelpRequest> ANY = new EventType<>(Event.ANY, "HELP_REQUEST");

  private final ManualSection section;

  private HelpRequest(ManualSection section) {
    super(ANY);
    this.section = section;
  }

  /// Creates a link to a section.
  public static Button link(ManualSection section, Language language) {
    Button link =
        Widgets.button(
            Icon.HELP.of(14), language.bind("manual.link"), () -> {}, "link", "manual-link");
    link.setOnAction(_ -> link.fireEvent(new HelpRequest(section)));
    return link;
  }

  public ManualSection section() {
    return section;
  }
}
