package futago.practice.lab;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The Debian releases that a lab can run.
public enum Suite {
  /// Debian 12.
  BOOKWORM("15", "fence-agents"),
  /// Debian 13.
  TRIXIE("17", "fence-agents-ipmilan");

  private final String postgresqlVersion;
  private final String fenceAgents;

  Suite(String postgresqlVersion, String fenceAgents) {
    this.postgresqlVersion = postgresqlVersion;
    this.fenceAgents = fenceAgents;
  }

  /// Returns the release's code name, as spelled in the package repository.
  public String codename() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns the major version of PostgreSQL in this release.
  public String postgresqlVersion() {
    return postgresqlVersion;
  }

  /// Returns the package with the agent for the lab's fence devices.
  String fenceAgents() {
    return fenceAgents;
  }

  /// Returns the release with this code name, if a lab can run it.
  public static Optional<Suite> of(String codename) {
    return Arrays.stream(values()).filter(suite -> suite.codename().equals(codename)).findFirst();
  }
}
