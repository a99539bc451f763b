package futago.stage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Content;
import futago.command.FileScripts;
import futago.command.LocalShell;
import futago.command.Run;
import futago.command.WriteFile;
import futago.endtoend.OldPostgresql;
import futago.engine.EventListener;
import futago.engine.Plan;
import futago.engine.RunEvent;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.Runner;
import futago.engine.Stage;
import futago.engine.Step;
import futago.engine.StepState;
import futago.operation.build.Plans;
import futago.platform.program.HealthProgram;
import futago.remote.CommandResult;
import futago.remote.FreeLock;
import futago.remote.LocalNode;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.stage.AppliedSpec;
import futago.stage.HostFacts;
import futago.stage.PlanInput;
import futago.stage.TalkFixture;
import futago.stage.pacemaker.AgentFiles;
import futago.stage.pacemaker.HealthFiles;
import futago.text.Message;
import futago.text.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A real PostgreSQL in its own namespaces, on which Futago's configuration steps run. A Pacemaker
/// stub restarts the server through the real resource agent. Needs root.
public final class DatabaseNode implements AutoCloseable {
  static final String DATA = "/mnt/pgsql-data/data";

  private static final String VIRTUAL_IP = "10.20.30.200";
  private static final Texts TEXTS = Texts.in(Locale.ENGLISH);
  private static final Pattern STEPS =
      Pattern.compile(
          "postgresql.(settings|statistics|recovery-target|encryption|certificate|parameters|clients)|pacemaker.(restart|in-effect)");
  private final String version;
  private final String programs;
  private final Process process;
  private final LocalShell shell = new LocalShell("sh", Path.of(FileScripts.SAVE_DIRECTORY));

  /// The result of a run.
  ///
  /// @param said all messages that the user would see
  record Result(RunOutcome outcome, String said) {
    boolean changedNothing() {
      return outcome instanceof RunOutcome.Done && outcome.summary().changes() == 0;
    }
  }

  DatabaseNode() throws Exception {
    this("15");
  }

  public DatabaseNode(String version) throws Exception {
    this.version = version;
    this.programs = "/usr/lib/postgresql/" + version + "/bin";
    process =
        new ProcessBuilder(
                "unshare",
                "--mount",
                "--net",
                "--ipc",
                "--pid",
                "--fork",
                "--mount-proc",
                "--kill-child",
                "bash",
                "src/test/resources/endtoend/database-node.sh",
                OldPostgresql.programs(version),
                version)
            .redirectErrorStream(true)
            .start();
    assertThat(process.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
    install(
        "/usr/local/bin/crm_resource",
        """
        #!/bin/sh
        case $* in *start_opt*) ;; *) exit 0 ;; esac
        echo restart >>/run/restarts
        export OCF_RESKEY_bindir=%s OCF_RESKEY_pgdata=%s
        /usr/local/lib/ocf/resource.d/futago/pgsql stop && /usr/local/lib/ocf/resource.d/futago/pgsql start
        """
            .formatted(programs, DATA));
    for (WriteFile file : AgentFiles.files()) {
      install(file.path().replace("/usr/", "/usr/local/"), file.content().shown());
    }
    assertThat(apply("").outcome()).isInstanceOf(RunOutcome.Done.class);
    assertThat(restarts()).isTrue();
    sql("CREATE ROLE app LOGIN PASSWORD 'secret'; ALTER ROLE postgres PASSWORD 'secret'");
  }

  private void install(String path, String text) {
    must(
        Run.script("mkdir -p \"${1%/*}\" && cat >\"$1\" && chmod 755 \"$1\"", path)
            .withInput(new Content.Text(text)));
  }

  /// Returns the command line that runs a command on the node.
  public List<String> argv(Run run) {
    long init = process.children().findFirst().orElseThrow().pid();
    var argv =
        new ArrayList<>(
            List.of(
                "nsenter", "--target", Long.toString(init), "--mount", "--net", "--ipc", "--pid"));
    argv.addAll(
        List.of(
            "runuser",
            "-u",
            run.user(),
            "--",
            "env",
            "PATH=/usr/local/bin:/usr/bin:/usr/sbin",
            "PGHOST=/run/postgresql"));
    argv.addAll(run.argv());
    return argv;
  }

  private CommandResult inside(Run run) {
    LocalShell.Result result = shell.run(Run.asRoot(argv(run)), run.input().bytes());
    return new CommandResult(result.status(), result.output(), result.error());
  }

  private String must(Run run) {
    CommandResult result = inside(run);
    assertThat(result.status()).as("%s: %s", run.argv(), result.error()).isZero();
    return result.output().strip();
  }

  /// Runs a script as `postgres` in the data directory.
  public String asOwner(String script) {
    return must(Run.script("cd " + DATA + " && " + script).as("postgres"));
  }

  public String sql(String statement) {
    return must(Run.as("postgres", programs + "/psql", "-XAtq", "-c", statement));
  }

  /// Restarts the server as a failover would, and returns whether it is running again.
  public boolean restarts() {
    String script =
        "%1$s/pg_ctl stop -m fast -D %2$s; %1$s/pg_ctl start -w -D %2$s -l /run/postgresql/log"
            .formatted(programs, DATA);
    return inside(Run.script(script).as("postgres")).succeeded();
  }

  /// Like [#restarts], but as Pacemaker does it.
  boolean restartsThroughAgent() {
    return inside(Run.asRoot("crm_resource", "start_opt")).succeeded();
  }

  /// Runs one of the `PostgresqlScripts`.
  String runScript(String script, String... further) {
    return must(
        Run.script(script, Stream.concat(Stream.of(programs, DATA), Stream.of(further)).toList())
            .as("postgres"));
  }

  /// Starts or restarts the real `futago-health` for these fields in `postgresql`.
  void startHealthService(String postgresql) throws InvalidSpecException {
    stopHealthService();
    for (WriteFile file : new HealthFiles(spec(postgresql), programs + "/psql").files()) {
      if (file.path().startsWith(HealthProgram.DIRECTORY)) {
        install(file.path(), file.content().shown());
      }
    }
    must(
        Run.script(
            """
            ip address replace "$1/32" dev lo && mkdir -p /run/futago-health || exit
            mountpoint -q /etc/corosync || mount -t tmpfs none /etc/corosync || exit
            echo key >/etc/corosync/authkey
            setsid bash "$2/futago-health.sh" watch </dev/null >>/run/health.log 2>&1 &
            echo $! >/run/health.pid
            """,
            VIRTUAL_IP,
            HealthProgram.DIRECTORY));
  }

  void stopHealthService() {
    must(
        Run.script(
            "[ ! -e /run/health.pid ] || { kill -KILL -$(cat /run/health.pid) && rm"
                + " /run/health.pid; }"));
  }

  String healthLog() {
    return must(Run.asRoot("cat", "/run/health.log"));
  }

  /// Returns how often Futago has restarted the server through Pacemaker.
  int restartsByPacemaker() {
    return Integer.parseInt(must(Run.script("cat /run/restarts 2>/dev/null | wc -l")));
  }

  /// Whether a client at that address can log in.
  boolean admits(String address, String user, String sslMode) {
    String target =
        "host=%s user=%s dbname=postgres password=secret sslmode=%s"
            .formatted(address, user, sslMode);
    return inside(Run.asRoot(programs + "/psql", "-XAtw", target, "-c", "SELECT 1")).succeeded();
  }

  /// Applies a `cluster.json` with these additional fields in `postgresql`.
  Result apply(String postgresql) throws Exception {
    return apply(postgresql, VIRTUAL_IP);
  }

  Result apply(String postgresql, String virtualIp) throws Exception {
    return run(input(postgresql, virtualIp), STEPS);
  }

  /// Applies the defaults twice, which must neither restart the server nor leave anything to do.
  public void applyWithoutRestart() throws Exception {
    int restarts = restartsByPacemaker();
    assertThat(apply("").outcome()).isInstanceOf(RunOutcome.Done.class);
    sql("SELECT pg_reload_conf()");
    assertThat(apply("").changedNothing()).isTrue();
    assertThat(restartsByPacemaker()).isEqualTo(restarts);
  }

  /// Runs only the last check, as if the database had been stopped during the steps before it.
  Result confirm(String postgresql) throws Exception {
    return run(input(postgresql, VIRTUAL_IP), Pattern.compile("pacemaker.in-effect"));
  }

  private Result run(PlanInput input, Pattern ids) throws Exception {
    List<Step> steps =
        Plans.installation(input).steps().stream()
            .filter(step -> ids.matcher(step.id().value()).matches())
            .toList();
    var plan = new Plan(input.spec(), List.of(new Stage("postgresql", steps)));
    var said = new StringBuilder();
    EventListener listener =
        event -> message(event).ifPresent(text -> said.append(TEXTS.format(text)).append('\n'));
    Map<String, RemoteNode> nodes = Map.of("a", node("a"), "b", node("b"));
    RunOptions options = RunOptions.defaults().withTexts(TEXTS::has);
    RunOutcome outcome = new Runner(plan, nodes, listener, options, Clock.systemUTC()).run();
    return new Result(outcome, said.toString());
  }

  /// The lines that `check` would show for the settings.
  List<String> changes(String postgresql) throws Exception {
    return new Parameters(input(postgresql, VIRTUAL_IP))
        .changesOn(node("a")).stream().map(change -> TEXTS.format(change.describe())).toList();
  }

  private static Optional<Message> message(RunEvent event) {
    return switch (event) {
      case RunEvent.Checked checked
          when checked.state() instanceof StepState.Missing(Message why) ->
          Optional.of(why);
      case RunEvent.Checked checked when checked.state() instanceof StepState.Conflict conflict ->
          Optional.of(conflict.found());
      case RunEvent.Failed failed -> Optional.of(failed.failure().remedy());
      default -> Optional.empty();
    };
  }

  /// Returns the spec with these additional fields in `postgresql`.
  ClusterSpec spec(String postgresql) throws InvalidSpecException {
    return input(postgresql, VIRTUAL_IP).spec();
  }

  private PlanInput input(String postgresql, String virtualIp) throws InvalidSpecException {
    ClusterSpec spec =
        SpecReader.parse(
            """
            {"name": "pgha", "virtualIp": {"address": "%s"}, "drbd": {"disk": {"device": "/dev/vdb"}},
             "nodes": [{"name": "a", "address": "10.20.30.1", "interface": "eth0"},
                       {"name": "b", "address": "10.20.30.2", "interface": "eth0"}],
             "postgresql": {"version": "%s", %s}}
            """
                .formatted(virtualIp, version, postgresql));
    PlanInput fresh = TalkFixture.input(spec, PlatformName.DEBIAN_COROSYNC);
    var hosts = new HostFacts(Map.of(), Optional.empty(), true, AppliedSpec.NONE);
    return new PlanInput(
        spec,
        spec.firstNode(),
        fresh.platform(),
        fresh.secrets(),
        false,
        false,
        false,
        fresh.alerts(),
        hosts);
  }

  private RemoteNode node(String name) {
    return FreeLock.on(
        new PassingNode(new LocalNode(name, shell)) {
          @Override
          public CommandResult run(Run run, OutputListener output) {
            CommandResult result = inside(run);
            result.output().lines().forEach(line -> output.line(OutputListener.Stream.OUT, line));
            return result;
          }
        });
  }

  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
