package futago.platform.program;

/// Paths and names of `futago-health`, the service that tests the database as a client
/// (`installer-resources/health`).
public final class HealthProgram {
  public static final String SERVICE = "futago-health";
  public static final String DIRECTORY = "/usr/local/lib/" + SERVICE;
  public static final String UNIT = "/etc/systemd/system/" + SERVICE + ".service";

  /// Holds the current result, the warnings and the history.
  public static final String RUN_DIRECTORY = "/run/" + SERVICE;

  /// Holds the copy of the history that survives a reboot.
  public static final String STATE_DIRECTORY = "/var/lib/" + SERVICE;

  /// The database role that the service creates and logs in as.
  public static final String ROLE = "futago_monitor";

  private HealthProgram() {}
}
