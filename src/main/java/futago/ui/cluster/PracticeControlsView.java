package futago.ui.cluster;

import futago.practice.workshop.NetworkCut;
import futago.spec.WitnessSpec;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Menus;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.StackPane;

/// The buttons below the diagram that inject faults into a practice cluster.
final class PracticeControlsView extends FlowPane {
  PracticeControlsView(PracticeControls model, Language language) {
    super(4, 4);
    Button network =
        Widgets.button(
            Icon.CUT.of(16),
            language.bindKey(() -> networkLabel(model), model.cut()),
            () -> toggleNetwork(model),
            "#power-line",
            "small");

    Node spinner = Widgets.spinner(16);
    var working = new StackPane();
    working.setMinWidth(16);
    // A spinner keeps animating while it is invisible, so remove it.
    model
        .working()
        .subscribe(now -> working.getChildren().setAll(now ? List.of(spinner) : List.of()));
    Widgets.setChildren(
        this,
        power(model.nodes().getFirst(), model, language),
        network,
        otherFaults(model, language),
        working,
        power(model.nodes().getLast(), model, language));
    if (model.hasWitness()) {
      getChildren().add(getChildren().indexOf(working), witnessPower(model, language));
    }
    setAlignment(Pos.CENTER);
    disableProperty().bind(model.locked());
  }

  private static String networkLabel(PracticeControls model) {
    if (model.cut().get() != NetworkCut.NONE) {
      return "ui.power.mend";
    }
    return model.hasReplicationNetwork() ? "ui.power.cut-replication" : "ui.power.cut";
  }

  /// Cuts the one link that DRBD uses.
  private static void toggleNetwork(PracticeControls model) {
    NetworkCut link = model.hasReplicationNetwork() ? NetworkCut.REPLICATION : NetworkCut.ALL;
    model.cut(model.cut().get() == NetworkCut.NONE ? link : NetworkCut.NONE);
  }

  private static Node otherFaults(PracticeControls model, Language language) {
    if (!model.hasReplicationNetwork()) {
      return Widgets.button(language.bind("ui.power.kill"), model::kill, "#power-kill", "small");
    }
    MenuButton menu = Widgets.noShrink(Widgets.styled(new MenuButton(), "#power-more", "small"));
    menu.textProperty().bind(language.bind("ui.power.more"));
    Menus.fill(
        menu,
        () ->
            List.of(
                Menus.item(
                    new Label(language.format("ui.power.kill")), "", model::kill, "#power-kill"),
                Menus.item(
                    new Label(language.format("ui.power.cut-both")),
                    "",
                    () -> model.cut(NetworkCut.ALL),
                    "#power-cut-both")));
    return menu;
  }

  private static Node power(String node, PracticeControls model, Language language) {
    return Widgets.button(
        Icon.POWER.of(16),
        language.bindText(() -> language.format(model.powerLabel(node)), model.off()),
        () -> toggle(node, model),
        "#power-" + node,
        "small");
  }

  /// The row has room only for the machine's name.
  private static Node witnessPower(PracticeControls model, Language language) {
    Button button =
        Widgets.button(
            Icon.POWER.of(16),
            language.bind("diagram.witness"),
            () -> toggle(WitnessSpec.NAME, model),
            "#power-witness",
            "small");
    ObservableValue<String> action =
        language.bindText(
            () -> language.format(model.powerLabel(WitnessSpec.NAME)), model.isWitnessOff());
    button.setTooltip(new Tooltip());
    button.getTooltip().textProperty().bind(action);
    button.accessibleTextProperty().bind(action);
    return button;
  }

  private static void toggle(String machine, PracticeControls model) {
    model.power(machine, model.machinesOff().contains(machine));
  }
}
