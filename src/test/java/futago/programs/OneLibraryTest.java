package futago.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The node programs leave DRBD's state, the node names, the clock and the mounts to
/// `installer-resources/library`.
class OneLibraryTest {
  /// The other directories hold the library itself, and single commands that Futago sends to `sh`.
  private static final String PROGRAMS =
      "(agent|alert|backup|common|disk|guard|health|import|record|rollback|save|storage|tunnel"
          + "|update|upgrade)/.*";

  private static final Map<String, Pattern> SUBJECTS =
      Map.of(
          "DRBD",
          Pattern.compile(
              "drbdsetup (events2|status)|drbdadm"
                  + " (role|cstate|dstate|status)|\\b(cs|ro|ds):[A-Z.(]"),
          "name",
          Pattern.compile("futago/node-name|=\\$(HOSTNAME|\\(uname -n)"),
          "clock",
          Pattern.compile("/proc/uptime"),
          "mounts",
          Pattern.compile("/proc/(self/)?mount"));

  private static final Pattern FUNCTION = Pattern.compile("(?m)^ *(\\w+)\\(\\) [{(]");

  /// Each line has a file, the subjects and functions that it handles itself, and the reason.
  private static final String EXCEPTIONS =
      """
      common/fence-peer.sh       | DRBD clock                        | POSIX sh, and only for clusters without a witness
      common/take-node-name.sh   | name                              | POSIX sh, a part of DRBD's handlers
      common/reconnect.sh        | DRBD name                         | POSIX sh, and the running service executes this file again every 10 s
      agent/processes.sh         | clock pause read_uptime has_passed | The agent keeps the uptime in another variable
      alert/check-replication.sh | DRBD                              | Reads the owner's other DRBD resources
      backup/futago-backup.sh    | mounts                            | Also runs on hosts that have no DRBD device
      import/job.sh              | pause                             | Waits on the job's own FIFO
      update/update.sh           | mounts                            | Refuses to update if any device is mounted there
      """;

  @Test
  void onlyTheListedFilesDoTheLibrarysWork() throws IOException {
    Map<String, String> sources = NodeSources.read();
    Set<String> library =
        Stream.of("node", "clock", "drbd", "data-file", "mount", "forced")
            .flatMap(name -> functions(sources.get("library/" + name + ".sh")))
            .collect(Collectors.toSet());
    var found = new TreeSet<String>();
    sources.forEach((path, text) -> {
      if (path.matches(PROGRAMS)) {
        ownWork(text, library).forEach(work -> found.add(path + ": " + work));
      }
    });

    assertThat(found).containsExactlyInAnyOrderElementsOf(exceptions().toList());
  }

  @Test
  void aCopyIsFoundButACallOrACommentIsNot() {
    Set<String> library = Set.of("pause");
    assertThat(ownWork("pause() {\n  state=$(drbdadm cstate r0)\n}", library))
        .containsExactlyInAnyOrder("DRBD", "pause");
    assertThat(ownWork("  # See /proc/uptime.\npause 1\ndrbdadm connect r0", library)).isEmpty();
  }

  private static Stream<String> ownWork(String text, Set<String> library) {
    String code = text.replaceAll("(?m)^ *#.*", "");
    return Stream.concat(
        SUBJECTS.keySet().stream().filter(subject -> SUBJECTS.get(subject).matcher(code).find()),
        functions(code).filter(library::contains));
  }

  private static Stream<String> functions(String text) {
    return FUNCTION.matcher(text).results().map(match -> match.group(1));
  }

  private static Stream<String> exceptions() {
    return EXCEPTIONS
        .lines()
        .map(line -> line.split(" *\\| *", -1))
        .flatMap(
            fields -> Stream.of(fields[1].split(" ", -1)).map(work -> fields[0] + ": " + work));
  }
}
