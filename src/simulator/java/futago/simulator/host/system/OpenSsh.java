package futago.simulator.host.system;

import futago.simulator.host.Request;
import futago.simulator.machine.Machine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/// Simulates the OpenSSH programs that handle keys. A simulated private key has its public key as
/// its last line.
final class OpenSsh {
  private static final String HOST_KEY = "/etc/ssh/ssh_host_ed25519_key";
  private static final String TYPE = "ssh-ed25519 ";

  private OpenSsh() {}

  static void install(Machine machine) {
    machine.files().install(HOST_KEY, newKey());
    Request.install(machine, "ssh-keygen", "qyt:N:C:P:f:", OpenSsh::keygen);
    Request.install(
        machine,
        "sshd",
        "TC:",
        request -> request.has('T') ? request.say("hostkey " + HOST_KEY) : request.refuse());
    // Only futago-record logs in to another host, and the simulator has a model of that.
    machine.install("ssh", Machine::notModelled);
  }

  private static String newKey() {
    return "the simulated key\n" + TYPE + UUID.randomUUID().toString().replace("-", "") + "\n";
  }

  private static int keygen(Request request) throws IOException {
    String file = request.call().path(request.value('f', ""));
    if (!request.has('y')) {
      request.write(file, newKey().getBytes(StandardCharsets.UTF_8));
      return 0;
    }
    Optional<String> key =
        request.files().text(file).orElse("").lines().filter(it -> it.startsWith(TYPE)).findFirst();
    return key.isPresent()
        ? request.say("%s", key.get())
        : request.complain(255, "Load key \"%s\": invalid format", file);
  }
}
