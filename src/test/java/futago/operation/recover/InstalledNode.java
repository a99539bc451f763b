package futago.operation.recover;

import futago.cli.TestCli;
import futago.command.Action;
import futago.command.Content;
import futago.command.EditFile;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Secret;
import futago.command.WriteFile;
import futago.engine.Plan;
import futago.engine.Step;
import futago.operation.build.FencingSecrets;
import futago.operation.build.Plans;
import futago.platform.Platforms;
import futago.platform.program.AlertProgram;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.AppliedSpec;
import futago.stage.PlanInput;
import futago.stage.backup.BackupProbes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;

/// A node whose files are those that the plan of a spec writes, below a directory. The real scripts
/// of the recovery read them.
public record InstalledNode(ClusterSpec spec, NodeSpec node, Path root) {
  private static final String NODE_PATHS = "(?<=[ =])/(etc|var/lib|usr/local|usr/lib|usr/pgsql)";

  /// Writes the node's files. Only the first node has the data disk.
  public static InstalledNode of(ClusterSpec spec, NodeSpec node, Path directory)
      throws IOException {
    var installed = new InstalledNode(spec, node, directory.resolve(node.name()));
    Plan plan =
        Plans.installation(
            new PlanInput(
                spec,
                spec.firstNode(),
                Platforms.planned(spec.platform().orElseThrow(), spec),
                PlanInput.Secrets.fresh(Secret.random(16))
                    .withFenceDevices(FencingSecrets.placeholders(spec))));
    for (Step step : plan.steps()) {
      if (plan.nodesOf(step).contains(node)) {
        installed.perform(step.actions(node));
      }
    }
    installed.write(AppliedSpec.RECORD, AppliedSpec.recordOf(spec));
    return installed;
  }

  private void perform(List<Action> actions) throws IOException {
    for (Action action : actions) {
      switch (action) {
        case OnlyIf only -> perform(only.then());
        case WriteFile file when file.content() instanceof Content.Text(String text) ->
            write(file.path(), text.replace("pgdata=\"", "pgdata=\"" + root));
        case EditFile file when file.path().endsWith("/postgresql.conf") -> {
          for (EditFile.Edit edit : file.edits()) {
            if (edit instanceof EditFile.LastBlock(String name, String text)
                && name.equals("settings")) {
              write(
                  file.path(),
                  "port = 1\n# futago settings begin\n" + text + "\n# futago settings end\n");
            }
          }
        }
        default -> {}
      }
    }
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(file(path).getParent());
    Files.writeString(file(path), text);
  }

  /// Returns where a path of the node is stored.
  public Path file(String path) {
    return root.resolve(path.substring(1));
  }

  /// Returns a connection that answers the probes of the recovery.
  public ScriptedNode connect() {
    ScriptedNode scripted = TestCli.host(node.name());
    for (Probe probe :
        List.of(
            AppliedSpec.PROBE, NodeConfiguration.PROBE, BackupProbes.SET_UP, AlertProgram.SET_UP)) {
      try {
        Process shell =
            new ProcessBuilder("sh", "-c", stubs() + relocated(probe.script()))
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        scripted.answers(probe.name(), shell.waitFor(), output.strip());
      } catch (IOException | InterruptedException e) {
        throw new AssertionError(e);
      }
    }
    return scripted;
  }

  private String relocated(String script) {
    return script.replaceAll(NODE_PATHS, Matcher.quoteReplacement(root.toString()) + "$0");
  }

  private String stubs() {
    String addresses =
        "2: %s    inet %s/24 scope global\n".formatted(node.interfaceName(), node.address())
            + node.replication()
                .map(link ->
                    "3: %s@if7    inet %s/24 scope global"
                        .formatted(link.interfaceName(), link.address()))
                .orElse("");
    return "ip() { echo '%s'; }; cibadmin() { :; }; losetup() { :; }\n".formatted(addresses);
  }
}
