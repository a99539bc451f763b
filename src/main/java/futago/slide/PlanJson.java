package futago.slide;

import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.spec.FenceSecretMask;
import futago.spec.NodeSpec;
import futago.text.Texts;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Renders a plan as JSON: its stages, their steps, each step's nodes and each node's actions.
/// Secrets are masked.
public record PlanJson(Plan plan, Texts texts) {
  private static final JsonMapper JSON = JsonMapper.shared();

  /// Returns the plan as indented JSON, with titles and descriptions localized.
  public static String of(Plan plan, Texts texts) {
    return JSON.writerWithDefaultPrettyPrinter()
        .writeValueAsString(new PlanJson(plan, texts).tree());
  }

  private ObjectNode tree() {
    ObjectNode json = JSON.createObjectNode().put("cluster", plan.spec().name());
    ArrayNode nodes = json.putArray("nodes");
    plan.hosts().forEach(node -> name(nodes.addObject(), node));
    ArrayNode stages = json.putArray("stages");
    for (Stage stage : plan.stages()) {
      ObjectNode chapter =
          stages.addObject().put("name", stage.name()).put("title", Slides.title(stage, texts));
      ArrayNode steps = chapter.putArray("steps");
      stage.steps().forEach(step -> step(steps.addObject(), step));
    }
    return json;
  }

  private void step(ObjectNode json, Step step) {
    json.put("id", step.id().value())
        .put("title", Slides.title(step, texts))
        .put("why", Slides.why(step, texts))
        .put("target", step.target().name())
        .put("provesOnly", step.verifiesOnly());
    ArrayNode nodes = json.putArray("nodes");
    for (NodeSpec node : plan.nodesOf(step)) {
      ObjectNode part = nodes.addObject();
      name(part, node);
      ArrayNode probes = part.putArray("probes");
      step.probes(node)
          .forEach(probe ->
              probes
                  .addObject()
                  .put("name", probe.name())
                  .put("script", mask().text(probe.script())));
      var actions = new ActionJson(mask(), texts);
      actions.addTo(part.putArray("actions"), step.actions(node));
      actions.addTo(part.putArray("verification"), step.verification(node));
    }
  }

  private FenceSecretMask mask() {
    return FenceSecretMask.of(plan.spec());
  }

  private void name(ObjectNode json, NodeSpec node) {
    json.put("name", node.name()).put("role", Badge.of(plan, node).role().name());
  }
}
