package futago.platform;

import java.util.List;

/// The names of the Pacemaker resources, as on the slides.
public final class ResourceNames {
  /// The DRBD resource primitive.
  public static final String DRBD = "drbd";

  /// The promotable clone of the DRBD primitive.
  public static final String DRBD_CLONE = "ms_drbd";

  /// The id prefix of the constraint with which DRBD's handler prevents stale data from being
  /// promoted. The DRBD resource name and the clone name follow it.
  public static final String FENCE = "drbd-fence-by-handler";

  /// The constraint that keeps the database down during `futago stop`, and the transient node
  /// attribute without which it has no effect.
  public static final String PLANNED_STOP = "futago-stop";

  /// The file system on the DRBD device.
  public static final String FILE_SYSTEM = "filesystem";

  /// The virtual IP.
  public static final String ADDRESS = "ipaddr";

  /// The PostgreSQL server.
  public static final String POSTGRESQL = "pgsql";

  /// The group of the file system, the virtual IP and PostgreSQL.
  public static final String GROUP = "group_pgsql";

  /// The members of the group, in start order.
  public static final List<String> MEMBERS = List.of(FILE_SYSTEM, ADDRESS, POSTGRESQL);

  /// All of Futago's resources in the CIB, except the fence devices.
  public static final List<String> ALL =
      List.of(DRBD, DRBD_CLONE, FILE_SYSTEM, ADDRESS, POSTGRESQL, GROUP);

  /// Returns the name of the fence device that fences a node.
  public static String fenceDevice(String node) {
    return "fence_" + node;
  }

  private ResourceNames() {}
}
