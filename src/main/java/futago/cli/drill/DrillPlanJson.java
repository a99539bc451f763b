package futago.cli.drill;

import futago.operation.drill.Drill;
import futago.operation.drill.DrillPlan;
import futago.operation.drill.DrillStep;
import futago.operation.drill.DrillText;
import futago.slide.ActionJson;
import futago.spec.ClusterSpec;
import futago.spec.FenceSecretMask;
import futago.text.Texts;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Renders the plan of a drill as one line of JSON; docs/formats.md describes it.
record DrillPlanJson(ClusterSpec spec, Texts texts) {
  String of(DrillPlan.Ready plan) {
    Drill drill = plan.drill();
    ObjectNode json =
        JsonMapper.shared()
            .createObjectNode()
            .put("cluster", spec.name())
            .put("drill", drill.name())
            .put("title", texts.format(drill.title()))
            .put("active", plan.active())
            .put("standby", plan.standby());
    ArrayNode expected = json.putArray("expected");
    new DrillText(texts::format).expected(drill).forEach(expected::add);
    drill.danger().ifPresent(danger -> json.put("danger", texts.format(danger)));
    addSteps(json.putArray("inject"), plan.injectSteps());
    addSteps(json.putArray("revert"), plan.revertSteps());
    return json.toString();
  }

  private void addSteps(ArrayNode array, List<? extends DrillStep> steps) {
    for (DrillStep step : steps) {
      switch (step) {
        case DrillStep.Commands commands ->
            new ActionJson(FenceSecretMask.of(spec), texts)
                .addTo(
                    add(array, "commands", commands.node()).putArray("actions"),
                    commands.actions());
        case DrillStep.Move move -> addSteps(array, move.commands());
        case DrillStep.AwaitService _ -> array.addObject().put("kind", "await-service");
        case DrillStep.AwaitAhead(String node) -> add(array, "await-ahead", node);
        case DrillStep.PowerOff(String node) -> add(array, "power-off", node);
        case DrillStep.PullPlug(String node) -> add(array, "pull-plug", node);
        case DrillStep.PowerOn(String node) -> add(array, "power-on", node);
        case DrillStep.AskPowerOn(String node) -> add(array, "ask-power-on", node);
      }
    }
  }

  private static ObjectNode add(ArrayNode array, String kind, String node) {
    return array.addObject().put("kind", kind).put("node", node);
  }
}
