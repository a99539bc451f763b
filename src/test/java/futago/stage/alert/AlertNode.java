package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Situation;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.WriteFile;
import futago.remote.Inquiry;
import futago.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The nodes' program as Futago writes it, in a directory. Pacemaker and DRBD say what real ones
/// have said; the time, and what the nodes tell each other, are files beside it.
///
/// @param cluster the directory of both nodes
record AlertNode(Path cluster, String name) {
  private static final String STAND_INS =
      """
      now() { now=$(<"$here/../now"); }
      timeout() { "${@:2}"; }
      is_here() { [ -e "$here/mounted" ]; }
      answers() { [ -e "$here/../answers" ]; }
      crm_mon() { cat "$here/crm_mon.xml"; }
      cibadmin() { cat "$here/constraints"; }
      drbdadm() { [ -s "$here/$1" ] && cat "$here/$1"; }
      corosync-quorumtool() { cat "$here/quorum"; }
      attrd_updater() {
        case $1 in
        --private) echo "name=\\"$3\\" host=\\"$me\\" value=\\"$5\\"" >"$here/attribute-$3" ;;
        --query) cat /dev/null "$here"/../*/attribute-["${4:0:1}"]"${4:1}" ;;
        esac
      }
      do_call() { "$@"; }
      """;

  private static final Pattern DEVICE = Pattern.compile("cs:(\\w+) ro:\\S+ ds:(\\S+)");

  AlertNode install(ClusterSpec spec) throws IOException {
    for (WriteFile file : new AlertFiles(spec).written()) {
      write(
          file.path().substring(1),
          file.content()
              .shown()
              .replaceAll("/(usr/local/\\w+|run|var/lib|etc)/futago-|/run/reboot", file("") + "$0")
              .replace("/mnt/pgsql-data", file("data").toString()));
    }
    write("usr/local/lib/futago-alert/zz.sh", "here=" + file("") + "\n" + STAND_INS);
    Files.createDirectories(file("etc/futago-alert"));
    Files.createDirectories(file("var/lib/futago-alert"));
    Files.createDirectories(file("data"));
    return this;
  }

  Path file(String path) {
    return cluster.resolve(name).resolve(path);
  }

  void write(String path, String text) throws IOException {
    Files.createDirectories(file(path).getParent());
    Files.writeString(file(path), text);
  }

  /// A further stand-in.
  void define(String shell) throws IOException {
    write("usr/local/lib/futago-alert/zzz.sh", shell);
  }

  void shows(Situation situation) throws Exception {
    Probe mon = Probe.open("crm_mon.xml", ":");
    Probe proc = Probe.open("proc.drbd", ":");
    Probe constraints = Probe.open("constraints", ":");
    // What a situation changes may stand in any answer.
    Stream<Probe> others =
        Stream.of("crm_mon.text", "drbd.generations", "parted", "drbd.running")
            .map(each -> Probe.open(each, ":"));
    Facts said =
        Inquiry.look(
            Stream.concat(Stream.of(mon, proc, constraints), others).toList(),
            situation.node(name));
    write("constraints", said.of(constraints).output());
    Matcher device = DEVICE.matcher(said.of(proc).output());
    boolean up = device.find();
    write("crm_mon.xml", said.of(mon).output());
    write("cstate", up ? device.group(1) : "");
    write("dstate", up ? device.group(2) : "");
  }

  /// Its power is gone, and with it what was in memory.
  void dies() throws Exception {
    run("call", "keep");
    assertThat(
            exec("", "sh", "-c", "rm -rf \"$0\"/run \"$0\"/attribute-*", file("").toString())
                .status())
        .isZero();
  }

  record Result(int status, String output, String error) {}

  /// Calls the program, which must succeed without a complaint.
  String run(String... words) throws Exception {
    Result result = call("", words);
    assertThat(result.error()).isEmpty();
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  Result call(String input, String... words) throws Exception {
    return exec(
        input,
        Stream.concat(
                Stream.of("bash", file("usr/local/sbin/futago-alert").toString()), Stream.of(words))
            .toArray(String[]::new));
  }

  /// Through a pipe, which ends when what the program has left running does.
  private Result exec(String input, String... command) throws Exception {
    write("input", input);
    var piped = new ArrayList<>(List.of("bash", "-o", "pipefail", "-c", "\"$@\" | cat", "-"));
    piped.addAll(List.of(command));
    var builder =
        new ProcessBuilder(piped)
            .redirectInput(file("input").toFile())
            .redirectOutput(file("output").toFile())
            .redirectError(file("error").toFile());
    builder.environment().clear();
    builder.environment().put("HOSTNAME", name);
    builder.environment().put("TZ", "UTC");
    builder.environment().put("HOME", file("").toString());
    Process process = builder.start();
    assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
    return new Result(
        process.exitValue(), Files.readString(file("output")), Files.readString(file("error")));
  }

  /// The messages that wait, without rank and time; they are taken away.
  List<String> sent() throws IOException {
    var letters = new ArrayList<String>();
    try (Stream<Path> files = Files.list(file("run/futago-alert/outbox"))) {
      for (Path file : files.sorted().toList()) {
        letters.add(Files.readString(file).split("\n", 3)[2]);
        Files.delete(file);
      }
    }
    return letters;
  }
}
