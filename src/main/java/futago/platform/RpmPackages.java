package futago.platform;

import futago.command.Probe;
import java.util.List;

/// The common part of yum(8) and dnf(8): rpm(8) queries and the command line syntax.
interface RpmPackages extends PackageManager {
  @Override
  default boolean startsServices() {
    return false;
  }

  @Override
  default Probe installed(List<String> packages) {
    // rpm prints a line for each missing package, and exits with the number of missing packages.
    return Probe.text(
        "packages:" + String.join("+", packages),
        STATES,
        """
        seen=$(rpm -q --qf '%%{NAME} installed\\n' %s)
        [ $? -le %d ] && [ -n "$seen" ] || exit 2
        echo "$seen"
        """
            .formatted(String.join(" ", packages), packages.size()));
  }

  @Override
  default Probe versions(List<String> packages) {
    return Probe.unchecked(
        "package-versions",
        "rpm -q --qf '%{NAME} %{VERSION}-%{RELEASE}\\n' "
            + String.join(" ", packages)
            + " | grep -v ' is not installed'");
  }
}
