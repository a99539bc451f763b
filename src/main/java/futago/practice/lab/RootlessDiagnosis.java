package futago.practice.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Diagnoses why the host does not let an unprivileged user create a private network, which is
/// normally allowed.
final class RootlessDiagnosis {
  /// Maps each sysctl setting that blocks user namespaces to the value that allows them.
  private static final Map<String, String> SETTINGS =
      new TreeMap<>(
          Map.of(
              "kernel.apparmor_restrict_unprivileged_userns=1", "0",
              "kernel.unprivileged_userns_clone=0", "1",
              "user.max_user_namespaces=0", "10000"));

  private RootlessDiagnosis() {}

  /// Returns the command that fixes the problem, if the cause is known.
  ///
  /// @param root the root directory of the host, `/`
  static Optional<String> remedy(Path root, String user) {
    Path tun = root.resolve("dev/net/tun");
    if (!Files.exists(tun)) {
      return Optional.of("sudo modprobe tun");
    }
    if (!Files.isWritable(tun)) {
      return Optional.of("sudo chmod 666 /dev/net/tun");
    }
    if (read(root.resolve("etc/subuid")).lines().noneMatch(line -> line.startsWith(user + ":"))) {
      String ids = "100000-165535";
      return Optional.of(
          "sudo usermod --add-subuids %s --add-subgids %s %s".formatted(ids, ids, user));
    }
    for (var setting : SETTINGS.entrySet()) {
      String name = setting.getKey().replaceFirst("=.*", "");
      Path file = root.resolve("proc/sys").resolve(name.replace('.', '/'));
      if (setting.getKey().equals(name + "=" + read(file).strip())) {
        return Optional.of("sudo sysctl " + name + "=" + setting.getValue());
      }
    }
    return Optional.empty();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return "";
    }
  }
}
