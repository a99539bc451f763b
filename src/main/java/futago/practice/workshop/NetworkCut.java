package futago.practice.workshop;

/// Which networks between the two nodes are cut.
public enum NetworkCut {
  NONE,
  /// Only the dedicated replication network.
  REPLICATION,
  ALL
}
