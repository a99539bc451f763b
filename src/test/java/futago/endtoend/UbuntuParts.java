package futago.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Gives the lab's three Debian 13 machines the parts that Ubuntu 26.04 swaps in, if
/// `-Dfutago.lab.ubuntuParts=true` is set. Futago then logs in as an ordinary user, and uses sudo.
final class UbuntuParts {
  static final boolean WANTED = Boolean.getBoolean("futago.lab.ubuntuParts");

  /// Futago refuses a password for Debian 13's sudo-rs, which also consumes the command's input.
  private static final String USER = "nopass";

  private static final List<String> MACHINES = List.of("alice", "bob", "witness");

  private UbuntuParts() {}

  /// Changes the machines of a blank lab, and reboots them.
  static void install(LabCluster cluster) throws Exception {
    cluster.lab().addWitness();
    var machines = new LabMachines(cluster.lab());
    LabMachines.inParallel(MACHINES, machine -> machines.runScript(machine, "ubuntu-parts.sh"));
    cluster.lab().down(true);
    cluster.lab().up();
  }

  /// Writes a copy of a `cluster.json` in which every login uses sudo.
  static Path withSudoLogins(Path file) throws IOException {
    JsonNode spec = JsonMapper.shared().readTree(Files.readString(file));
    for (JsonNode login : spec.findValues("ssh")) {
      ((ObjectNode) login).put("user", USER).put("sudo", true);
    }
    return Files.writeString(
        file.resolveSibling("sudo-" + file.getFileName()), spec.toPrettyString());
  }

  /// Asserts that Futago has logged in that way, and that its packages have left the parts in
  /// place.
  static void assertUsed(LabCluster cluster) throws Exception {
    cluster.runOnBothOrFail(
        """
        set -ex
        journalctl --unit ssh | grep -c 'Accepted publickey for %s '
        sudo --version 2>&1 | grep sudo-rs
        readlink /usr/bin/timeout | grep cargo
        systemctl is-active systemd-networkd
        """
            .formatted(USER));
  }
}
