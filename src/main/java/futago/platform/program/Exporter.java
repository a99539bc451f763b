package futago.platform.program;

/// The Prometheus exporters that Debian and Ubuntu package.
public enum Exporter {
  /// Metrics for the machine, its disks and DRBD 8.4.
  NODE("prometheus-node-exporter", "prometheus-node-exporter.service", 9100),
  /// Metrics for Pacemaker, Corosync and DRBD 9.
  CLUSTER("prometheus-hacluster-exporter", "ha_cluster_exporter.service", 9664),
  POSTGRES("prometheus-postgres-exporter", "prometheus-postgres-exporter.service", 9187);

  private final String packageName;
  private final String service;
  private final int port;

  Exporter(String packageName, String service, int port) {
    this.packageName = packageName;
    this.service = service;
    this.port = port;
  }

  /// Returns the package name.
  public String packageName() {
    return packageName;
  }

  public String service() {
    return service;
  }

  public int port() {
    return port;
  }
}
