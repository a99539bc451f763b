package futago.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import futago.command.Run;
import futago.platform.Firewall.Port;
import futago.platform.Firewall.RuleSet;
import futago.stage.CommonProbes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs node scripts in real shells against stub programs.
///
/// Each case in `src/test/resources/platform/scripts.txt` starts with `== `. It defines stubs
/// (`PROGRAM does SCRIPT`), files (`FILE holds TEXT`) and the script to run (`$ `). The expected
/// result follows, indented: the exit status, the output (`!` marks standard error) and the
/// programs called (`>`). `-Dfutago.golden=write` regenerates the expected results.
class NodeScriptsTest {
  private static final Path TABLE = Path.of("src/test/resources/platform/scripts.txt");
  private static final RuleSet PORTS =
      new RuleSet(
          RuleSet.CLUSTER,
          List.of(
              new Port(5432, "tcp", "192.0.2.0/24"),
              new Port(694, "udp", "192.0.2.11"),
              new Port(7788, "tcp", "192.0.2.11")));

  @TempDir private Path directory;

  static Stream<Arguments> cases() throws IOException {
    return Stream.of(Files.readString(TABLE).split("(?m)^(?=== )", -1))
        .skip(1)
        .map(each -> argumentSet(each.lines().findFirst().orElseThrow(), each));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void comeToWhatTheTableSays(String told) throws Exception {
    if ("write".equals(System.getProperty("futago.golden"))) {
      String table = Files.readString(TABLE);
      Files.writeString(TABLE, table.replace(told, played("sh", told)));
    } else {
      assertThat(played("dash", told)).isEqualTo(told);
      assertThat(played("bash", told)).isEqualTo(told);
    }
  }

  private String played(String shell, String told) throws Exception {
    Path home = Files.createDirectory(directory.resolve(shell));
    var node = new StubNode(home).property();
    var lines = new ArrayList<String>();
    for (String line : told.lines().filter(each -> !each.startsWith("    ")).toList()) {
      lines.add(line);
      String[] words = line.split(" ", 3);
      if (line.startsWith("$ ")) {
        node.file("called", "");
        StubNode.Result result = node.run(shell, run(home, line.substring(2).split(" ", -1)));
        lines.add("    exit status " + result.status());
        result
            .output()
            .lines()
            .filter(each -> !each.isBlank())
            .forEach(each -> lines.add("    " + each));
        result.error().lines().forEach(each -> lines.add("    ! " + each));
        node.called().forEach(each -> lines.add("    > " + each));
      } else if (words.length == 3 && words[1].equals("does")) {
        node.program(words[0], words[2]);
      } else if (words.length == 3 && words[1].equals("holds")) {
        node.file(words[0], words[2].replace("\\n", "\n"));
      }
    }
    // Mask the move's signature, which differs on every run.
    return String.join("\n", lines)
            .replaceAll("(futago-move -v) .*", "$1 SIGNATURE")
            .replaceAll("(?m) +$", "")
        + "\n";
  }

  private static Run run(Path home, String... words) {
    List<String> names = List.of(words).subList(1, words.length);
    var crm = new CrmShell10();
    var disks = new RedHatDisks();
    return switch (words[0]) {
      case "move" -> crm.moveAndWait("group_pgsql", ResourceNames.MEMBERS, names.getFirst(), 0);
      case "move-patiently" ->
          crm.moveAndWait("group_pgsql", ResourceNames.MEMBERS, names.getFirst(), 3600);
      case "load" -> crm.load(names.getFirst());
      case "settled" -> crm.waitUntilIdle().probe();
      case "installed" -> Run.script(new Yum().installed(names).script());
      case "states" -> Run.script(new SysV().states(names).script());
      case "is-on" -> Run.script(new SysV().isActiveOrEnabled(names.getFirst()));
      case "firewall-is-open" ->
          Run.script(
              new IptablesFile("INPUT")
                  .isOpen(PORTS)
                  .script()
                  .replace("/etc/sysconfig/iptables", home.resolve("rules").toString()));
      case "file-behind" ->
          Run.script("x=$(" + disks.backingFile(names.getFirst()) + "); echo \"<$x>\"");
      case "signatures" -> Run.script("device=" + names.getFirst() + "\n" + disks.signatures());
      case "resync-waits" ->
          Run.script(
              CommonProbes.shell(
                  "drbd-resync", Map.of("file", home.resolve("conf"), "place", "# size .*on-io")));
      case "users-now" ->
          Run.script("device=" + names.getFirst() + "\n" + new DebianDisks().users());
      case "users" ->
          Run.script(
              "device="
                  + names.getFirst()
                  + "\n"
                  + disks.users().replace("/proc", home.toString()));
      default -> throw new IllegalArgumentException(words[0]);
    };
  }
}
