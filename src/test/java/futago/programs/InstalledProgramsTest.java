package futago.programs;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.command.Action;
import futago.command.Run;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.operation.EveryOperation;
import futago.operation.ScriptedHosts;
import futago.operation.drill.Drill;
import futago.programs.OptionalPrograms.Missing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Every program that Futago can call is on a minimal Debian 13 by then. The hosts get packages
/// only through the commands of the recommended cluster's plan, in its order.
@Tag("programs")
@Timeout(1200)
class InstalledProgramsTest {
  private static final List<String> AGENTS =
      List.of("linbit/drbd", "heartbeat/Filesystem", "heartbeat/IPaddr2");

  private final Set<Missing> missing = new LinkedHashSet<>();
  private final Set<String> ownFiles = new HashSet<>();
  private Map<String, String> sources;

  @TempDir private Path directory;

  @Test
  void eachIsInstalledOrOptional() throws Exception {
    sources = NodeSources.read();
    try (var third = MinimalHost.in(directory.resolve("third"));
        var node = MinimalHost.in(directory.resolve("node"))) {
      build(RecommendedPlan.ofThirdMachine(), third, "third:");
      build(RecommendedPlan.ofNode(), node, "");
      sources.forEach(
          (path, text) -> lookUp(NodeSources.besides(path, sources).in(text), node, path));
      lookUpOperations(node);
      lookUpAgents(node);
    }

    missing.removeIf(each -> ownFiles.contains(each.program()));
    OptionalPrograms optional = OptionalPrograms.read();
    assertThat(missing.stream().filter(each -> !optional.covers(each)).map(Missing::toString))
        .as("programs that are neither installed nor in optional.txt")
        .isEmpty();
    assertThat(optional.entries())
        .as("unused entries of optional.txt")
        .allMatch(entry -> missing.stream().anyMatch(entry::covers));
  }

  /// Installs the plan's packages, and looks up the programs of each action in between.
  private void build(RecommendedPlan build, MinimalHost host, String prefix) throws Exception {
    for (Step step : build.plan().steps()) {
      String caller = prefix + step.id().value();
      for (Action action : build.actions(step)) {
        if (action instanceof WriteFile file) {
          ownFiles.add(file.path());
        }
        RecommendedPlan.scripts(action).forEach(script -> lookUp(script, host, caller));
        if (RecommendedPlan.managesPackages(action)) {
          host.install((Run) action);
        }
      }
      build.probes(step).forEach(probe -> lookUp(probe.script(), host, caller));
    }
  }

  /// Covers the plans of the operations and drills, and the probes that precede them. A drill that
  /// does not suit the scripted hosts has no plan.
  private void lookUpOperations(MinimalHost node) throws Exception {
    for (EveryOperation operation : EveryOperation.all()) {
      lookUpDryRun(operation.hosts().call(), operation.command(), node, operation.name());
    }
    for (Drill drill : Drill.values()) {
      lookUpDryRun(
          ScriptedHosts.in("healthy").withWitness(), List.of("drill", drill.id()), node, "drill");
    }
  }

  private void lookUpDryRun(
      ScriptedHosts hosts, List<String> command, MinimalHost node, String caller) throws Exception {
    var arguments = new ArrayList<>(command);
    arguments.addAll(List.of("--dry-run", "--json"));
    Path home = Files.createTempDirectory(directory, "home");
    TestCli.Result result = hosts.run(new TestCli(home), home, arguments);
    JsonNode plan = JsonMapper.shared().readTree(result.out());
    if (plan.findValue("argv") == null && !caller.equals("drill")) {
      missing.add(new Missing("no plan: " + result.err(), caller));
    }
    for (JsonNode argv : plan.findValues("argv")) {
      List<String> words = argv.valueStream().map(JsonNode::asString).toList();
      lookUp(calls().of(words), node, caller);
    }
    plan.findValuesAsString("script").forEach(script -> lookUp(script, node, caller));
    hosts.alice.runs().forEach(run -> lookUp(calls().of(run.argv()), node, "probes"));
  }

  private void lookUpAgents(MinimalHost node) throws Exception {
    var calls = new CalledPrograms();
    for (String library : List.of("ocf-shellfuncs", "ocf-binaries", "ocf-distro", "findif.sh")) {
      calls.knowing(Files.readString(node.file("/usr/lib/ocf/lib/heartbeat/" + library)));
    }
    for (String agent : AGENTS) {
      lookUp(
          calls.in(Files.readString(node.file("/usr/lib/ocf/resource.d/" + agent))), node, agent);
    }
    for (String path :
        List.of("/usr/lib/drbd/crm-fence-peer.sh", "/usr/lib/drbd/crm-fence-peer.9.sh")) {
      lookUp(new CalledPrograms().in(Files.readString(node.file(path))), node, path);
    }
  }

  private CalledPrograms calls() {
    return NodeSources.besides("", sources);
  }

  private void lookUp(String script, MinimalHost host, String caller) {
    lookUp(calls().in(script), host, caller);
  }

  private void lookUp(Set<String> programs, MinimalHost host, String caller) {
    programs.stream()
        // The operations' scripted hosts have another version of PostgreSQL.
        .map(program -> program.replaceFirst("^/usr/lib/postgresql/\\d+/bin/", ""))
        .filter(program -> !host.has(program))
        .forEach(program -> missing.add(new Missing(program, caller)));
  }
}
