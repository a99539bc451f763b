package futago.cli;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteNode;
import futago.remote.ScriptedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the CLI against malicious node output. The output must reach the terminal, journal and
/// reports only as inert text, and must never cause an internal error.
@Timeout(120)
class HostileNodesTest {
  /// Characters that must never be printed: control characters other than line feed and tab, and
  /// bidirectional overrides and isolates.
  private static final String FORBIDDEN =
      "[\\x00-\\x08\\x0b-\\x1f\\x7f-\\x9f\u202a-\u202e\u2066-\u2069]";

  private static final String TOGETHER = "short ones together";
  private static final Map<String, String> WORDS = words();
  private static final List<List<String>> COMMANDS =
      List.of(
          List.of("check"),
          List.of("apply", "--yes", "--verbose"),
          List.of("apply", "--yes", "--json"),
          List.of("status"),
          List.of("status", "--json"),
          List.of("switchover", "--yes"),
          List.of("standby", "bob", "--yes"),
          List.of("online", "bob", "--yes"),
          List.of("cleanup", "--yes"),
          List.of("maintenance", "on", "--yes"),
          List.of("reconnect", "--yes"),
          List.of("repair", "--discard", "bob"),
          List.of("remove", "--yes"),
          List.of("report"));

  @TempDir private Path home;
  private TestCli cli;
  private String spec;

  private static Map<String, String> words() {
    var words = new LinkedHashMap<String, String>();
    words.put(
        "terminal escapes", "\u001b[2J\u001b[1;31mred\u001b]0;title\u0007 ok \u001b[6n\u001bc");
    words.put("eight-bit escapes", "\u009b2J\u009d0;title\u009c \u0090q\u009c");
    words.put("half an escape", "broken \u001b");
    words.put("a fake prompt", "[sudo] password for root: \r[sudo] password for root:");
    words.put("carriage returns", "rm -rf /\rall is well\r");
    words.put("turned text", "\u202egnp.exe\u2066\u2069 \u200f\u200e");
    words.put("markup", "</pre><script>alert(1)</script><img src=x onerror=alert(1)> ``` [a](b)");
    words.put("shell", "$(touch marker) `touch marker` ; touch marker | & > marker ' \" \\");
    words.put("placeholders", "{0} {1} '{' {99999999999} %s %n ${x} {{name}}");
    words.put("one long line", "x".repeat(1 << 16));
    words.put("many lines", "all work and no play\n".repeat(400));
    words.put("numbers", "99999999999999999999999999");
    words.put(
        "progress",
        "sync'ed: 5.0% (1/2)M\nsync'ed: 5.0% finish: 99999999999999999999:00:00\n"
            + "pmstatus::99999999999999999999e9:x\nversion: 8.4.3 x\n"
            + " 99999999999999999999: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate C\n");
    words.put("nothing but lines", "\n\n\n\n");
    words.put("a tree", "<a>".repeat(4_000));
    words.put(
        "entities",
        "<!DOCTYPE a [<!ENTITY b SYSTEM \"file:///etc/passwd\"><!ENTITY c \"&b;&b;\">]><a>&c;</a>");
    var random = new Random(20261124);
    var binary = new StringBuilder();
    for (int i = 0; i < 4_000; i++) {
      binary.append((char) random.nextInt(0x500));
    }
    words.put("binary", binary.toString());
    words.put(
        TOGETHER,
        words.values().stream()
            .filter(each -> each.length() < 1000)
            .collect(Collectors.joining("\n")));
    return words;
  }

  /// A representative subset: all short payloads combined, plus two large ones.
  static Stream<String> few() {
    return Stream.of(TOGETHER, "many lines", "binary");
  }

  static Stream<String> kinds() {
    return WORDS.keySet().stream();
  }

  @BeforeEach
  void start() throws IOException {
    cli = new TestCli(home);
    cli.environment.put("XDG_STATE_HOME", home.resolve("state").toString());
    cli.environment.put("FUTAGO_POSTGRES_PASSWORD", "a good one");
    spec = cli.example("--platform", "debian-corosync");
  }

  @Tag("exhaustive")
  @ParameterizedTest
  @MethodSource("kinds")
  void eachByItself(String kind) throws IOException {
    inEveryAnswer(kind);
    inPlaceOfEveryAnswer(kind);
    inTheFirstAnswers(kind);
  }

  /// The protocol is intact, but the payload is in probe answers and command output.
  @Tag("slow")
  @ParameterizedTest
  @MethodSource("few")
  void inEveryAnswer(String kind) throws IOException {
    for (int status : new int[] {0, 1}) {
      cli.hosts.values().forEach(host -> babbles(host, status, WORDS.get(kind)));
      everyCommandIsHarmless();
    }
  }

  /// The payload is also in the answers for platform detection, and the spec names no platform.
  @ParameterizedTest
  @MethodSource("few")
  void inTheFirstAnswers(String kind) throws IOException {
    Files.writeString(
        Path.of(spec), Files.readString(Path.of(spec)).replaceFirst(",\\s*\"platform\".*", ""));
    for (String name : List.of("alice", "bob")) {
      cli.hosts.put(name, babbles(TestCli.host(name), 0, WORDS.get(kind)));
      for (String question : List.of("os-release", "redhat-release", "machine", "is-root")) {
        cli.hosts.get(name).answers(question, 0, WORDS.get(kind));
      }
    }
    everyCommandIsHarmless();
  }

  /// The payload replaces the entire response to every command.
  @ParameterizedTest
  @MethodSource("few")
  void inPlaceOfEveryAnswer(String kind) throws IOException {
    var connector = cli.connector;
    cli.connector = (node, _, _) -> parrot(TestCli.host(node.name()), WORDS.get(kind));
    everyCommandIsHarmless();
    cli.connector = connector;
  }

  /// Makes a host return the payload for unstubbed probes and print it on every command.
  private static ScriptedNode babbles(ScriptedNode host, int status, String words) {
    return host.answersOthers(status, words)
        .on("", (_, output) -> say(words, OutputListener.Stream.ERR, output));
  }

  /// Returns a node that prints the payload for every command, including lock requests.
  private static RemoteNode parrot(ScriptedNode host, String words) {
    return new PassingNode(host) {
      @Override
      public CommandResult run(Run run, OutputListener output) {
        return say(words, OutputListener.Stream.OUT, output);
      }
    };
  }

  private static CommandResult say(
      String words, OutputListener.Stream stream, OutputListener output) {
    words.lines().forEach(line -> output.line(stream, line));
    return new CommandResult(0, words, words);
  }

  private void everyCommandIsHarmless() throws IOException {
    for (List<String> command : COMMANDS) {
      var words = new ArrayList<>(command);
      words.add(1, spec);
      if (words.getFirst().equals("report")) {
        words.addAll(
            List.of(
                "--force",
                "--out",
                home.resolve("report.html").toString(),
                "--markdown",
                home.resolve("report.md").toString()));
      }
      TestCli.Result result = cli.run(words.toArray(String[]::new));

      assertThat(result.status()).as(String.join(" ", command) + result.err()).isBetween(0, 3);
      assertThat(result.err()).doesNotContain("Invalid command line", "Missing argument:");
      harmless(String.join(" ", command), result.out() + result.err());
      assertThat(result.err()).doesNotContain("Internal error", "Exception");
      assertThat(result.out().length() + result.err().length())
          .as(String.join(" ", command))
          .isLessThan(60_000_000);
    }
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(file.getFileName()).isNotEqualTo(Path.of("marker"));
        harmless(file.toString(), Files.readString(file));
        if (file.endsWith("report.html")) {
          assertThat(Files.readString(file)).doesNotContain("<script", "<img");
        }
      }
    }
  }

  private static void harmless(String what, String text) {
    var found = java.util.regex.Pattern.compile(FORBIDDEN).matcher(text);
    assertThat(found.find())
        .as(() ->
            what
                + ": U+%04X in ".formatted((int) text.charAt(found.start()))
                + text.substring(
                    Math.max(0, found.start() - 80), Math.min(text.length(), found.start() + 20)))
        .isFalse();
  }
}
