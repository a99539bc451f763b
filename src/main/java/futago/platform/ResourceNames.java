package futago.platform;

import java.util.List;

/// What the cluster's resources are called, as on the slides.
public final class ResourceNames {
  /// The DRBD resource primitive.
  public static final String DRBD = "drbd";

  /// Its promotable clone.
  public static final String DRBD_CLONE = "ms_drbd";

  /// How the constraint's name begins by which DRBD's handler forbids to promote old data; DRBD's
  /// name for the disk follows, and that of the clone.
  public static final String FENCE = "drbd-fence-by-handler";

  /// The file system on the DRBD device.
  public static final String FILE_SYSTEM = "filesystem";

  /// The virtual IP.
  public static final String ADDRESS = "ipaddr";

  /// The database.
  public static final String POSTGRESQL = "pgsql";

  /// The group of the three.
  public static final String GROUP = "group_pgsql";

  /// What the group consists of, in the order of starting.
  public static final List<String> MEMBERS = List.of(FILE_SYSTEM, ADDRESS, POSTGRESQL);

  /// Everything of ours in the CIB.
  public static final List<String> ALL =
      List.of(DRBD, DRBD_CLONE, FILE_SYSTEM, ADDRESS, POSTGRESQL, GROUP);

  /// The device that takes the power of a node.
  public static String fenceDevice(String node) {
    return "fence_" + node;
  }

  /// The `pg_ctl` by which Corosync's cluster starts PostgreSQL: Futago's own, on both nodes.
  public static final String STARTER = DrbdTools.OUR_HANDLERS + "/pg_ctl";

  /// The `psql` by which it asks PostgreSQL, likewise.
  public static final String LOOKER = DrbdTools.OUR_HANDLERS + "/psql";

  /// The shell functions that both wrappers use.
  public static final String PROCESS_FUNCTIONS = DrbdTools.OUR_HANDLERS + "/postgres-processes.sh";

  /// All three files.
  public static final List<String> OWN_PROGRAMS = List.of(STARTER, LOOKER, PROCESS_FUNCTIONS);

  private ResourceNames() {}
}
