package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import futago.practice.lab.LabHome;
import futago.practice.lab.LabSettings;
import futago.practice.lab.Suite;
import futago.text.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The lab for end-to-end tests. It runs the `futago` command inside the lab as a user would.
final class LabCluster {
  static final String PASSWORD = "lab canary Pa55 'word\" $HOME";

  static final Map<String, String> PASSWORDS =
      Map.of("FUTAGO_POSTGRES_PASSWORD", PASSWORD, "FUTAGO_FENCING_PASSWORD", "lab-switch");

  /// The exit status for a failure of ssh itself, as opposed to the remote command.
  private static final int SSH_FAILED = 255;

  static final Path COMMAND = Path.of("target/futago/bin/futago").toAbsolutePath();
  static final Path KEPT = Path.of("target/lab").toAbsolutePath();

  /// `-Dfutago.lab.builtBy=COMMAND` names the `futago` of an older release.
  static final Optional<Path> OLDER_RELEASE =
      Optional.ofNullable(System.getProperty("futago.lab.builtBy")).map(Path::of);

  static final Suite SUITE =
      Suite.of(System.getProperty("futago.lab.suite", "trixie")).orElseThrow();

  /// `-Dfutago.lab.reuse=NAME` names a lab that the tests use as it is.
  static final Optional<String> REUSED =
      Optional.ofNullable(System.getProperty("futago.lab.reuse"));

  private final Lab lab;
  private final Path state = KEPT.resolve("state");
  private List<LabProtection> protection = List.of();

  /// @param name the lab name
  LabCluster(String name) throws Exception {
    this(name, LabSettings.defaults(name).dataDiskMiB());
  }

  LabCluster(String name, int diskMiB) throws Exception {
    Files.createDirectories(KEPT);
    LabSettings fresh = LabSettings.defaults(name);
    LabHome home = LabHome.ofUser(System.getenv());
    Consumer<Message> said = message -> log("lab: " + message.key() + " " + message.arguments());
    Lab there = Lab.named(name, home, said);
    // A lab that an aborted run has left behind must not choose the release.
    lab =
        REUSED.isPresent() && Files.exists(there.files().clusterJson())
            ? there
            : Lab.of(
                new LabSettings(
                    name,
                    SUITE,
                    fresh.nodeNames(),
                    fresh.network(),
                    fresh.memoryMiB(),
                    diskMiB,
                    fresh.mirror(),
                    fresh.machine()),
                home,
                said);
  }

  Lab lab() {
    return lab;
  }

  Path spec() {
    try {
      Path spec =
          protection.isEmpty()
              ? lab.files().clusterJson()
              : LabProtection.spec(lab, protection, KEPT);
      return UbuntuParts.WANTED ? UbuntuParts.withSudoLogins(spec) : spec;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<LabProtection> protection() {
    return protection;
  }

  /// Sets the split-brain protections that `spec()` includes from now on.
  void protect(List<LabProtection> wanted) {
    protection = wanted;
  }

  /// A command's exit status, output and duration.
  record Result(int status, String output, Duration duration) {}

  /// Runs `futago` in the lab's network, with the passwords in its environment.
  Result futago(String... arguments) throws IOException, InterruptedException {
    return futagoWith(PASSWORDS, arguments);
  }

  Result futagoWith(Map<String, String> environment, String... arguments)
      throws IOException, InterruptedException {
    return run(COMMAND, environment, arguments);
  }

  /// Applies a spec with the older release if one is named, and otherwise with this one.
  void build(Path spec, Map<String, String> environment) throws Exception {
    if (OLDER_RELEASE.isPresent()) {
      // Releases up to 1.0.0 need this package, but do not install it.
      runOnBothOrFail(installCommand("e2fsprogs"));
    }
    Path file = OLDER_RELEASE.isPresent() ? withoutNewerFields(spec) : spec;
    Result result = run(OLDER_RELEASE.orElse(COMMAND), environment, words("apply", file, "--yes"));
    assertThat(result.status()).as(result.output()).isZero();
  }

  /// Writes a copy of a spec without the fields that 1.0.0 rejects.
  static Path withoutNewerFields(Path spec) throws IOException {
    var json = (ObjectNode) JsonMapper.shared().readTree(Files.readString(spec));
    json.withObject("/drbd").remove("tunnel");
    json.withObject("/postgresql").remove(List.of("otherSuperusers", "sortLanguage"));
    return Files.writeString(spec.resolveSibling("older-release.json"), json.toPrettyString());
  }

  /// Returns the shell command that installs a package on a machine, unless it is installed.
  static String installCommand(String name) {
    return "dpkg -s %1$s >/dev/null || apt-get -qy --no-install-recommends install %1$s"
        .formatted(name);
  }

  Result run(Path program, Map<String, String> environment, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(Unattended.confirmed(List.of(arguments)));
    Instant start = Instant.now();
    Result result = local(environment, lab.insideCommand(command));
    log(
        "futago %s: exit %d after %s"
            .formatted(String.join(" ", arguments), result.status(), since(start)));
    return result;
  }

  /// Runs a `futago` subcommand on the lab's cluster and asserts that it succeeds.
  Result succeeds(String command, String... more) throws IOException, InterruptedException {
    Result result = futago(words(command, spec(), more));
    assertThat(result.status()).as(result.output()).isZero();
    return result;
  }

  /// Builds the arguments of a `futago` subcommand for the given spec file.
  static String[] words(String command, Path spec, String... more) {
    return Stream.concat(Stream.of(command, spec.toString()), Stream.of(more))
        .toArray(String[]::new);
  }

  /// Returns the launch settings for a `futago` process that a test can observe and kill.
  FutagoRun.Launch launch() {
    return launch(Map.of("FUTAGO_POSTGRES_PASSWORD", PASSWORD));
  }

  FutagoRun.Launch launch(Map<String, String> secrets) {
    var environment = new HashMap<>(secrets);
    environment.put("FUTAGO_KNOWN_HOSTS", lab.files().knownHosts().toString());
    return new FutagoRun.Launch(
        lab.insideCommand(List.of(COMMAND.toString())),
        environment,
        KEPT.resolve("state-" + lab.settings().name()),
        "pgha");
  }

  /// Returns the file with a node's baseline state after an uninterrupted `apply`.
  Path baselineOf(String node) {
    return KEPT.resolve("undisturbed-%s-%s.txt".formatted(lab.settings().suite().codename(), node));
  }

  /// Saves the current state of both nodes as the baseline.
  void saveBaseline() throws Exception {
    for (String node : List.of("alice", "bob")) {
      LabState.save(baselineOf(node), LabState.of(this, node));
    }
  }

  /// Runs a local command in the lab's network.
  Result inside(String... command) throws IOException, InterruptedException {
    return local(Map.of(), lab.insideCommand(List.of(command)));
  }

  /// Runs drills without prompts, using the lab's own power switch. `XDG_STATE_HOME` points to the
  /// user's state directory so that the drill finds the lab.
  Result drill(String drills) throws IOException, InterruptedException {
    return drill(spec(), drills);
  }

  Result drill(Path spec, String drills) throws IOException, InterruptedException {
    Path home = lab.files().directory().getParent().getParent().getParent();
    return futagoWith(
        Map.of("FUTAGO_POSTGRES_PASSWORD", PASSWORD, "XDG_STATE_HOME", home.toString()),
        "drill",
        spec.toString(),
        drills,
        "--lab",
        lab.settings().name(),
        "--yes",
        "--confirm",
        drills);
  }

  /// SSH has failed, so nothing is known about the command.
  static final class UnreachableNodeError extends AssertionError {
    UnreachableNodeError(String node, String sshOutput) {
      super(node + " is unreachable: " + sshOutput);
    }
  }

  /// Runs a repeatable shell command as root on a node and returns its trimmed output. It makes up
  /// to three attempts, because a busy node can fail to accept SSH connections.
  ///
  /// @throws UnreachableNodeError if SSH fails, so that no negative assertion passes on its message
  String on(String node, String command) throws Exception {
    Result result = local(Map.of(), lab.sshCommand(node, List.of(command)));
    for (int tries = 1; result.status() == SSH_FAILED && tries < 3; tries++) {
      log("ssh to " + node + ": " + result.output().strip());
      result = local(Map.of(), lab.sshCommand(node, List.of(command)));
    }
    if (result.status() == SSH_FAILED) {
      throw new UnreachableNodeError(node, result.output().strip());
    }
    return result.output().strip();
  }

  /// Like [#on], for a node that is allowed to be off. The output is then empty.
  String runIfUp(String node, String command) throws Exception {
    try {
      return on(node, command);
    } catch (UnreachableNodeError e) {
      return "";
    }
  }

  /// Runs a shell command once as root on a node, and returns its trimmed output. It must succeed.
  String runOrFail(String node, String command) throws Exception {
    Result result = local(Map.of(), lab.sshCommand(node, List.of(command)));
    assertThat(result.status()).as(node + ": " + command + "\n" + result.output()).isZero();
    return result.output().strip();
  }

  /// Runs a shell command as root on both nodes and asserts that it succeeds.
  void runOnBothOrFail(String command) throws Exception {
    for (String node : lab.settings().nodeNames()) {
      runOrFail(node, command);
    }
  }

  private Result local(Map<String, String> environment, List<String> command)
      throws IOException, InterruptedException {
    Path log = Files.createTempFile(KEPT, "output-", ".log");
    Instant start = Instant.now();
    var builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
            .redirectOutput(log.toFile());
    Process process = withEnvironment(builder, environment).start();
    if (!process.waitFor(120, TimeUnit.MINUTES)) {
      process.destroyForcibly();
      throw new AssertionError("did not end: " + command);
    }
    String output = Files.readString(log, StandardCharsets.UTF_8);
    // Polling runs thousands of commands. Only Futago's own output helps to diagnose a failure.
    if (!command.contains(COMMAND.toString())) {
      Files.delete(log);
    }
    return new Result(process.exitValue(), output, Duration.between(start, Instant.now()));
  }

  /// Prepares a `futago` command that keeps running in the lab's network.
  ProcessBuilder background(String... arguments) {
    List<String> command =
        Stream.concat(Stream.of(COMMAND.toString()), Stream.of(arguments)).toList();
    return inBackground(Map.of(), command);
  }

  /// Prepares any command in the lab's network, with the environment that `futago` needs.
  ProcessBuilder inBackground(Map<String, String> environment, List<String> command) {
    return withEnvironment(new ProcessBuilder(lab.insideCommand(command)), environment);
  }

  private ProcessBuilder withEnvironment(ProcessBuilder builder, Map<String, String> environment) {
    builder.environment().put("XDG_STATE_HOME", state.toString());
    builder.environment().putAll(environment);
    builder.environment().put("FUTAGO_KNOWN_HOSTS", lab.files().knownHosts().toString());
    builder.environment().put("LANG", "C.UTF-8");
    return builder;
  }

  /// A client that writes through the virtual IP until it is closed.
  ClientRun startClient() throws IOException {
    return ClientRun.start(lab, KEPT);
  }

  /// Polls until a condition holds on the cluster. It does not hold while it needs a node that is
  /// unreachable.
  static void await(String what, Duration deadline, Check check) throws Exception {
    Instant start = Instant.now();
    Instant until = start.plus(deadline);
    while (!holds(check)) {
      assertThat(Instant.now()).as("deadline for: " + what).isBefore(until);
      TimeUnit.SECONDS.sleep(1);
    }
    log(what + " after " + since(start));
  }

  private static boolean holds(Check check) throws Exception {
    try {
      return check.holds();
    } catch (UnreachableNodeError e) {
      return false;
    }
  }

  /// A condition to poll.
  interface Check {
    boolean holds() throws Exception;
  }

  static String since(Instant start) {
    return "%.1f s".formatted(Duration.between(start, Instant.now()).toMillis() / 1000.0);
  }

  static void log(String text) {
    System.out.println(
        "[lab "
            + LocalTime.now(java.time.ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS)
            + "] "
            + text);
  }

  /// Saves the nodes' logs and status after a failure, and prints their location.
  void keepEvidence() throws Exception {
    keepEvidence("");
  }

  /// Saves the diagnostics in a subdirectory, for tests that continue after a failure.
  void keepEvidence(String subdirectory) throws Exception {
    new LabEvidence(lab, this::runIfUp)
        .save(lab.settings().nodeNames(), KEPT.resolve(subdirectory));
  }
}
