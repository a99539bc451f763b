package futago.report;

import futago.cluster.reading.ClusterNodes;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.ProbeScript;
import futago.platform.Detection;
import futago.platform.Platform;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The software versions installed on a node.
///
/// @param system the operating system name, such as `Debian GNU/Linux 12 (bookworm)`
/// @param kernel the output of `uname -r`
/// @param packages the version of each package, by name
record NodeVersions(String system, String kernel, Map<String, String> packages) {
  private static final Probe KERNEL = Probe.unchecked("kernel", "uname -r");

  NodeVersions {
    packages = Map.copyOf(packages);
  }

  /// Returns all packages that the cluster uses, in display order.
  static List<String> packages(Platform platform, ClusterSpec spec) {
    List<String> all = new ArrayList<>(platform.clusterPackages());
    all.addAll(platform.drbd().packages());
    all.addAll(platform.postgresqlPackages(spec.postgresql().version()));
    all.addAll(platform.systemPackages());
    return all;
  }

  /// Queries each node in one round trip. Unreachable nodes are omitted.
  static Map<String, NodeVersions> query(
      Platform platform, ClusterSpec spec, ClusterNodes nodes, List<String> names)
      throws InterruptedException {
    var all = new LinkedHashMap<String, NodeVersions>();
    for (String name : names) {
      query(platform, spec, nodes, name).ifPresent(versions -> all.put(name, versions));
    }
    return all;
  }

  private static Optional<NodeVersions> query(
      Platform platform, ClusterSpec spec, ClusterNodes nodes, String name)
      throws InterruptedException {
    Probe versions = platform.packages().versions(packages(platform, spec));
    var script =
        ProbeScript.of(
            Stream.concat(Detection.probes().stream(), Stream.of(KERNEL, versions)).toList());
    try {
      CommandResult result = nodes.get(name).run(script.run());
      return script.answers(result.output()).map(answers -> of(new Facts(name, answers), versions));
    } catch (RemoteException gone) {
      return Optional.empty();
    }
  }

  private static NodeVersions of(Facts facts, Probe versions) {
    var packages = new LinkedHashMap<String, String>();
    facts
        .text(versions)
        .lines()
        .forEach(line -> {
          int blank = line.indexOf(' ');
          if (blank > 0) {
            packages.put(line.substring(0, blank), line.substring(blank + 1));
          }
        });
    return new NodeVersions(Detection.os(facts).prettyName(), facts.text(KERNEL), packages);
  }
}
