package futago.stage.postgresql;

import futago.command.Action;
import futago.command.Content;
import futago.command.EditFile;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.engine.Step;
import futago.engine.Target;
import futago.spec.PlatformName;
import futago.stage.Entry;
import futago.stage.Names;
import futago.stage.PlanInput;
import futago.stage.Questions;
import futago.stage.Seen;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The database on the mounted DRBD device, started once by hand to see that it works. What
/// Pacemaker has taken over already is not for these steps any more.
public final class PostgresqlSteps {
  /// Succeeds once the database has answered over the network and was stopped again.
  private static final Probe IS_REACHED =
      Probe.yesOrNo("postgresql-reached", "[ -e " + Access.REACHED + " ]");

  private final PlanInput input;
  private final String data;
  private final String port;
  private final Probe cluster;
  private final Access access;

  public PostgresqlSteps(PlanInput input) {
    this.input = input;
    this.data = input.dataDirectory();
    this.port = Integer.toString(input.spec().postgresql().port());
    this.access = new Access(input);
    String quoted = Shell.quote(data);
    this.cluster =
        Probe.words(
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
                .formatted(quoted, Questions.contentsOf(quoted)));
  }

  /// The steps in order.
  public List<Step> inOrder() {
    return Entry.inOrder(
        initialise(),
        settings(),
        recoveryTarget(),
        encryption(),
        clients(),
        start(),
        access.owner(),
        access.database(),
        reach(),
        stop());
  }

  /// Makes the database cluster on the mounted DRBD device (slide "データベースクラスタの作成"), with
  /// scram-sha-256 instead of the slides' md5 where PostgreSQL knows it. The superuser's password
  /// goes to initdb by standard input.
  private Entry initialise() {
    return Entry.of("postgresql.initdb")
        .on(Target.ACT)
        .asks(cluster, Questions.resources())
        .doneWhen(
            seen ->
                seen.text(cluster).equals("version " + input.spec().postgresql().version())
                    || (seen.text(cluster).isEmpty() && seen.managed()))
        .missingIf(seen -> seen.text(cluster).isEmpty(), "stage.missing.database", data)
        .judged(
            seen ->
                seen.refusedUnlessTyped(
                    data,
                    "stage.conflict.data-directory",
                    data,
                    seen.text(cluster).replace('\n', ' ')))
        .clearsAwayBy(_ -> List.of(Questions.aside(data)))
        .runs(
            _ ->
                List.of(
                    Run.asRoot("rm", "-f", Access.REACHED),
                    Run.asRoot("mkdir", "-p", data),
                    Run.asRoot("chmod", "0700", data),
                    Run.asRoot("chown", "postgres:postgres", data),
                    initdb()));
  }

  /// Where applications have a role of their own, the superuser gets no password: nobody can log in
  /// as it but the operating system's user.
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
            %s%s %s -D %s -E UTF8 --locale=C%s%s\
            """
                .formatted(
                    Questions.isMounted(Shell.quote(mount)),
                    mount,
                    open ? Access.READ_PASSWORD + "\nprintf '%s\\n' \"$password\" | " : "",
                    input.postgresql("initdb"),
                    (open ? "-A " : "--auth-local=peer --auth-host=") + method,
                    Shell.quote(data),
                    // DRBD replicates corruption faithfully; data checksums detect it.
                    input.platform().name().hasCorosync() ? " -k" : "",
                    open ? " --pwfile=/dev/stdin" : ""));
    return open ? run.withInput(new Content.Confidential(input.secrets().postgres().line())) : run;
  }

  /// Lets the database listen on all addresses, so that the virtual IP works wherever it is, and
  /// log to syslog (slide "PostgreSQLの設定").
  private Entry settings() {
    return dataFile(
        "postgresql.settings",
        "postgresql.conf",
        setting("listen_addresses", "'*'"),
        setting("port", port),
        setting("log_destination", "'syslog'"),
        setting("logging_collector", "off"),
        setting("syslog_facility", "'LOCAL0'"),
        setting("log_line_prefix", "'%h '"));
  }

  /// The owner's own `max_wal_size` stays, unless `cluster.json` sets a recovery target.
  private Entry recoveryTarget() {
    var target = new RecoveryTarget(input.spec().failover(), data);
    return Entry.of("postgresql.recovery-target")
        .plannedIf(input.platform().name().hasCorosync())
        .on(Target.ACT)
        .asks(Questions.resources(), cluster, target.editedByOwner(), target.overridden())
        .doneWhen(this::isElsewhere)
        .doneWhen(
            seen ->
                !target.isSetByUser()
                    && (seen.yes(target.editedByOwner()) || seen.yes(target.overridden())))
        .judged(
            seen ->
                seen.yes(target.overridden())
                    ? seen.refused("stage.conflict.wal-size-overridden")
                    : Optional.empty())
        .runs(edited("postgresql.conf", target.settings(canUseSyncfs())));
  }

  /// PostgreSQL has had it since 14. Linux reports its errors since 5.8, and Enterprise Linux 8 has
  /// an older kernel.
  private boolean canUseSyncfs() {
    return input.platform().name() != PlatformName.EL_COROSYNC
        && Double.parseDouble(input.spec().postgresql().version()) >= 14;
  }

  /// Has the database speak with clients by TLS. The slides do not, and the talk's PostgreSQL would
  /// have to be started anew for it.
  private Entry encryption() {
    var encryption = new Encryption(input.spec(), data);
    List<Action> actions = new ArrayList<>(List.of(encryption.certificate()));
    actions.addAll(edited("postgresql.conf", Encryption.settings()));
    return Entry.of("postgresql.encryption")
        .plannedIf(input.platform().name().hasCorosync())
        .on(Target.ACT)
        .asks(Questions.resources(), cluster, encryption.isOn())
        .doneWhen(seen -> isElsewhere(seen) || seen.yes(encryption.isOn()))
        .orMissing("stage.missing.encryption")
        .runs(actions);
  }

  private static EditFile.Edit setting(String key, String value) {
    return new EditFile.Setting(key, " = ", value);
  }

  /// Who may connect (slide "PostgreSQLの設定", `pg_hba.conf`).
  private Entry clients() {
    // The first line that fits decides, so ours stand before initdb's.
    return dataFile(
        "postgresql.clients",
        "pg_hba.conf",
        new EditFile.Block("clients", access.clientLines(), "^(local|host)[[:space:]]"));
  }

  /// The files are where the data is. While Pacemaker has the group stopped they are nowhere to be
  /// seen, and there is nothing to be done about them. A database that already runs reads the
  /// changed file at once.
  private Entry dataFile(String id, String name, EditFile.Edit... edits) {
    return Entry.of(id)
        .on(Target.ACT)
        .asks(Questions.resources(), cluster)
        .doneWhen(this::isElsewhere)
        .runs(edited(name, List.of(edits)));
  }

  private boolean isElsewhere(Seen seen) {
    return seen.text(cluster).isEmpty() && seen.managed();
  }

  private List<Action> edited(String name, List<EditFile.Edit> edits) {
    return List.of(
        new EditFile(data + "/" + name, edits, false, "postgres"),
        new OnlyIf(
            Message.of("stage.condition.database-runs"),
            // 3 says that it does not run, 4 that there is no such directory.
            control("status").alsoSucceedingWith(3).alsoSucceedingWith(4),
            List.of(control("reload"))));
  }

  private Run control(String verb) {
    return Run.as("postgres", input.postgresql("pg_ctl"), verb, "-D", data);
  }

  /// Starts the database by hand, once, to see that it works (slide "PostgreSQLの起動と停止").
  private Entry start() {
    String program = input.postgresql("pg_ctl");
    Run start =
        Run.as("postgres", program, "start", "-w", "-t", "120", "-D", data, "-l", "/dev/null");
    return trial("postgresql.start")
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

  /// `archive_mode` takes a restart, its command does not: so backups can come later without an
  /// interruption. What kept data say of their log stays.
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

  /// Asks the database from the other node, over the network (slide "ネットワーク越しに接続できることを確認"): a
  /// firewall or a wrong `pg_hba.conf` shows here and not only after the first failover.
  /// pg_isready(1) needs no password.
  private Entry reach() {
    String address = input.act().address();
    return trial("postgresql.reach")
        .on(Target.SBY)
        .maySkip()
        .runs(
            WaitFor.until(
                Message.of("stage.wait.database-answers", address),
                Run.asRoot(input.postgresql("pg_isready"), "-h", address, "-p", port),
                Duration.ofMinutes(2)));
  }

  /// Stops the database again: from here on Pacemaker starts it.
  private Entry stop() {
    return trial("postgresql.stop")
        .on(Target.ACT)
        .runs(
            Run.as("postgres", input.postgresql("pg_ctl"), "stop", "-w", "-m", "fast", "-D", data),
            Run.script("mkdir -p -m 0700 " + Names.STATE + "; touch " + Access.REACHED));
  }

  private static Entry trial(String id) {
    return Entry.of(id)
        .asks(IS_REACHED, Questions.resources())
        .doneWhen(seen -> seen.managed() || seen.anyYes(IS_REACHED))
        .orMissing("stage.missing.not-tried");
  }
}
