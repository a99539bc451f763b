package futago.report.bundle;

import futago.cluster.reading.ClusterNodes;
import futago.command.Run;
import futago.command.Template;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Runs the parts of `scripts/diagnostics.sh` on the hosts. Each part is a command of its own,
/// because a failed disk or a frozen daemon can block it.
record HostDiagnostics(ClusterNodes nodes, Anonymizer anonymizer) {
  private static final List<String> PARTS =
      List.of(
          "system",
          "packages",
          "disks",
          "drbd",
          "corosync",
          "services",
          "kernel",
          "cluster_log",
          "denials");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /// Returns the lines of each host, by name.
  Map<String, List<String>> collect(List<NodeSpec> hosts) throws InterruptedException {
    var all = new LinkedHashMap<String, List<String>>();
    for (NodeSpec host : hosts) {
      try {
        all.put(host.name(), collect(nodes.get(host.name())));
      } catch (RemoteException e) {
        all.put(host.name(), List.of(anonymizer.message(e.userMessage())));
      }
    }
    return all;
  }

  private List<String> collect(RemoteNode host) throws InterruptedException {
    String script = Template.render("scripts/diagnostics.sh", Map.of());
    var lines = new ArrayList<String>();
    for (String part : PARTS) {
      lines.add("-- " + part);
      try {
        lines.add(host.run(Run.script(script, part).within(TIMEOUT)).output());
      } catch (RemoteException e) {
        lines.add(anonymizer.message(e.userMessage()));
        if (e.kind() != RemoteException.Kind.DEADLINE_PASSED) {
          break;
        }
      }
    }
    return lines;
  }
}
