package futago.ui.workshop;

import futago.practice.workshop.Protection;
import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Locale;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// One button for each protection that can be added to a practice cluster.
public final class ProtectionButtons extends VBox {
  public ProtectionButtons(Workshop workshop, Language language) {
    this(workshop, workshop.missingProtections(), language);
  }

  ProtectionButtons(Workshop workshop, List<Protection> offered, Language language) {
    super(4);
    var buttons = new FlowPane(6, 4);
    for (Protection each : offered) {
      String id = "#add-" + each.name().toLowerCase(Locale.ROOT).replace('_', '-');
      buttons
          .getChildren()
          .add(
              Widgets.button(
                  Icon.LOCK.of(16),
                  language.bind(each.label()),
                  () -> workshop.add(each),
                  id,
                  "small"));
    }
    if (workshop.recommendedProtection().filter(offered::contains).isPresent()) {
      Widgets.styled(buttons.getChildren().get(offered.indexOf(Protection.WITNESS)), "primary");
    }
    ObservableValue<Boolean> blocked = workshop.canProtect().map(possible -> !possible);
    buttons.disableProperty().bind(blocked);
    Label reason =
        Widgets.wrappingLabel(
            language.bindText(
                () -> language.format(reason(workshop)),
                workshop.built(),
                workshop.state().change()),
            "faint");
    Widgets.setChildren(
        this,
        buttons,
        Widgets.showWhen(
            reason, offered.isEmpty() ? workshop.built().map(built -> !built) : blocked));
    if (workshop.lacksFenceDevices()) {
      getChildren()
          .add(Widgets.wrappingLabel(language.bind("workshop.add.no-fence-devices"), "faint"));
    }
  }

  private static Message reason(Workshop workshop) {
    return workshop
        .state()
        .change()
        .get()
        .map(Protection.Change::doing)
        .orElse(
            Message.of(
                workshop.built().get() ? "workshop.add.blocked" : "workshop.add.unfinished"));
  }
}
