package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Action;
import futago.command.Content;
import futago.command.EditFile;
import futago.command.LocalShell;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.Shell;
import futago.command.ShellScript;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.engine.Plan;
import futago.engine.Step;
import futago.operation.build.Plans;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.PlatformRules;
import futago.spec.SpecReader;
import futago.text.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Tries every hostile value in every field of `cluster.json`. The value must be rejected with an
/// error that names the field, or passed on unchanged without any shell interpreting it.
class HostileFieldsTest {
  private static final JsonMapper MAPPER = new JsonMapper();

  @TempDir private Path directory;

  private static ObjectNode spec(PlatformName platform) throws IOException {
    Path all = Path.of("src/test/resources/spec/every-field.json");
    var json = (ObjectNode) MAPPER.readTree(Files.readString(all));
    json.put("platform", platform.id());
    if (platform.hasCorosync()) {
      List.of("selinux", "sources", "heartbeat").forEach(json::remove);
      ((ObjectNode) json.get("postgresql")).put("version", "15");
    }
    return json;
  }

  private static void collect(JsonNode node, String pointer, List<String> leaves) {
    switch (node) {
      case ObjectNode object ->
          object.forEachEntry((name, value) -> collect(value, pointer + "/" + name, leaves));
      case ArrayNode list -> {
        for (int i = 0; i < list.size(); i++) {
          collect(list.get(i), pointer + "/" + i, leaves);
        }
      }
      default -> leaves.add(pointer);
    }
  }

  @Tag("slow")
  @Test
  void onDebian() throws Exception {
    isRefusedWithItsFieldOrPassedOnExactly(PlatformName.DEBIAN_COROSYNC);
  }

  @Tag("exhaustive")
  @Test
  void onCentos6() throws Exception {
    isRefusedWithItsFieldOrPassedOnExactly(PlatformName.EL6_HEARTBEAT);
  }

  private void isRefusedWithItsFieldOrPassedOnExactly(PlatformName platform) throws Exception {
    ObjectNode talk = spec(platform);
    List<String> leaves = new ArrayList<>();
    collect(talk, "", leaves);
    Set<String> values = new LinkedHashSet<>(HostileValues.SPECIAL);
    HostileValues.SPECIAL.forEach(value -> values.add("a" + value));
    Set<String> paths = new LinkedHashSet<>(values);
    HostileValues.SPECIAL.forEach(value -> paths.add("/dev/" + value));
    HostileValues.SPECIAL.forEach(value -> paths.add("~/" + value));
    assertThat(SpecReader.parse(talk.toString())).isNotNull();
    int refused = 0;
    var accepted = new LinkedHashSet<String>();
    var scripts = new LinkedHashSet<String>();
    for (String leaf : leaves) {
      boolean path = talk.at(leaf).asString().matches("[/~].*");
      for (String value : path ? paths : values) {
        ObjectNode changed = talk.deepCopy();
        var pointer = JsonPointer.compile(leaf);
        ((ObjectNode) changed.at(pointer.head())).put(pointer.last().getMatchingProperty(), value);
        Optional<ClusterSpec> spec = read(changed, platform, leaf, value);
        if (spec.isEmpty()) {
          refused++;
        } else if (accepted.add(leaf + "=" + value) && !value.matches("[A-Za-z0-9]*")) {
          scripts(spec.get(), platform, value, scripts);
        }
      }
    }
    System.out.printf(
        "%s: %d fields, %d values: %d refused, %d passed on, in %d scripts%n",
        platform, leaves.size(), paths.size(), refused, accepted.size(), scripts.size());
    assertThat(refused + accepted.size())
        .isGreaterThan(leaves.size() * HostileValues.SPECIAL.size());
    assertThat(accepted).isNotEmpty();
    everyScriptIsShellAndObeysNothing(scripts);
  }

  private static Optional<ClusterSpec> read(
      ObjectNode changed, PlatformName platform, String leaf, String value) {
    try {
      ClusterSpec spec = SpecReader.parse(changed.toString());
      PlatformRules.requireCompatible(spec, platform);
      return Optional.of(spec);
    } catch (InvalidSpecException e) {
      String field = leaf.substring(1).replaceAll("/([0-9]+)", "[$1]").replace('/', '.');
      assertThat(e.problems())
          .as(leaf + " = " + value)
          // A cross-field check might report the problem on a related field.
          .anyMatch(problem ->
              problem.path().equals(field)
                  || field.startsWith(problem.path() + ".")
                  || problem.path().startsWith(field.replaceFirst("[.\\[].*", "")));
      for (Locale locale : List.of(Locale.ENGLISH, Locale.JAPANESE)) {
        e.problems()
            .forEach(problem ->
                assertThat(problem.path() + Texts.in(locale).format(problem.message()))
                    .hasSizeLessThan(600)
                    .doesNotContainPattern("[\\p{Cc}\\p{Cf}\\p{Cs}]"));
      }
      return Optional.empty();
    }
  }

  /// Collects the shell fragments that contain `value` from the plans for an accepted spec.
  private static void scripts(
      ClusterSpec spec, PlatformName platform, String value, Set<String> scripts) {
    PlanInput input = TalkFixture.input(spec, platform);
    for (Plan plan : List.of(Plans.installation(input), Plans.removal(input, true))) {
      for (Step step : plan.steps()) {
        for (NodeSpec node : spec.nodes()) {
          step.probes(node).stream().map(Probe::script).forEach(text -> note(text, value, scripts));
          var actions = new ArrayList<>(step.actions(node));
          actions.addAll(step.conflictCleanup(node));
          actions.addAll(step.verification(node));
          var shell = new ShellScript(message -> Texts.in(Locale.ENGLISH).format(message));
          actions.forEach(action -> {
            note(String.join("\n", shell.lines(action)), value, scripts);
            passedOn(action, value, scripts);
          });
        }
      }
    }
  }

  private static void note(String text, String value, Set<String> scripts) {
    if (!value.isBlank() && text.contains(value)) {
      scripts.add(text);
    }
  }

  private static void passedOn(Action action, String value, Set<String> scripts) {
    switch (action) {
      case Run run -> {
        note(Shell.quote(run.argv()), value, scripts);
        if (run.input() instanceof Content.Text text) {
          assertThat(text.text()).doesNotContain("\0");
        }
      }
      case Reboot reboot -> passedOn(reboot.command(), value, scripts);
      case WaitFor wait -> passedOn(wait.probe(), value, scripts);
      case OnlyIf only -> {
        passedOn(only.test(), value, scripts);
        only.then().forEach(each -> passedOn(each, value, scripts));
      }
      case WriteFile file -> inItsPlace(file.path());
      case EditFile file -> inItsPlace(file.path());
    }
  }

  private static void inItsPlace(String path) {
    assertThat(path).startsWith("/").doesNotContainPattern("/\\.\\.?(/|$)|[^A-Za-z0-9/._+-]");
  }

  /// Checks that every fragment parses in real shells and contains no injected command. A fragment
  /// that does not parse is printed.
  private void everyScriptIsShellAndObeysNothing(Set<String> scripts) throws IOException {
    Path pieces = Files.createDirectory(directory.resolve("pieces"));
    int count = 0;
    for (String script : scripts) {
      assertThat(script).doesNotContainPattern("\0|(?m)^\\s*touch MARKER|[;&|`(]\\s*touch MARKER");
      Files.write(pieces.resolve("piece" + count++), script.getBytes(StandardCharsets.UTF_8));
    }
    for (String name : List.of("dash", "bash")) {
      var shell = new LocalShell(name, directory.resolve("kept"));
      String judge = "for piece in \"$1\"/*; do \"$2\" -n \"$piece\" || cat \"$piece\"; done";
      assertThat(shell.run(Run.script(judge, pieces.toString(), name)))
          .isEqualTo(new LocalShell.Result(0, "", ""));
    }
  }

  @Test
  void everyNameOfAFieldIsRefusedThatIsNone() throws Exception {
    for (String name : HostileValues.SPECIAL) {
      ObjectNode json = spec(PlatformName.DEBIAN_COROSYNC);
      json.put(name, 1);
      ((ObjectNode) json.get("drbd")).put(name, "x");

      assertThat(read(json, PlatformName.DEBIAN_COROSYNC, "/drbd", name)).isEmpty();
    }
  }
}
