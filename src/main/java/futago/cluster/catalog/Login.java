package futago.cluster.catalog;

import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.List;

/// A role of the cluster.
///
/// @param isGroup whether it only passes privileges on to other roles
/// @param isReadOnly whether it is read-only in some database
/// @param databases the databases that it can connect to
public record Login(
    String name,
    boolean isEnabled,
    boolean isSuperuser,
    boolean hasPassword,
    boolean hasMd5Password,
    boolean isExpired,
    boolean isGroup,
    boolean isReadOnly,
    int sessions,
    List<String> databases) {
  public Login {
    databases = List.copyOf(databases);
  }

  /// Whether Futago or PostgreSQL depends on a role of this name.
  public static boolean isReserved(String name, ClusterSpec spec) {
    return name.equals("postgres")
        || name.startsWith("futago_")
        || (name.equals("prometheus") && !spec.alerts().prometheus().isEmpty());
  }

  /// Whether an interrupted run has created it, but not given it a password.
  public boolean awaitsPassword() {
    return !isEnabled && !hasPassword && !isGroup && !isSuperuser;
  }

  public Message state() {
    if (!isEnabled) {
      return Message.of("databases.login.disabled");
    }
    if (isExpired) {
      return Message.of("databases.login.expired");
    }
    return Message.of(hasPassword ? "databases.login.enabled" : "databases.login.no-password");
  }
}
