package futago.cluster.model;

/// The first step of a remedy, if a button can take it. None of them loses data.
public enum NextStep {
  /// The user waits, or acts outside Futago.
  NONE,
  /// Only the machines of a practice cluster have such a button.
  POWER_ON,
  /// Shows both sides of a split brain.
  COMPARE,
  MAKE_ROOM,
  BRING_ONLINE,
  END_MAINTENANCE,
  RECONNECT,
  CLEAN_UP,
  /// Runs the build again, which repairs whatever is missing.
  APPLY,
  PROTECT,
  SET_UP_BACKUPS
}
