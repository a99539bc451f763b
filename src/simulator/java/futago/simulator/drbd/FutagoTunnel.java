package futago.simulator.drbd;

import futago.simulator.machine.Call;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Network;
import futago.simulator.machine.PacketFilter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Stands in for `futago-tunnel`. A simulated tunnel is up for as long as its settings exist.
///
/// @param peer the peer's address inside the tunnel
/// @param endpoint the peer's address outside of it
record FutagoTunnel(String peer, String endpoint, int port) {
  static final String PATH = "/usr/local/sbin/futago-tunnel";

  private static final Pattern SETTINGS =
      Pattern.compile(" PEER=(\\S+) ENDPOINT='?\\[?([^]\\s]+)]?:(\\d+)");

  static Optional<FutagoTunnel> of(Machine machine) {
    return machine
        .files()
        .text("/usr/local/lib/futago-tunnel/settings.sh")
        .map(SETTINGS::matcher)
        .filter(Matcher::find)
        .map(it -> new FutagoTunnel(it.group(1), it.group(2), Integer.parseInt(it.group(3))));
  }

  /// Returns the address to which a machine's packets for this address go on the network.
  static String carrier(Machine sender, String address) {
    return of(sender)
        .filter(tunnel -> tunnel.peer.equals(address))
        .map(FutagoTunnel::endpoint)
        .orElse(address);
  }

  static int run(Call call, Network network) {
    switch (call.arguments().getFirst()) {
      case "check" -> {
        if (!peerAnswers(call.machine(), network)) {
          call.out().println("The peer does not answer through the tunnel.");
          return 1;
        }
      }
      case "down" -> {}
      default -> {
        return Machine.notModelled(call);
      }
    }
    return 0;
  }

  private static boolean peerAnswers(Machine machine, Network network) {
    return of(machine)
        .flatMap(tunnel -> network.whoHas(tunnel.endpoint, machine))
        .filter(other -> of(other).filter(far -> far.isLetIn(other)).isPresent())
        .isPresent();
  }

  private boolean isLetIn(Machine machine) {
    return machine.part(PacketFilter.class).lets("udp", port, endpoint);
  }
}
