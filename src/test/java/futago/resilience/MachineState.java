package futago.resilience;

import futago.simulator.host.service.ServiceTable;
import futago.simulator.machine.FileEntry;
import futago.simulator.machine.Machine;
import futago.simulator.machine.MachineServices;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Captures a simulated node's state as comparable entries: services, packages, mounts, and every
/// file with its owner, mode and content. The content of files that differ between runs, such as
/// keys and logs, is omitted.
final class MachineState {
  private static final Pattern EACH_TIME_ANOTHER =
      Pattern.compile(
          "/etc/corosync/authkey|/etc/ha.d/authkeys|/var/lib/futago/([a-z]*-started|verified)|/root/Downloads/.*gz"
              + "|/var/lib/heartbeat/(hb_uuid|crm/cib.xml)|.*/(postmaster|heartbeat).pid|.*/server.(key|crt)|.*/.s.PGSQL.[0-9]+.lock|/var/log/(ha-log|syslog|messages)"
              + "|/etc/ssh/ssh_host_ed25519_key");

  /// Ignored paths: kernel file systems, files that do not survive a reboot, and backups of
  /// replaced files.
  private static final Pattern IGNORED =
      Pattern.compile(
          "/proc|/sys|/run|/var/run/futago.lock|/var/lock/subsys|/root/.crm_help_index|/var/lib/futago/backup");

  private final Machine machine;
  private final Map<String, String> lines = new TreeMap<>();

  private MachineState(Machine machine) {
    this.machine = machine;
  }

  static Map<String, String> of(Machine machine) throws FileSystemException, InterruptedException {
    var state = new MachineState(machine);
    state.files("/");
    var services = (ServiceTable) machine.part(MachineServices.class);
    Set<String> atBoot = services.startedAtBoot();
    for (String name : services.names()) {
      // Skip services whose unit file has been removed.
      services
          .find(name)
          .ifPresent(service ->
              state.lines.put(
                  "service " + name,
                  (service.isRunning() ? "runs" : "stopped")
                      + (atBoot.contains(name) ? ", at boot" : "")));
    }
    state.said("mounts", "sort", "/proc/mounts");
    state.said("DRBD", "grep", "-o", "cs:.* ro:.* ds:.* C r-*", "/proc/drbd");
    state.said("host name", "uname", "-n");
    for (String section : List.of("crm_config", "nodes", "resources", "constraints")) {
      String listed = "cibadmin --query -o " + section + " | sed 's/ id=\"[0-9a-f-]*\"//' | sort";
      state.said("CIB " + section, "sh", "-c", listed);
    }
    if (machine.program("dpkg-query").isPresent()) {
      state.said("packages", "dpkg-query", "-W");
    } else {
      state.said("packages", "rpm", "-qa");
    }
    return state.lines;
  }

  /// Returns the Corosync or Heartbeat authentication key, which is unique to each cluster.
  static Optional<String> membershipKey(Machine machine) {
    return machine
        .files()
        .text("/etc/corosync/authkey")
        .or(() -> machine.files().text("/etc/ha.d/authkeys"));
  }

  /// Lists the differences between two captured states.
  static List<String> differences(Map<String, String> expected, Map<String, String> actual) {
    var keys = new TreeSet<>(expected.keySet());
    keys.addAll(actual.keySet());
    return keys.stream()
        .filter(key -> !Objects.equals(expected.get(key), actual.get(key)))
        .map(key ->
            "%s: expected <%s> but was <%s>".formatted(key, expected.get(key), actual.get(key)))
        .toList();
  }

  private void said(String what, String... argv) throws InterruptedException {
    boolean isThere = machine.program(argv[0]).isPresent();
    String output = isThere ? machine.launcher().run("", argv).output() : "";
    // Mask the UUID that Heartbeat generates for each node.
    lines.put(what, output.replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "ID"));
  }

  private void files(String directory) throws FileSystemException {
    for (String name : new ArrayList<>(machine.files().list(directory))) {
      String path = directory.equals("/") ? "/" + name : directory + "/" + name;
      FileEntry entry = machine.files().findLink(path).orElse(null);
      if (entry == null || IGNORED.matcher(path).matches()) {
        continue;
      }
      lines.put(
          path,
          "%s %s:%s %o %s"
              .formatted(
                  entry.kind(),
                  entry.owner(),
                  entry.group(),
                  entry.mode(),
                  entry.isFile() ? text(path, entry) : entry.link()));
      if (entry.isDirectory()) {
        files(path);
      }
    }
  }

  private static String text(String path, FileEntry entry) {
    if (EACH_TIME_ANOTHER.matcher(path).matches()) {
      return entry.size() == 0 ? "empty" : "something";
    }
    return entry.image() == null
        ? new String(entry.content(), StandardCharsets.UTF_8)
            .replaceAll("shared-secret [0-9a-f]+", "shared-secret SECRET")
        : "image of " + entry.size();
  }
}
