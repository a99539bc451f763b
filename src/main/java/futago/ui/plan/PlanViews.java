package futago.ui.plan;

import futago.command.Action;
import futago.engine.Plan;
import futago.engine.Step;
import futago.engine.StepId;
import futago.spec.FenceSecretMask;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.ui.slide.CodeBlock;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Renders an operation's plan as a list of steps or of commands.
public final class PlanViews {
  private PlanViews() {}

  /// Lists the commands of a plan. Consecutive commands for the same node share a heading.
  public static Region commands(Plan plan, Language language) {
    var all = new VBox(8);
    all.setMinWidth(0);
    String above = "";
    for (Step step : regularSteps(plan)) {
      for (NodeSpec node : plan.nodesOf(step)) {
        List<Action> actions = FenceSecretMask.of(plan.spec()).actions(step.actions(node));
        if (actions.isEmpty()) {
          continue;
        }
        if (!node.name().equals(above)) {
          above = node.name();
          all.getChildren()
              .add(
                  Widgets.wrappingLabel(
                      language.format("ui.cluster.action.commands", above), "remedy"));
        }
        all.getChildren().add(CodeBlock.of(actions, plan.spec(), language.texts()));
      }
    }
    return all;
  }

  /// Lists the steps of a plan by number and title.
  static Region steps(Plan plan, Language language) {
    var all = new VBox(3);
    for (Step step : regularSteps(plan)) {
      String title = language.format(step.id().title());
      all.getChildren().add(Widgets.wrappingLabel((all.getChildren().size() + 1) + ". " + title));
    }
    return all;
  }

  /// Describes a step and its position in the plan. A cleanup step has no position.
  static Message position(Plan plan, StepId step) {
    List<StepId> all = regularSteps(plan).stream().map(Step::id).toList();
    return all.contains(step)
        ? Message.of("operation.step", all.indexOf(step) + 1, all.size(), step.title())
        : step.title();
  }

  private static List<Step> regularSteps(Plan plan) {
    return plan.steps().stream().filter(step -> !step.runsAfterFailure()).toList();
  }
}
