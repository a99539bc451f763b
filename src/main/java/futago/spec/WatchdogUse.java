package futago.spec;

/// Whether a watchdog (SBD) stands in for a fence device that has died with its node.
public enum WatchdogUse {
  ON,
  OFF,
  /// The platform's Pacemaker cannot use one safely.
  UNSUPPORTED,
  /// `cluster.json` does not say, so it depends on the hosts.
  UNKNOWN;

  /// Returns what the spec alone tells.
  public static WatchdogUse of(ClusterSpec spec) {
    return spec.hasWitnessAndFenceDevices()
        ? spec.failover().watchdog().map(wanted -> wanted ? ON : OFF).orElse(UNKNOWN)
        : OFF;
  }
}
