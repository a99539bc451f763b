package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Situation;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.WriteFile;
import futago.remote.ProbeRunner;
import futago.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `futago-alert` as Futago writes it, installed in a directory. `stand-ins.sh` replaces the clock,
/// Pacemaker and DRBD.
///
/// @param cluster the directory of both nodes
/// @param commandPrefix the words that make a command run on another host; empty for this machine
public record AlertNode(Path cluster, String name, List<String> commandPrefix) {
  private static final Path STAND_INS =
      Path.of("src/test/resources/alert/stand-ins.sh").toAbsolutePath();
  private static final Pattern DEVICE = Pattern.compile("cs:(\\w+) ro:\\S+ ds:(\\S+)");

  /// The simulated boot time, in epoch seconds.
  static final long BOOT = 1_700_000_000;

  record Result(int status, String output, String error) {}

  public AlertNode(Path cluster, String name) {
    this(cluster, name, List.of());
  }

  AlertNode install(ClusterSpec spec) throws IOException {
    for (WriteFile file : new AlertFiles(spec).files()) {
      write(
          file.path().substring(1),
          file.content()
              .shown()
              .replaceAll(
                  "/(usr/local/\\w+|run|var/lib|etc|etc/systemd/system)/futago-|/run/reboot|/boot/|/proc/drbd",
                  file("") + "$0")
              .replace("/mnt/pgsql-data", file("data").toString()));
    }
    for (String directory :
        List.of("etc/futago-alert", "var/lib/futago-alert", "run/futago-health", "data")) {
      Files.createDirectories(file(directory));
    }
    write("more-stand-ins.sh", "");
    return this;
  }

  Path file(String path) {
    return cluster.resolve(name).resolve(path);
  }

  void write(String path, String text) throws IOException {
    Files.createDirectories(file(path).getParent());
    Files.writeString(file(path), text);
  }

  /// Creates or deletes a flag file that controls a stub.
  void flag(String path, boolean on) throws IOException {
    if (on) {
      write(path, "");
    } else {
      Files.deleteIfExists(file(path));
    }
  }

  /// Defines additional stubs, replacing those from the previous call.
  void define(String shell) throws IOException {
    write("more-stand-ins.sh", shell);
  }

  /// Makes the Pacemaker and DRBD stubs replay the given situation.
  void shows(Situation situation) throws Exception {
    Probe status = Probe.unchecked("crm_mon.xml", ":");
    Probe drbd = Probe.unchecked("proc.drbd", ":");
    Probe constraints = Probe.unchecked("constraints", ":");
    Facts said = ProbeRunner.runOrFail(List.of(status, drbd, constraints), situation.node(name));
    shows(said.of(status).output(), said.of(constraints).output(), said.of(drbd).output());
  }

  /// Makes the stubs replay the given output of `crm_mon`, `cibadmin` and `/proc/drbd`.
  public void shows(String status, String constraints, String drbd) throws IOException {
    Matcher device = DEVICE.matcher(drbd);
    boolean up = device.find();
    write("crm_mon.xml", status);
    write("constraints", constraints);
    write("cstate", up ? device.group(1) : "");
    write("dstate", up ? device.group(2) : "");
  }

  /// `futago-health` reports that state, such as `ok true ok`, from the given time on.
  public void checks(String state, long since) throws IOException {
    if (!Files.exists(file("client-check"))
        || !Files.readString(file("client-check")).startsWith(state + ",")) {
      write("client-check", "%s,%d\n".formatted(state, since - BOOT));
      logs(since, state.isEmpty() ? "unobserved" : "check " + state);
    }
  }

  /// Adds a record to the history of `futago-health`.
  void logs(long time, String record) throws IOException {
    Files.writeString(
        file("run/futago-health/history"),
        time + " " + record + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /// `futago-health` reports that the active node has recovered from an outage.
  void recovers(long start, long end) throws IOException {
    checks("stalled true ok", start);
    checks("ok true ok", end);
  }

  /// Simulates a power loss, which discards all in-memory state.
  public void dies() throws Exception {
    run(
        "save_state; wait; cd /; rm -rf \"$RUN_DIRECTORY\" \"$here\"/attribute-*"
            + " \"$here/client-check\"");
  }

  /// Runs shell code with the program's functions, and asserts that it succeeds with nothing on
  /// standard error.
  String run(String code) throws Exception {
    Result result = call("", code);
    assertThat(result.error()).isEmpty();
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  /// Runs shell code and pipes its output through `cat`, so that the call also waits for background
  /// jobs.
  Result call(String input, String code) throws Exception {
    write("input", input);
    String script =
        "here=$1; . \"$2\"; . \"$3\"; . \"$here/more-stand-ins.sh\"; read_clock; { %s\n} | cat"
            .formatted(code);
    var builder =
        new ProcessBuilder(
                "bash",
                "-c",
                script,
                "test",
                file("").toString(),
                file("usr/local/sbin/futago-alert").toString(),
                STAND_INS.toString())
            .redirectInput(file("input").toFile())
            .redirectOutput(file("output").toFile())
            .redirectError(file("error").toFile());
    builder.command().addAll(0, commandPrefix);
    builder.environment().clear();
    builder
        .environment()
        .putAll(Map.of("HOSTNAME", name, "TZ", "UTC", "HOME", file("").toString()));
    Process process = builder.start();
    assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
    return new Result(
        process.exitValue(), Files.readString(file("output")), Files.readString(file("error")));
  }
}
