package futago.stage;

import futago.platform.Platform;

/// The paths of the files that Futago keeps on a node.
public final class NodePaths {
  /// Futago's state directory on a node.
  public static final String STATE = "/var/lib/futago";

  /// A shell glob that matches the Pacemaker configuration file for any cluster shell.
  public static final String ANY_RESOURCES = "/etc/futago/pgsql.*";

  /// The timeout with which Futago has set up SBD.
  public static final String WATCHDOG_TIMEOUT = STATE + "/watchdog-timeout";

  private NodePaths() {}

  /// Returns the path of the Pacemaker configuration file for the platform's cluster shell.
  public static String resources(Platform platform) {
    return "/etc/futago/pgsql." + platform.shell().language();
  }

  /// Returns the path of the copy of that file as it was last loaded.
  public static String loadedResources(Platform platform) {
    return STATE + "/pgsql." + platform.shell().language() + ".loaded";
  }
}
