package futago.operation.update;

import futago.text.Message;
import java.util.Optional;

/// A package that an update would install.
///
/// @param installed the current version; empty for a new dependency, such as a new kernel
/// @param available the version that would be installed
/// @param security whether the package repository marks it as a security update
public record PackageUpdate(
    String name, Optional<String> installed, String available, boolean security) {

  /// Returns the line that lists the package.
  public Message describe() {
    return Message.of(
        security ? "updates.package.security" : "updates.package.other",
        name,
        installed.orElse("-"),
        available);
  }

  /// Whether the update belongs to another release of Debian or Ubuntu. Only a new release changes
  /// the major version of `base-files`.
  boolean startsReleaseUpgrade() {
    return name.equals("base-files")
        && installed.filter(old -> !major(old).equals(major(available))).isPresent();
  }

  /// Returns the available version without the epoch and the package revision.
  String upstreamVersion() {
    return available.replaceFirst("^\\d+:", "").replaceFirst("-[^-]*$", "");
  }

  private static String major(String version) {
    return version.replaceFirst("\\D.*", "");
  }
}
