package futago.practice.lab;

import futago.local.OperatingSystem;
import futago.text.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks that the host has everything that a lab needs.
public final class Prerequisites {
  /// Maps each required program or file to the Debian package that provides it.
  static final Map<String, String> PACKAGES =
      new TreeMap<>(
          Map.of(
              "qemu-system-x86_64", "qemu-system-x86",
              "qemu-img", "qemu-utils",
              "mmdebstrap", "mmdebstrap",
              "mke2fs", "e2fsprogs",
              "ip", "iproute2",
              "ssh", "openssh-client",
              "ssh-keygen", "openssh-client",
              "flock", "util-linux",
              "/usr/share/keyrings/debian-archive-keyring.gpg", "debian-archive-keyring"));

  /// The additional requirements of a rootless lab.
  private static final Map<String, String> USER_PACKAGES =
      Map.of("newuidmap", "uidmap", "slirp4netns", "slirp4netns");

  private Prerequisites() {}

  /// Checks the prerequisites of a lab that is run as root.
  ///
  /// @throws LabException if not run as root, or if programs are missing; the message lists them
  ///   with the command that installs them
  static void check() throws LabException {
    requireRoot();
    check(PACKAGES, "apt-get install ");
  }

  /// Checks the prerequisites of a rootless lab, before its user namespace exists.
  static void checkUser() throws LabException {
    var packages = new TreeMap<>(PACKAGES);
    packages.putAll(USER_PACKAGES);
    check(packages, "sudo apt-get install ");
  }

  private static void check(Map<String, String> packages, String installer) throws LabException {
    if (!isSupportedProcessor()) {
      throw new LabException(
          Message.of("lab.wrongProcessor", System.getProperty("os.arch")),
          Message.of("lab.wrongProcessor.cure"));
    }
    requireAll(packages, installer, Prerequisites::exists);
  }

  public static boolean isSupportedProcessor() {
    return System.getProperty("os.arch").equals("amd64");
  }

  /// Whether the program that simulates the nodes' fence devices is installed.
  public static boolean hasFenceDevices() {
    return exists("ipmi_sim");
  }

  /// Returns the Debian command that installs what the current user's lab requires, together with
  /// the optional fence devices; empty if nothing required is missing.
  public static Optional<String> installCommand() {
    return installCommand(RootlessLab.isNeeded(), Prerequisites::exists);
  }

  static Optional<String> installCommand(boolean rootless, Predicate<String> exists) {
    var missing = new TreeMap<>(PACKAGES);
    if (rootless) {
      missing.putAll(USER_PACKAGES);
    }
    missing.keySet().removeIf(exists);
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    var packages = new TreeSet<>(missing.values());
    if (!exists.test("ipmi_sim")) {
      packages.add("openipmi");
    }
    return Optional.of("sudo apt-get install " + String.join(" ", packages));
  }

  /// Checks that this process runs as root on Linux.
  ///
  /// @throws LabException if it does not
  static void requireRoot() throws LabException {
    if (OperatingSystem.CURRENT != OperatingSystem.LINUX) {
      throw new LabException(Message.of("lab.notLinux"), Message.of("lab.notLinux.cure"));
    }
    if (RootlessLab.isNeeded()) {
      throw new LabException(Message.of("lab.notRoot"), Message.of("lab.notRoot.cure"));
    }
  }

  static void requireAll(Map<String, String> packages, String installer, Predicate<String> exists)
      throws LabException {
    List<String> missing = new ArrayList<>(packages.keySet());
    missing.removeIf(exists);
    if (!missing.isEmpty()) {
      var wanted =
          missing.stream().map(packages::get).collect(Collectors.toCollection(TreeSet::new));
      throw new LabException(
          Message.of("lab.toolsMissing", String.join(", ", missing)),
          Message.of("lab.toolsMissing.cure", installer + String.join(" ", wanted)));
    }
  }

  /// Returns the search path, including the `sbin` directories that an unprivileged user's `PATH`
  /// omits.
  static String path() {
    return System.getenv().getOrDefault("PATH", "") + ":/usr/sbin:/sbin";
  }

  private static boolean exists(String program) {
    if (program.startsWith("/")) {
      return Files.exists(Path.of(program));
    }
    return Stream.of(path().split(":"))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
  }
}
