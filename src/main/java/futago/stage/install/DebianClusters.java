package futago.stage.install;

import futago.command.Action;
import futago.command.Probe;
import futago.command.Run;
import futago.engine.StepState;
import futago.platform.Superuser;
import futago.platform.program.NodeLibrary;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Drops the database clusters that Debian's tools manage if they occupy the cluster's port. Each
/// one that might contain data needs its own confirmation. Those on other ports keep running.
///
/// @param port the port of the HA cluster
record DebianClusters(int port) {
  private static final String EMPTY = "empty ";
  private static final String TOKEN = "postgresql/";
  private static final Pattern NOT_EMPTY =
      Pattern.compile(
          "(?<state>used|stopped) (?<name>\\S+) (?<created>\\d{1,12}|-)"
              + " (?<data>[^|]*)\\|?(?<databases>.*)");

  /// Lists the database clusters as `empty`, `used` or `stopped`. Only a running server can report
  /// whether it is empty, so a stopped one is a conflict.
  private Probe clusters() {
    return Probe.text(
        "debian-database-clusters",
        "((empty|used|stopped) \\S+/.*(\\n|$))*",
        script("debian-database-clusters"));
  }

  StepBuilder step() {
    return StepBuilder.of("install.drop-default-database")
        .probing(clusters())
        .conflictsEach(this::conflicts, this::dropConfirmed)
        .rule(this::emptyClusters)
        .runs(
            drop().withBrief(Message.of("stage.brief.drop"), "pg_dropcluster --stop VERSION NAME"));
  }

  private String script(String name) {
    return Superuser.functions()
        + CommonProbes.shell("debian-clusters", Map.of("port", port))
        + CommonProbes.shell(name, Map.of());
  }

  private Run drop(String... confirmed) {
    return Run.script(
            NodeLibrary.text("private-server") + script("drop-default-database"), confirmed)
        .within(Run.NO_DEADLINE);
  }

  private List<Action> dropConfirmed(StepState.Conflict conflict) {
    String token = conflict.subject();
    String name = token.substring(token.indexOf(":" + TOKEN) + 1 + TOKEN.length());
    return List.of(
        drop(name)
            .withBrief(
                Message.of("stage.brief.drop-confirmed"),
                "pg_dropcluster --stop " + name.replace('/', ' ')));
  }

  private List<StepState> conflicts(CheckContext context) {
    return context
        .text(clusters())
        .lines()
        .filter(line -> !line.startsWith(EMPTY))
        .flatMap(line -> conflict(context, line).stream())
        .toList();
  }

  /// The creation time and the databases tell a cluster from another one with the same name.
  private static Optional<StepState> conflict(CheckContext context, String line) {
    Matcher cluster = NOT_EMPTY.matcher(line);
    if (!cluster.matches()) {
      return context.refused("stage.conflict.database-unknown", line);
    }
    String created = cluster.group("created");
    Object time =
        created.equals("-")
            ? Message.of("stage.unknown-time")
            : Instant.ofEpochSecond(Long.parseLong(created)).toString();
    boolean used = cluster.group("state").equals("used");
    return context.refusedUnlessConfirmed(
        TOKEN + cluster.group("name"),
        used ? "stage.conflict.database-used" : "stage.conflict.database-stopped",
        cluster.group("name"),
        used
            ? Message.of(
                "stage.cluster.used", cluster.group("data"), time, cluster.group("databases"))
            : Message.of("stage.cluster.stopped", cluster.group("data"), time));
  }

  private Optional<StepState> emptyClusters(CheckContext context) {
    List<String> names =
        context.text(clusters()).lines().map(line -> line.substring(EMPTY.length())).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            StepState.missing("stage.missing.default-database", String.join(", ", names)));
  }
}
