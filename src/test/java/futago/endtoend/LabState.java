package futago.endtoend;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Captures everything on a real node that building a cluster can change, as lines that can be
/// compared across runs and labs.
final class LabState {
  private static final Path SCRIPT = Path.of("src/test/resources/endtoend/state.sh");

  /// Entries that differ per node or per run.
  private static final Pattern VOLATILE_FILES =
      Pattern.compile(
          String.join(
              "|",
              "content /etc/(machine-id|adjtime|ld\\.so\\.cache|mailcap) .*",
              "content /etc/((sub)?[ug]id|passwd|group|shadow|gshadow)-? .*",
              "content /etc/(ssh/ssh_host_.*|corosync/authkey|ssl/.*snakeoil.*) .*",
              // These depend on DRBD's secret. The script lists the rest of the resource file.
              "content (/etc/drbd\\.d/pgsql\\.(key|res)|/var/lib/futago/(verified|data-disk)) .*",
              // Only Pacemaker Remote uses this key. If Debian's postinst script is interrupted
              // after creating it, the next attempt does not set its group.
              "(content|entry) /etc/pacemaker/authkey .*",
              "(content|entry) /root/\\.(ssh|cache|config|local|crm_help_index).*",
              "(content|entry) /root/\\.(bash|psql)_history.*",
              "content /var/lib/futago/[a-z]*-started .*",
              "(content|entry) /var/lib/futago/backup.*"));

  private LabState() {}

  /// Captures the state of a node in a running cluster.
  static Set<String> of(LabCluster cluster, String node) throws Exception {
    String seen = cluster.on(node, Files.readString(SCRIPT, StandardCharsets.UTF_8));
    var lines = new TreeSet<String>();
    seen.lines().filter(line -> !VOLATILE_FILES.matcher(line).matches()).forEach(lines::add);
    return lines;
  }

  /// Saves a state to a file.
  static void save(Path file, Set<String> state) throws IOException {
    Files.write(file, state, StandardCharsets.UTF_8);
  }

  /// Loads a saved state.
  static Set<String> load(Path file) throws IOException {
    return new TreeSet<>(Files.readAllLines(file, StandardCharsets.UTF_8));
  }

  /// Compares two states. `-` marks a missing line and `+` an unexpected one.
  static List<String> differences(Set<String> expected, Set<String> actual) {
    var differences = new TreeSet<String>();
    expected.stream()
        .filter(line -> !actual.contains(line))
        .forEach(l -> differences.add("- " + l));
    actual.stream()
        .filter(line -> !expected.contains(line))
        .forEach(l -> differences.add("+ " + l));
    return List.copyOf(differences);
  }
}
