package futago.ui.cluster;

import futago.cluster.action.ActionPlan;
import futago.cluster.action.ActionRequest;
import futago.cluster.model.SplitBrainSide;
import futago.ui.look.Language;
import futago.ui.look.Parts;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// What both nodes have, and the question whose data is thrown away, or which node is to serve old
/// ones. The answer is typed: a click is too easily made.
final class NamingView extends VBox {

  private static final double KNOWN = 230;

  private final ActionModel model;
  private final Language language;
  private final Function<ActionPlan.Ready, Region> commands;
  private final VBox sides = Parts.called(new VBox(10), "#repair-sides");
  private final TextField name = Parts.called(new TextField(), "#repair-name");
  private final VBox expectation = new VBox();
  private final VBox what = new VBox(8);
  private final Button yes;

  /// @param offer what was chosen
  /// @param commands draws what would be run
  NamingView(
      ActionModel model,
      ActionOffer offer,
      Language language,
      Function<ActionPlan.Ready, Region> commands) {
    super(10);
    this.model = model;
    this.language = language;
    this.commands = commands;
    boolean repairs = offer.request() instanceof ActionRequest.Repair;
    String asked = repairs ? "ui.cluster.action.name" : "ui.cluster.action.serve-name";
    this.yes =
        Parts.button(
            language.saying(repairs ? "ui.cluster.action.discard" : "ui.cluster.action.serve"),
            this::agree,
            "#action-yes",
            "danger");

    name.setAccessibleText(language.say(asked));
    name.textProperty().addListener((_, _, _) -> update());
    name.setOnAction(_ -> agree());
    // The question stays in sight, however much is known of both sides.
    Label question = Parts.words(language.say(asked));

    ScrollPane known =
        Parts.reading(new VBox(12, sides, what), language.saying("ui.cluster.action.details"));
    known.setMinHeight(56);
    known.setPrefHeight(KNOWN);
    getChildren().addAll(question, name, expectation, Parts.tall(known));
    model.sides().addListener((_, _, read) -> show(read));
    show(model.sides().get());
    update();
  }

  /// Says yes to what was typed.
  Button yes() {
    return yes;
  }

  void focus() {
    name.requestFocus();
  }

  private void show(List<SplitBrainSide> read) {
    sides.getChildren().clear();
    if (read.isEmpty()) {
      sides.getChildren().add(Parts.words(language.say("ui.cluster.action.sides"), "cure"));
    }
    read.forEach(side -> sides.getChildren().add(side(side)));
  }

  private Region side(SplitBrainSide side) {
    var all = new VBox(Parts.label(side.node(), "notice-title"));
    side.lines(ZoneId.systemDefault())
        .forEach(line -> all.getChildren().add(Parts.words(language.say(line), "cure")));
    return all;
  }

  private void update() {
    String node = name.getText().strip();
    Optional<ActionPlan.Ready> plan = model.planOf(node);
    yes.setDisable(plan.isEmpty());
    expectation.getChildren().clear();
    what.getChildren().clear();
    model
        .obstacleTo(node)
        .forEach(
            line -> expectation.getChildren().add(Parts.words(language.say(line), "check-warn")));
    plan.ifPresent(
        ready -> {
          expectation.getChildren().add(Parts.words(language.say(ready.expectation())));
          what.getChildren().add(commands.apply(ready));
        });
  }

  private void agree() {
    model.agreeTo(name.getText().strip());
  }
}
