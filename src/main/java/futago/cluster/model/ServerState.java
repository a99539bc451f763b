package futago.cluster.model;

import java.util.Locale;
import java.util.stream.Stream;

/// What the resource agent has observed on the active node; `agent/observe.sh` defines the states.
public enum ServerState {
  SERVING,
  /// New clients from other hosts are connecting, but the standby's check is not.
  SERVING_OTHERS,
  BUSY_LOCK,
  BUSY_RECOVERY,
  BUSY_LOAD,
  REFUSED_LOGIN,
  REFUSED_SHUTDOWN,
  REFUSED_SHARED_MEMORY,
  HUNG,
  DEAD,
  UNKNOWN;

  /// Reads a state as `futago-health` writes it, such as `busy-lock`.
  public static ServerState parse(String word) {
    return Stream.of(values())
        .filter(state -> state.name().replace('_', '-').toLowerCase(Locale.ROOT).equals(word))
        .findFirst()
        .orElse(UNKNOWN);
  }

  /// Settles a disagreement between the nodes' client checks, if this state explains it.
  public ClientAccess settle(ClientAccess access) {
    if (access != ClientAccess.PARTIAL) {
      return access;
    }
    return switch (this) {
      case SERVING, REFUSED_LOGIN, UNKNOWN -> access;
      case SERVING_OTHERS -> ClientAccess.WRITABLE;
      case BUSY_LOCK,
          BUSY_RECOVERY,
          BUSY_LOAD,
          REFUSED_SHUTDOWN,
          REFUSED_SHARED_MEMORY,
          HUNG,
          DEAD ->
          ClientAccess.DOWN;
    };
  }
}
