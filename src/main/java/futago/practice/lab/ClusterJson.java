package futago.practice.lab;

import futago.spec.SortLanguage;
import futago.spec.TunnelUse;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/// Generates the variants of `cluster.json` for a lab's two nodes.
///
/// @param settings the lab's settings
/// @param files the lab's files
/// @param ports the SSH endpoints of the nodes
record ClusterJson(LabSettings settings, LabFiles files, SshPorts ports) {
  private static final String NO_FENCING = ",\n  \"pacemaker\":  {\"fencing\": \"none\"}";

  /// Returns the basic cluster, as in the 2014 talk.
  String plain() throws LabException {
    return of("", "", NO_FENCING);
  }

  /// Returns the cluster with a replication network and fence devices.
  String withFenceDevices() throws LabException {
    return of(protection(0), protection(1), "");
  }

  /// Returns the cluster with a witness.
  String withWitness() throws LabException {
    return of("", "", NO_FENCING + witness());
  }

  /// Returns the recommended cluster: encrypted replication, alerts, and a witness with the
  /// backups.
  String recommended() throws LabException {
    String services =
        Resources.fill(
            Resources.read("recommended.json"),
            Map.of("scheme", backupScheme(), "server", settings.network().witness()));
    String sorting = ", \"sortLanguage\": \"%s\"".formatted(SortLanguage.ofUser().tag());
    return of("", "", witness() + services.stripTrailing(), TunnelUse.AUTO, sorting);
  }

  private String witness() throws LabException {
    return Resources.fill(
            Resources.read("witness.json"),
            Map.of(
                "witness",
                settings.network().witness(),
                "ssh",
                sshEndpoint(LabNode.witness(settings)),
                "identity",
                quoted()))
        .stripTrailing();
  }

  private String replication(int index) {
    return Resources.fill(
            Resources.read("replication.json"),
            Map.of("cross", settings.network().replicationAddress(index)))
        .stripTrailing();
  }

  private String backupScheme() {
    return settings.suite() == Suite.BOOKWORM ? "pgbackrest" : "sftp";
  }

  /// Returns the basic cluster with backups and alerts, which go to the third machine.
  String withServices() throws LabException {
    String services =
        Resources.fill(
            Resources.read("services.json"),
            Map.of(
                "repository",
                    "%s://nosudo@%s/srv/backups"
                        .formatted(backupScheme(), settings.network().witness()),
                "server", settings.network().witness(),
                "identity", quoted()));
    return of("", "", NO_FENCING + services.stripTrailing());
  }

  private String of(String protection1, String protection2, String more) throws LabException {
    return of(protection1, protection2, more, TunnelUse.NEVER, "");
  }

  private String of(
      String protection1, String protection2, String more, TunnelUse tunnel, String sorting)
      throws LabException {
    var nodes = LabNode.of(settings);
    return Resources.fill(
        Resources.read("cluster.json"),
        Map.ofEntries(
            Map.entry("name1", nodes.get(0).name()),
            Map.entry("address1", nodes.get(0).address()),
            Map.entry("ssh1", sshEndpoint(nodes.get(0))),
            Map.entry("protection1", protection1),
            Map.entry("name2", nodes.get(1).name()),
            Map.entry("address2", nodes.get(1).address()),
            Map.entry("ssh2", sshEndpoint(nodes.get(1))),
            Map.entry("protection2", protection2),
            Map.entry("identity", quoted()),
            Map.entry("virtualIp", settings.network().virtualIp()),
            Map.entry("prefix", String.valueOf(settings.network().prefix())),
            Map.entry("postgresql", settings.suite().postgresqlVersion()),
            Map.entry("clients", settings.network().cidr()),
            Map.entry("tunnel", tunnel.word()),
            Map.entry("sorting", sorting),
            Map.entry("more", more)));
  }

  private String sshEndpoint(LabNode node) throws LabException {
    return "\"host\": \"%s\", \"port\": %d".formatted(ports.host(node), ports.port(node));
  }

  private String quoted() {
    return JsonMapper.shared().writeValueAsString(files.identity().toString());
  }

  private String protection(int index) {
    return replication(index)
        + Resources.fill(
            Resources.read("protection.json"),
            Map.of("switch", settings.network().fenceDevice(index)));
  }
}
