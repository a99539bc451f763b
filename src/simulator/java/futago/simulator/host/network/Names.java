package futago.simulator.host.network;

import futago.simulator.host.Request;
import futago.simulator.machine.Addresses;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Network;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Name resolution, and the programs `getent` and `ping`. Only `/etc/hosts` is used, because there
/// is no DNS server.
public final class Names {
  private static final String ADDRESS = "\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-f]*:[0-9a-f:]*";

  /// The combined size of the IP and ICMP headers, in bytes.
  private static final int HEADERS = 28;

  private static final int HEADERS_OF_SIX = 48;

  private Names() {}

  /// Resolves a host name or literal address on a machine.
  public static Optional<String> resolve(Machine machine, String name) {
    return name.matches(ADDRESS)
        ? Optional.of(name)
        : machine
            .files()
            .text("/etc/hosts")
            .orElse("")
            .lines()
            .map(line -> Arrays.asList(line.replaceFirst("#.*", "").strip().split("\\s+")))
            .filter(words -> words.getFirst().matches(ADDRESS) && words.contains(name))
            .map(List::getFirst)
            .findFirst();
  }

  /// `getent ahostsv4 NAME`, `getent ahostsv6 NAME`.
  static int getent(Request request) {
    String name = request.word(1);
    if (!request.word(0).matches("ahostsv[46]")) {
      return request.refuse();
    }
    Optional<String> address =
        resolve(request.machine(), name)
            .filter(each -> each.contains(":") == request.word(0).endsWith("6"));
    address.ifPresent(each -> request.say("%-15s %s", each, name));
    return address.isPresent() ? 0 : 2;
  }

  /// `ping -c 1`. With `-M do`, a packet that exceeds the path MTU is dropped.
  static int ping(Request request) throws InterruptedException {
    String name = request.word();
    Optional<String> address = resolve(request.machine(), name);
    if (!request.value('c', "").equals("1") || !request.value('M', "do").equals("do")) {
      return request.refuse();
    }
    if (address.isEmpty()) {
      return request.complain(2, "ping: %s: Name or service not known", name);
    }
    int size =
        (address.get().contains(":") ? HEADERS_OF_SIX : HEADERS)
            + request.options().number('s', 56);
    Network network = request.part(Network.class);
    boolean answered =
        network.whoHas(address.get(), request.machine()).isPresent()
            && (!request.has('M') || network.carries(size));
    if (!answered) {
      request.pause(1000);
    }
    request.say("1 packets transmitted, %d received", answered ? 1 : 0);
    return answered ? 0 : 1;
  }

  /// `ip route get ADDRESS`. There is no gateway, so only directly connected networks are
  /// reachable.
  static int route(Request request, String to) {
    Addresses addresses = request.part(Addresses.class);
    return addresses
        .nearTo(to)
        .map(near ->
            request.say(
                (addresses.has(to) ? "local %1$s dev lo src %1$s" : "%s dev %s src %s")
                    + " uid 0\n    cache",
                to,
                near.device(),
                near.address()))
        .orElseGet(() -> request.complain(2, "RTNETLINK answers: Network is unreachable"));
  }
}
