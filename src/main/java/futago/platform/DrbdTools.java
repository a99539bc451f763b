package futago.platform;

import java.util.List;

/// Platform trait: the DRBD series, its packages and its tools.
///
/// @param series the series of the kernel module
/// @param packages the DRBD packages
/// @param module the packages with the kernel module, as shell expressions; empty if the module
///   ships with the kernel
/// @param createOptions options for `drbdadm create-md`
/// @param status the command that shows the role, the disk states and resync progress
/// @param handlers the directory of the fence-peer handlers
/// @param callsUnfence whether the tools support the `unfence-peer` handler, and the resource agent
///   the parameter that calls it (drbd-utils 8.9.5 and later)
public record DrbdTools(
    DrbdSeries series,
    List<String> packages,
    List<String> module,
    List<String> createOptions,
    String status,
    String handlers,
    boolean callsUnfence) {
  /// The directory of the handlers that ship with drbd-utils.
  public static final String STOCK_HANDLERS = "/usr/lib/drbd";

  /// The directory of Futago's wrappers around the drbd-utils handlers, and of its other helper
  /// scripts.
  public static final String FUTAGO_HANDLERS = "/usr/local/lib/futago";

  /// The handler that DRBD calls before {@link #fencePeer} on Corosync clusters.
  public static final String FUTAGO_FENCE_PEER = FUTAGO_HANDLERS + "/fence-peer";

  /// The handler that DRBD calls before {@link #unfencePeer} on Corosync clusters.
  public static final String FUTAGO_UNFENCE_PEER = FUTAGO_HANDLERS + "/unfence-peer";

  /// The file with the node's name in the cluster, which stays the same if the host is renamed.
  public static final String NODE_NAME_FILE = FUTAGO_HANDLERS + "/node-name";

  /// Suppresses create-md's prompt about a disk that is larger than DRBD expects. Earlier checks
  /// have already determined whether the disk holds data.
  static final List<String> CREATE = List.of("--force");

  public DrbdTools {
    packages = List.copyOf(packages);
    module = List.copyOf(module);
    createOptions = List.copyOf(createOptions);
  }

  /// Returns DRBD 9 with the given packages and the stock drbd-utils handlers.
  ///
  /// @param packages the packages with the tools, and with the module unless it is listed
  ///   separately
  /// @param module the packages with the kernel module, as shell expressions
  public static DrbdTools nine(List<String> packages, List<String> module) {
    return new DrbdTools(
        DrbdSeries.NINE, packages, module, CREATE, "drbdadm status", STOCK_HANDLERS, true);
  }

  /// Returns a copy for a node that has the DRBD 9 module from another source.
  public DrbdTools withModuleNine() {
    return new DrbdTools(
        DrbdSeries.NINE, packages, List.of(), CREATE, "drbdadm status", handlers, true);
  }

  /// Returns a copy with the wrappers that work with any version of Pacemaker.
  public DrbdTools withWrappers() {
    return new DrbdTools(
        series, packages, module, createOptions, status, FUTAGO_HANDLERS, callsUnfence);
  }

  /// Returns the handler that prevents Pacemaker from promoting the peer.
  public String fencePeer() {
    return handlers + "/" + series.handler("crm-fence-peer");
  }

  /// Returns the handler that allows Pacemaker to promote the peer again.
  public String unfencePeer() {
    return handlers + "/" + series.handler("crm-unfence-peer");
  }

  /// Returns the wrappers that Futago installs if the stock handlers are too old for the node's
  /// Pacemaker; usually none. Each wrapper calls the drbd-utils handler of the same name.
  public List<String> wrapperScripts() {
    return handlers.equals(FUTAGO_HANDLERS) ? List.of(fencePeer(), unfencePeer()) : List.of();
  }
}
