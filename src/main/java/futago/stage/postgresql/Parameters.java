package futago.stage.postgresql;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.Facts;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.engine.StepState;
import futago.engine.Target;
import futago.platform.PostgresqlScripts;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.NodeSpec;
import futago.spec.PostgresqlSpec;
import futago.stage.Change;
import futago.stage.Change.Impact;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Applies the PostgreSQL settings that `cluster.json` determines. All other settings belong to the
/// user.
///
/// The settings go into a block at the end of `postgresql.conf`, which overrides every earlier line
/// and included file. Only `ALTER SYSTEM` would override the block, so it is reset for these names.
public final class Parameters {
  private static final String BLOCK = "settings";
  private static final String LISTEN = "listen_addresses";
  private static final String PORT = "port";
  private static final String ARCHIVE_MODE = "archive_mode";

  private final PlanInput input;
  private final Server server;

  public Parameters(PlanInput input) {
    this.input = input;
    this.server = new Server(input);
  }

  /// `postgresql.settings`, and the settings that follow from other fields.
  SortedMap<String, String> wanted() {
    PostgresqlSpec postgresql = input.spec().postgresql();
    var wanted = new TreeMap<>(postgresql.settings());
    wanted.put(PORT, Integer.toString(postgresql.port()));
    if (postgresql.access().requiresTls()) {
      wanted.put("ssl", "on");
    }
    var target = RecoveryTimeTarget.of(input);
    if (target.isSetByUser()) {
      wanted.put("max_wal_size", target.size());
    }
    return wanted;
  }

  /// Returns the step. On a new cluster, earlier steps have written everything except
  /// `postgresql.settings`.
  StepBuilder step() {
    boolean needed = input.hosts().hasDatabase() || !input.spec().postgresql().settings().isEmpty();
    return StepBuilder.of("postgresql.parameters")
        .plannedIf(server.canBeQueried() && needed)
        .on(Target.ACT)
        .probing(CommonProbes.resources(), server.probe())
        .rule(this::refuseRejected)
        .rule(server::refuseErrors)
        .otherwise(this::state)
        .runs(server.change(List.of(Server.ALTER_SYSTEM_FILE, Server.SETTINGS_FILE), edits()));
  }

  /// Returns a conflict if either node rejects a setting. The standby is checked too, because it
  /// might lack a library.
  private Optional<StepState> refuseRejected(CheckContext context) {
    for (NodeSpec node : input.spec().nodes()) {
      ServerReport report = server.report(context.all().get(node.name()));
      Optional<Message> rejections =
          Change.joined(
              wanted().keySet().stream()
                  .filter(name -> !report.rejection(name).isEmpty())
                  .map(name ->
                      Message.of("change.rejected", node.name(), name, report.rejection(name)))
                  .toList());
      if (rejections.isPresent()) {
        return Optional.of(new StepState.Conflict(rejections.get(), ""));
      }
    }
    return Optional.empty();
  }

  private StepState state(CheckContext context) {
    ServerReport report = server.report(context.facts());
    if (!report.hasData()) {
      return context.managed()
          ? StepState.satisfied()
          : StepState.missing("stage.missing.database", input.dataDirectory());
    }
    // Settings that are pending a restart are left to the restart step.
    List<Change> changes =
        changes(report, name -> !isWritten(report, name) || awaitsReload(report, name));
    if (!changes.isEmpty()) {
      return StepState.missing("change.value", Change.list(changes));
    }
    return report.hasUnloadedSettings()
        ? StepState.missing("stage.missing.unconfirmed")
        : StepState.satisfied();
  }

  /// Returns the settings that are not in effect on the active node, for the comparison that
  /// `check` shows. If PostgreSQL does not respond, the step reports that instead.
  public List<Change> changesOn(RemoteNode active) throws RemoteException, InterruptedException {
    if (!server.canBeQueried() || !input.hosts().hasDatabase()) {
      return List.of();
    }
    var target = RecoveryTimeTarget.of(input);
    Facts facts =
        ProbeRunner.runOrFail(
            Stream.concat(Stream.of(server.probe()), target.probes().stream()).toList(), active);
    if (!facts.isAnswered(server.probe())) {
      return List.of();
    }
    ServerReport report = server.report(facts);
    if (!report.hasData() || report.firstError().isPresent()) {
      return List.of();
    }
    // The port is listed as a field of its own.
    List<Change> settings =
        changes(
            report,
            name -> !name.equals(PORT) && (!isWritten(report, name) || !isLive(report, name)));
    var all = new ArrayList<>(settings);
    archiving(report).ifPresent(all::add);
    target
        .changeOfDefault(facts)
        .filter(change -> !wanted().containsKey(change.field()))
        .ifPresent(all::add);
    return List.copyOf(all);
  }

  /// Whether this is the change for which the backup stage restarts PostgreSQL.
  public static boolean enablesArchiving(Change change) {
    return change.field().equals(ARCHIVE_MODE) && change.impact() == Impact.RESTART;
  }

  /// Returns the `archive_mode` change that the backup stage makes. Clusters built before Futago
  /// supported backups need it.
  private Optional<Change> archiving(ServerReport report) {
    return report
        .live(ARCHIVE_MODE)
        .filter(live -> live.value().equals("off") && input.spec().backup().isPresent())
        .map(live ->
            new Change(
                ARCHIVE_MODE,
                Optional.of(live.value()),
                Optional.of("on"),
                Impact.RESTART,
                Optional.of(Message.of("change.note.archive-mode"))));
  }

  private List<Change> changes(ServerReport report, Predicate<String> differs) {
    var changes = new ArrayList<Change>();
    if (!report.listensOnVirtualIp()) {
      changes.add(change(report, LISTEN, Optional.of("*")));
    }
    SortedMap<String, String> wanted = wanted();
    wanted.keySet().stream()
        .filter(differs)
        .forEach(name -> changes.add(change(report, name, Optional.of(wanted.get(name)))));
    report.block(BLOCK).values().stream()
        .map(line -> line.replaceFirst("[\\s=].*", ""))
        .filter(name -> name.matches("[a-z0-9_.]+") && !wanted.containsKey(name))
        .forEach(name -> changes.add(change(report, name, Optional.empty())));
    return changes;
  }

  /// Returns whether a restart would apply the wanted value. An entry of `postgresql.settings` must
  /// also be in the block, or its removal from `cluster.json` would go unnoticed.
  private boolean isWritten(ServerReport report, String name) {
    boolean own = input.spec().postgresql().settings().containsKey(name);
    return report.value("wanted", name).isPresent()
        && report.value("wanted", name).equals(report.value("configured", name))
        && (!own || report.block(BLOCK).containsValue(line(name, wanted().get(name))));
  }

  /// Returns whether the wanted value is in effect. An extension's setting has no base unit until
  /// the extension is loaded, and PostgreSQL auto-tunes some values of -1. Those count as in effect
  /// unless a restart is pending.
  private boolean isLive(ServerReport report, String name) {
    String wanted = report.value("wanted", name).orElse("");
    boolean comparable = !name.contains(".");
    return !report.pendingRestart().contains(name)
        && report
            .live(name)
            .filter(live -> comparable && live.comesFromFiles())
            .filter(live -> !(live.needsRestart() && wanted.equals("-1")))
            .map(live -> live.value().equals(wanted))
            .orElse(true);
  }

  private boolean awaitsReload(ServerReport report, String name) {
    return !isLive(report, name) && !report.pendingRestart().contains(name);
  }

  private Change change(ServerReport report, String name, Optional<String> after) {
    Optional<String> before =
        report.value("shown", name).or(() -> report.value("configured", name));
    String rejection = report.rejection(name);
    if (!rejection.isEmpty()) {
      return new Change(
          name,
          before,
          after,
          Impact.IMPOSSIBLE,
          Optional.of(Message.of("change.note.rejected", rejection)));
    }
    Optional<String> target = name.equals(LISTEN) ? after : report.value("wanted", name);
    boolean restart =
        report
            .live(name)
            .filter(live -> live.needsRestart() && !target.equals(Optional.of(live.value())))
            .isPresent();
    return new Change(
        name, before, after, restart ? Impact.RESTART : Impact.NONE, overridden(report, name));
  }

  /// Describes where the replaced value was set, unless Futago set it.
  private Optional<Message> overridden(ServerReport report, String name) {
    return report
        .origin(name)
        .filter(origin ->
            !origin.get(1).equals(server.path(Server.SETTINGS_FILE))
                || !report.block(BLOCK).containsKey(Integer.valueOf(origin.get(0))))
        .map(origin ->
            origin.get(1).endsWith("/" + Server.ALTER_SYSTEM_FILE)
                ? Message.of("change.note.alter-system")
                : Message.of("change.note.overrides", origin.get(1), origin.get(0)));
  }

  private List<Action> edits() {
    Run notListening =
        server
            .script(
                PostgresqlScripts.withServer(
                    "addresses=$(configured listen_addresses) || exit 2\n"
                        + "! listens_on \"$addresses\" \"$1\"\n"),
                List.of(input.spec().virtualIp().address()))
            .withBrief(
                Message.of("stage.brief.listens"),
                "%s -D %s -C %s"
                    .formatted(input.postgresql("postgres"), input.dataDirectory(), LISTEN));
    var edits = new ArrayList<Action>(enforce(BLOCK, wanted()));
    edits.add(
        new OnlyIf(
            Message.of("stage.condition.not-listening"),
            notListening,
            enforce("listen", Map.of(LISTEN, "*"))));
    return edits;
  }

  private List<Action> enforce(String block, Map<String, String> settings) {
    var lines = new ArrayList<>(List.of("# From cluster.json. Futago overwrites changes here."));
    settings.forEach((name, value) -> lines.add(line(name, value)));
    return List.of(
        new EditFile(
            server.path(Server.SETTINGS_FILE),
            List.of(new EditFile.LastBlock(block, String.join("\n", lines))),
            false,
            "postgres"),
        new EditFile(
            server.path(Server.ALTER_SYSTEM_FILE),
            settings.keySet().stream().<EditFile.Edit>map(EditFile.Unset::new).toList(),
            false,
            "postgres"));
  }

  private static String line(String name, String value) {
    return "%s = '%s'".formatted(name, value.replace("\\", "\\\\").replace("'", "''"));
  }
}
