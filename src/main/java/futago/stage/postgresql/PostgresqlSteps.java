package futago.stage.postgresql;

import futago.command.Action;
import futago.command.Content;
import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.Inspection;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.engine.Step;
import futago.engine.Target;
import futago.spec.PlatformName;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.Inspections;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Creates the database on the mounted DRBD device and starts it once manually as a test. The
/// initial setup is skipped once Pacemaker manages the database.
public final class PostgresqlSteps {
  /// Succeeds once the database has responded over the network and was stopped again.
  private static final Probe IS_REACHED =
      Probe.yesOrNo("postgresql-reached", "[ -e " + Access.REACHED + " ]");

  private final PlanInput input;
  private final String data;
  private final String port;
  private final Probe cluster;
  private final Access access;
  private final Server server;

  public PostgresqlSteps(PlanInput input) {
    this.input = input;
    this.data = input.dataDirectory();
    this.port = Integer.toString(input.spec().postgresql().port());
    this.access = new Access(input);
    this.server = new Server(input);
    String quoted = Shell.quote(data);
    this.cluster =
        Probe.text(
            "database-cluster",
            "(?s).*",
            """
            if [ -s %1$s/PG_VERSION ] && [ -s %1$s/global/pg_control ]; then
              read -r version <%1$s/PG_VERSION || exit
              # Where it is a link to another file, that stays untold.
              case $version in *[!0-9.]*) version=unknown ;; esac
              echo "version $version"
              exit
            fi
            %2$s\
            """
                .formatted(quoted, CommonProbes.contentsOf(quoted)));
  }

  public List<Step> inOrder() {
    return StepBuilder.inOrder(
        initialize(),
        settings(),
        new MemorySettings(input).step(),
        new Statistics(input).step(),
        recoveryTarget(),
        encryption(),
        new CertificateRenewal(input).step(),
        new Parameters(input).step(),
        clients(),
        start(),
        access.owner(),
        access.database(),
        access.newOwner(),
        reach(),
        stop());
  }

  /// Returns the steps that follow once Pacemaker runs the group.
  public List<Step> afterStart() {
    return StepBuilder.inOrder(
        new Restart(input).step(),
        ConfigurationRecheck.of(
                List.of(
                    new CertificateRenewal(input).step(), new Parameters(input).step(), clients()),
                input.act())
            .plannedIf(server.canBeQueried() && input.hosts().hasDatabase()));
  }

  /// Creates the database cluster on the mounted DRBD device (slide "データベースクラスタの作成"). It uses
  /// scram-sha-256 instead of the slides' md5 if PostgreSQL supports it. The superuser's password
  /// is passed to initdb on standard input.
  private StepBuilder initialize() {
    return StepBuilder.of("postgresql.initdb")
        .shows(Inspections.dataDirectory(input))
        .on(Target.ACT)
        .probing(cluster, CommonProbes.resources())
        .doneWhen(context ->
            context.text(cluster).equals("version " + input.spec().postgresql().version())
                || (context.text(cluster).isEmpty() && context.managed()))
        .missingIf(context -> context.text(cluster).isEmpty(), "stage.missing.database", data)
        .rule(context ->
            context.refusedUnlessConfirmed(
                data,
                "stage.conflict.data-directory",
                data,
                context.text(cluster).replace('\n', ' ')))
        .cleansUpWith(_ -> List.of(CommonProbes.moveAside(data)))
        .runs(_ ->
            List.of(
                Run.asRoot("rm", "-f", Access.REACHED),
                Run.asRoot("mkdir", "-p", data),
                Run.asRoot("chmod", "0700", data),
                Run.asRoot("chown", "postgres:postgres", data),
                initdb()));
  }

  /// If applications have their own role, the superuser gets no password, so only the OS user
  /// postgres can log in as the superuser.
  private Run initdb() {
    String mount = input.spec().drbd().mount();
    String method = input.platform().postgresql().passwordMethod();
    boolean open = input.spec().postgresql().access().owner().isEmpty();
    Run run =
        Run.as(
            "postgres",
            "sh",
            "-c",
            """
            %s || { echo "nothing is mounted at %s: no database was made" >&2; exit 1; }
            %s%s %s -D %s %s%s%s%s\
            """
                .formatted(
                    CommonProbes.isMounted(Shell.quote(mount)),
                    mount,
                    open ? Access.READ_PASSWORD + "\nprintf '%s\\n' \"$password\" | " : "",
                    input.postgresql("initdb"),
                    (open ? "-A " : "--auth-local=peer --auth-host=") + method,
                    Shell.quote(data),
                    input.spec().postgresql().content().initdbOptions(),
                    // DRBD replicates corruption faithfully; data checksums detect it.
                    input.platform().name().hasCorosync() ? " -k" : "",
                    open ? " --pwfile=/dev/stdin" : "",
                    watchCollations()));
    return open ? run.withInput(new Content.Confidential(input.secrets().postgres().line())) : run;
  }

  /// With a record of the libraries that sorted the indexes, the resource agent rebuilds them
  /// whenever a node has other versions. Its first start fills the record in; see
  /// `agent/reindex.sh`.
  private String watchCollations() {
    return input.spec().postgresql().content().choosesLocale()
        ? " &&\n  touch " + Shell.quote(data + "/futago-collations")
        : "";
  }

  /// Configures PostgreSQL to listen on all addresses, so that the virtual IP works on either node,
  /// and to log to syslog (slide "PostgreSQLの設定").
  ///
  /// The settings are written once, so the user's later edits stay; [Parameters] restores only what
  /// the cluster needs. PostgreSQL 9.3 cannot be queried, so there the two required lines are
  /// compared directly.
  private StepBuilder settings() {
    List<EditFile.Edit> required =
        List.of(setting("listen_addresses", "'*'"), setting("port", port));
    var all = new ArrayList<>(required);
    all.add(setting("log_destination", "'syslog'"));
    all.add(setting("logging_collector", "off"));
    all.add(setting("syslog_facility", "'LOCAL0'"));
    all.add(setting("log_line_prefix", "'%h '"));
    String file = server.path(Server.SETTINGS_FILE);
    Probe written =
        server.canBeQueried()
            ? Probe.text(
                "postgresql-configured",
                "same|differs",
                """
                [ -e %1$s ] || { echo differs; exit; }
                grep -Eq '^(listen_addresses|syslog_facility)[ =]' %1$s
                case $? in 0) echo same ;; 1) echo differs ;; *) exit 2 ;; esac
                """
                    .formatted(Shell.quote(file)))
            : FileScripts.stateOf(new EditFile(file, required, false, "postgres"));
    return StepBuilder.of("postgresql.settings")
        .on(Target.ACT)
        .probing(CommonProbes.resources(), cluster, written)
        .doneWhen(context -> isElsewhere(context) || context.text(written).equals("same"))
        .orMissing("stage.missing.first-settings", file)
        .runs(edited(Server.SETTINGS_FILE, all));
  }

  /// Limits the crash recovery time, but keeps the user's own `max_wal_size`. If `cluster.json`
  /// sets a recovery time target, [Parameters] overrides the value and shows both.
  private StepBuilder recoveryTarget() {
    var target = RecoveryTimeTarget.of(input);
    return StepBuilder.of("postgresql.recovery-target")
        .plannedIf(input.platform().name().hasCorosync())
        .on(Target.ACT)
        .probing(CommonProbes.resources(), cluster, target.editedByUser(), target.overridden())
        .doneWhen(this::isElsewhere)
        .doneWhen(context -> context.yes(target.editedByUser()) || context.yes(target.overridden()))
        .runs(edited(Server.SETTINGS_FILE, target.settings(canUseSyncfs())));
  }

  /// PostgreSQL supports syncfs since 14. Linux reports syncfs errors only since 5.8, and
  /// Enterprise Linux 8 has an older kernel.
  private boolean canUseSyncfs() {
    return input.platform().name() != PlatformName.EL_COROSYNC
        && Double.parseDouble(input.spec().postgresql().version()) >= 14;
  }

  /// Enables TLS for client connections. The slides do not use TLS, and the talk's PostgreSQL would
  /// need a restart to enable it.
  private StepBuilder encryption() {
    var encryption = new Encryption(input.spec(), data);
    List<Action> actions = new ArrayList<>(List.of(encryption.certificate()));
    actions.addAll(edited(Server.SETTINGS_FILE, Encryption.settings()));
    return StepBuilder.of("postgresql.encryption")
        .plannedIf(input.platform().name().hasCorosync())
        .on(Target.ACT)
        .probing(CommonProbes.resources(), cluster, encryption.state())
        .doneWhen(context ->
            isElsewhere(context) || encryption.isSettled(context.text(encryption.state())))
        .orMissing("stage.missing.encryption")
        .runs(actions);
  }

  private static EditFile.Edit setting(String key, String value) {
    return new EditFile.Setting(key, " = ", value);
  }

  /// Writes the client authentication rules (slide "PostgreSQLの設定", `pg_hba.conf`).
  private StepBuilder clients() {
    // The first matching rule wins, so Futago's rules go before initdb's.
    String firstRule =
        server.canBeQueried() ? "^[[:blank:]]*(local|host|include)" : "^(local|host)[[:space:]]";
    List<EditFile.Edit> block =
        List.of(new EditFile.Block(ClientRules.BLOCK, access.clientLines(), firstRule));
    StepBuilder step =
        StepBuilder.of("postgresql.clients").on(Target.ACT).doneWhen(this::isElsewhere);
    if (!server.canBeQueried()) {
      return step.probing(CommonProbes.resources(), cluster).runs(edited(Server.RULES_FILE, block));
    }
    var edit = new EditFile(server.path(Server.RULES_FILE), block, false, "postgres");
    return step.probing(CommonProbes.resources(), cluster, server.probe())
        .rule(server::refuseErrors)
        .rule(context -> rules(context).conflict(context))
        .rule(context -> rules(context).difference(access.clientLines()))
        .missingIf(
            context -> server.report(context.facts()).hasUnloadedRules(),
            "stage.missing.unconfirmed")
        .runs(server.change(List.of(Server.RULES_FILE), List.of(edit)));
  }

  private ClientRules rules(CheckContext context) {
    return new ClientRules(input, server.report(context.facts()));
  }

  /// Returns whether Pacemaker manages the database and the data is not mounted here. The
  /// configuration files are in the data directory, so they cannot be edited while the group is
  /// stopped.
  private boolean isElsewhere(CheckContext context) {
    return context.text(cluster).isEmpty() && context.managed();
  }

  private List<Action> edited(String name, List<EditFile.Edit> edits) {
    return List.of(
        new EditFile(server.path(name), edits, false, "postgres"), reloadIfRunning(input));
  }

  /// Reloads the configuration if the server is running.
  static Action reloadIfRunning(PlanInput input) {
    return new OnlyIf(
        Message.of("stage.condition.database-runs"),
        // pg_ctl exits with 3 if the server is not running, and with 4 if the data directory is
        // missing.
        control(input, "status").alsoSucceedingWith(3).alsoSucceedingWith(4),
        List.of(control(input, "reload")));
  }

  private static Run control(PlanInput input, String verb) {
    return Run.as("postgres", input.postgresql("pg_ctl"), verb, "-D", input.dataDirectory());
  }

  /// Starts the database manually, once, as a test (slide "PostgreSQLの起動と停止").
  private StepBuilder start() {
    String program = input.postgresql("pg_ctl");
    Run start =
        Run.as("postgres", program, "start", "-w", "-t", "120", "-D", data, "-l", "/dev/null");
    return testStep("postgresql.start")
        .shows(Inspections.query(input))
        .on(Target.ACT)
        .runs(
            new OnlyIf(
                Message.of("stage.condition.database-stopped"),
                Run.script(
                    """
                    su - postgres -s /bin/sh -c "$1 status -D $2" >/dev/null
                    case $? in 0) exit 1 ;; 3) ;; *) exit 2 ;; esac
                    """,
                    program,
                    data),
                input.platform().name().hasCorosync()
                    ? List.of(readyToArchive(), start)
                    : List.of(start)));
  }

  /// Enables `archive_mode` with a no-op command. Changing the mode needs a restart but changing
  /// the command does not, so backups can be added later without downtime. The WAL settings of an
  /// existing data directory are kept.
  private Action readyToArchive() {
    String file = data + "/postgresql.conf";
    return new OnlyIf(
        Message.of("stage.condition.no-archive"),
        Run.script(
            Shell.not("grep -Eqs '^ *(archive_|wal_level|include)' \"$1\"/postgresql*.conf"), data),
        List.of(
            new EditFile(
                file,
                List.of(setting("archive_mode", "on"), setting("archive_command", "'/bin/true'")),
                false,
                "postgres")));
  }

  /// Connects to the database from the peer (slide "ネットワーク越しに接続できることを確認"), so that a firewall or a
  /// wrong `pg_hba.conf` is found before the first failover. pg_isready(1) needs no password.
  private StepBuilder reach() {
    String address = input.act().address();
    Inspection isReady = Inspection.of(input.postgresql("pg_isready"), "-h", address, "-p", port);
    return testStep("postgresql.reach")
        .shows(isReady)
        .on(Target.SBY)
        .maySkip()
        .runs(
            WaitFor.until(
                Message.of("stage.wait.database-answers", address),
                isReady.command(),
                Duration.ofMinutes(2)));
  }

  /// Stops the database again; from now on, Pacemaker starts it.
  private StepBuilder stop() {
    return testStep("postgresql.stop")
        .on(Target.ACT)
        .runs(
            Run.as("postgres", input.postgresql("pg_ctl"), "stop", "-w", "-m", "fast", "-D", data),
            Run.script("mkdir -p -m 0700 " + NodePaths.STATE + "; touch " + Access.REACHED));
  }

  private static StepBuilder testStep(String id) {
    return StepBuilder.of(id)
        .probing(IS_REACHED, CommonProbes.resources())
        .doneWhen(context -> context.managed() || context.anyYes(IS_REACHED))
        .orMissing("stage.missing.not-tried");
  }
}
