package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

/// Fills both system disks until the databases are larger than their free space, as in an office.
final class SmallSystemDisks {
  private static final String FREE = "$(($(stat -f -c '%a * %S' /var/lib)))";
  static final String SCRATCH = "/mnt/pgsql-data/futago-scratch";

  private SmallSystemDisks() {}

  /// A part of a test.
  interface Work {
    void run() throws Exception;
  }

  /// Runs the work, and then frees the space again, which package installations need.
  static void during(RecommendedCluster cluster, Work work) throws Exception {
    LabMachines machines = cluster.machines();
    long databases =
        Long.parseLong(
            cluster.client().query("app", "SELECT sum(pg_database_size(oid)) FROM pg_database"));
    for (String node : cluster.nodes()) {
      String free =
          machines.run(
              node,
              "rm -f /ballast; sync; fallocate -l $((%1$s - %2$d)) /ballast && sync && echo %1$s"
                  .formatted(FREE, databases * 3 / 4));
      assertThat(Long.parseLong(free)).isLessThan(databases);
    }
    work.run();
    LabMachines.inParallel(cluster.nodes(), node -> machines.run(node, "rm /ballast && sync"));
  }
}
