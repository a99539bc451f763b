package futago.ui.drill;

import futago.cluster.model.Finding;
import futago.command.Action;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillPlan;
import futago.operation.drill.DrillStep;
import futago.operation.drill.DrillText;
import futago.ui.slide.CodeBlock;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Describes a drill before it runs: expected behavior, risks and commands.
record DrillBrief(DrillModel model, Language language) {
  Region draw() {
    Drill drill = model.chosen().get();
    var text = new DrillText(language::format);
    var all = new VBox(9, Widgets.wrappingLabel(language.format(drill.description())));

    all.setMinWidth(0);
    if (model.state().get() instanceof DrillModel.State.Refused refused) {
      all.getChildren().add(findings("ui.drill.refused", refused.why()));
    } else if (model.state().get() instanceof DrillModel.State.Locked locked) {
      all.getChildren().add(findings("ui.drill.refused", List.of(locked.why())));
    } else if (model.state().get() instanceof DrillModel.State.Failed failed) {
      all.getChildren().add(findings("ui.drill.failed", List.of(failed.why())));
    } else if (model.plan().get().orElse(null) instanceof DrillPlan.Refused refused) {
      all.getChildren().add(findings("ui.drill.impossible", refused.why()));
    }
    head(all, "drill.text.expected");
    text.expected(drill).forEach(line -> all.getChildren().add(Widgets.bullet(line)));
    drill.danger().ifPresent(danger -> all.getChildren().add(danger(language.format(danger))));
    if (model.plan().get().orElse(null) instanceof DrillPlan.Ready ready) {
      steps(all, "drill.text.harm", text, ready.injectSteps());
      steps(all, "drill.text.heal", text, ready.revertSteps());
    }
    return all;
  }

  private void head(VBox all, String key) {
    Label head = Widgets.wrappingLabel(language.format(key), "section-title");
    VBox.setMargin(head, new Insets(5, 0, 0, 0));
    all.getChildren().add(head);
  }

  private Node danger(String message) {
    return notice(
        new VBox(
            3,
            Widgets.wrappingLabel(
                language.format("drill.text.danger"), "fencing-text", "section-title"),
            Widgets.wrappingLabel(message, "fencing-text")),
        "#drill-danger",
        "fencing");
  }

  private void steps(VBox all, String key, DrillText text, List<DrillStep> steps) {
    if (steps.isEmpty()) {
      return;
    }
    head(all, key);
    VBox block = notice(new VBox(4), "block");
    for (DrillStep step : steps) {
      switch (step) {
        case DrillStep.Commands commands -> addCommands(block, commands.node(), commands.actions());
        case DrillStep.Move move ->
            move.commands().forEach(each -> addCommands(block, each.node(), each.actions()));
        default ->
            text.steps(List.of(step), model.power())
                .forEach(line -> block.getChildren().add(Widgets.wrappingLabel(line)));
      }
    }
    all.getChildren().add(block);
  }

  private void addCommands(VBox block, String node, List<Action> commands) {
    block
        .getChildren()
        .addAll(
            Widgets.wrappingLabel(language.format("drill.text.on", node), "remedy"),
            CodeBlock.of(commands, model.spec(), language.texts()));
  }

  private static VBox notice(VBox notice, String... names) {
    notice.setMinHeight(Region.USE_PREF_SIZE);
    return Widgets.styled(notice, names);
  }

  private Region findings(String key, List<Finding> why) {
    var all = new VBox(8, Widgets.wrappingLabel(language.format(key), "finding-what"));
    for (Finding finding : why) {
      all.getChildren()
          .add(
              Widgets.finding(
                  Widgets.wrappingLabel(language.format(finding.what())),
                  language.format(finding.remedy())));
    }
    return Widgets.styled(all, "#drill-obstacle", "drill-obstacle");
  }
}
