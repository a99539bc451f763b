package futago.replace;

import futago.command.Content;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Template;
import futago.platform.Superuser;
import futago.spec.NodeSpec;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The modules, extensions and locales that PostgreSQL has on the survivor. Users install them by
/// hand, and a new node that lacks one would fail only at the next failover.
///
/// @param items absolute paths of files, and names of locales
record AddOns(List<String> items) {
  static final AddOns NONE = new AddOns(List.of());

  /// Returns the probe that lists them on the active node.
  static Probe probe(PlanInput input) {
    String version = input.spec().postgresql().version();
    return Probe.text(
        "postgresql-add-ons",
        "(?s)(.*\\n)?end",
        Superuser.functions()
            + Template.render(
                "replace/add-ons.sh",
                Map.of(
                    "programs", input.platform().postgresqlPrograms(version),
                    "version", version,
                    "port", input.spec().postgresql().port())));
  }

  /// Reads the answer to [#probe].
  static AddOns parse(String answer) {
    List<String> lines = answer.lines().toList();
    return new AddOns(lines.subList(0, lines.size() - 1));
  }

  /// Returns the step that fails unless the node has every item.
  StepBuilder requiredOn(NodeSpec node) {
    return StepBuilder.of("replace.add-ons")
        .plannedIf(!items.isEmpty())
        .on(node)
        .always()
        .runs(check());
  }

  Run check() {
    String lines = items.stream().map(item -> item + "\n").collect(Collectors.joining());
    return Run.script(Template.render("replace/check-add-ons.sh", Map.of()))
        .withInput(new Content.Text(lines))
        .withBrief(
            Message.of("replacement.brief.add-ons", items.size()),
            "test -e FILE",
            "LC_ALL=LOCALE locale");
  }
}
