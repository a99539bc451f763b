package futago.operation.upgrade;

import futago.cluster.health.StorageMessages;
import futago.cluster.model.Backups;
import futago.cluster.model.Finding;
import futago.command.Facts;
import futago.command.Probe;
import futago.operation.Proposal;
import futago.operation.build.Site;
import futago.platform.program.NodeResult;
import futago.remote.RemoteException;
import futago.spec.BackupRepository;
import futago.spec.NodeSpec;
import futago.stage.DatabaseSoftware;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Everything that keeps a cluster from being upgraded to a version. Finding it changes nothing.
///
/// @param extensions the extensions that the databases use
/// @param ofBackups the obstacles that do not apply to a rehearsal
/// @param installed whether both nodes have the new server, so that its own checks could run
record Obstacles(
    List<Finding> findings, List<Finding> ofBackups, List<String> extensions, boolean installed) {
  /// The codes of the node's program. Each has the message key `upgrade.obstacle.CODE`.
  static final Set<String> CODES =
      Set.of(
          ("closed column configuration invalid-database invalid-index open-template prepared"
                  + " removed-extension search-path setting slot space subscription tablespace")
              .split(" "));

  /// The first minor release of pgBackRest 2 for each version, where Debian 12's is too old.
  private static final Map<String, Integer> PGBACKREST = Map.of("16", 48, "17", 53, "18", 55);

  private static final Probe PGBACKREST_VERSION =
      Probe.text("pgbackrest-version", "2\\.\\d+\\S*", "pgbackrest version | cut -d ' ' -f 2");

  static Obstacles find(UpgradeSite site, Site hosts, String version)
      throws RemoteException, InterruptedException {
    List<NodeResult> results = site.inspect("obstacles", version);
    List<String> extensions =
        results.stream()
            .filter(result -> result.code().equals("extension"))
            .map(result -> result.value(0))
            .distinct()
            .sorted()
            .toList();
    var findings = new ArrayList<>(ofCluster(site, hosts));
    results.stream()
        .filter(result -> result.code().equals("obstacle"))
        .map(result -> describe(result.inner()))
        .distinct()
        .forEach(findings::add);

    var software = new DatabaseSoftware(hosts.platform(), version);
    Probe missing = software.missingExtensions(extensions);

    boolean installed = true;
    boolean hasExtensions = true;
    for (NodeSpec node : site.spec().nodes()) {
      Facts facts = site.cluster().probe(node, List.of(missing));
      installed &= site.hasServer(node, version);
      hasExtensions &= facts.text(missing).isEmpty();
      facts
          .text(missing)
          .lines()
          .filter(name -> !software.packages().isKnown(name))
          .forEach(name ->
              findings.add(Finding.of("upgrade.obstacle.extension", name, node.name(), version)));
    }
    if (installed && hasExtensions) {
      findings.addAll(new TargetReadiness(site, version).unmet());
    }
    return new Obstacles(findings, ofBackups(site, version), extensions, installed);
  }

  private static List<Finding> ofCluster(UpgradeSite site, Site hosts)
      throws RemoteException, InterruptedException {
    var findings = new ArrayList<Finding>();
    site.withoutRedundancy().map(Proposal.Refused::why).ifPresent(findings::add);
    site.state()
        .kept()
        .map(kept -> Finding.of("upgrade.obstacle.kept", kept.version()))
        .ifPresent(findings::add);
    if (!hosts.changes().isEmpty()) {
      findings.add(Finding.of("upgrade.obstacle.unapplied"));
    }
    if (site.status().backups().filter(Backups::readOnly).isPresent()) {
      findings.add(Finding.of("upgrade.obstacle.read-only"));
    }
    return findings;
  }

  private static List<Finding> ofBackups(UpgradeSite site, String version)
      throws RemoteException, InterruptedException {
    var findings = new ArrayList<Finding>();
    if (site.spec().backup().isEmpty() || !PGBACKREST.containsKey(version)) {
      return findings;
    }
    boolean onHost =
        site.spec().backup().orElseThrow().repository().kind() == BackupRepository.Kind.HOST;
    for (NodeSpec node : site.spec().nodes()) {
      String release =
          site.cluster().probe(node, List.of(PGBACKREST_VERSION)).text(PGBACKREST_VERSION);
      if (Integer.parseInt(release.replaceFirst("2\\.(\\d+).*", "$1")) < PGBACKREST.get(version)) {
        findings.add(
            Finding.of(
                onHost ? "upgrade.obstacle.pgbackrest-host" : "upgrade.obstacle.pgbackrest",
                release,
                node.name(),
                version,
                PGBACKREST.get(version)));
      }
    }
    return findings;
  }

  /// Returns all obstacles as one finding; empty if there are none.
  Optional<Finding> against(MajorUpgrade.Mode mode) {
    return joined(
        mode == MajorUpgrade.Mode.REHEARSE
            ? findings
            : Stream.concat(findings.stream(), ofBackups.stream()).toList());
  }

  private static Finding describe(NodeResult obstacle) {
    return obstacle.code().equals("space")
        ? Finding.of(
            "upgrade.obstacle.space",
            StorageMessages.size(obstacle.number(0)),
            StorageMessages.size(obstacle.number(1)))
        : Finding.of(
            "upgrade.obstacle." + obstacle.code(),
            obstacle.value(0),
            obstacle.value(1),
            obstacle.value(2));
  }

  /// Lists the findings, one per line and each with its remedy; empty if there are none.
  static Optional<Finding> joined(List<Finding> findings) {
    return findings.stream()
        .map(finding -> Message.of("upgrade.obstacle", finding.what(), finding.remedy()))
        .reduce((above, below) -> Message.of("updates.lines", above, below))
        .map(lines -> Finding.of("upgrade.obstacles", lines));
  }
}
