package futago.simulator.host.network;

import futago.simulator.host.Request;
import futago.simulator.machine.Addresses;
import futago.simulator.machine.Network;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.stream.Stream;

/// Simulates `ip`: shows and deletes addresses, and looks up links, routes and neighbors.
final class Ip {
  private static final List<Addresses.Address> LOOPBACK =
      List.of(new Addresses.Address("lo", "127.0.0.1", 8), new Addresses.Address("lo", "::1", 128));

  private Ip() {}

  static int run(Request request) throws FileSystemException {
    return switch (request.word(0) + " " + request.word(1)) {
      case "addr show", "address show" -> show(request);
      case "link show" -> request.say("2: %s: <UP,LOWER_UP> mtu 1500 state UP", request.word(3));
      // There is no neighbor cache; an address is resolved when it is shown.
      case "neigh flush", "neigh replace" -> 0;
      case "neigh show" -> neighbor(request, request.word(3));
      case "addr del" -> delete(request);
      case "route get" -> Names.route(request, request.word(2));
      default -> request.refuse();
    };
  }

  /// `ip neigh show to ADDRESS dev DEVICE`.
  private static int neighbor(Request request, String address) {
    Network network = request.part(Network.class);
    return network
        .whoHas(address, request.machine())
        .map(owner -> network.machines().indexOf(owner) + 1)
        .map(number -> request.say("%s lladdr 52:54:00:00:00:%02x REACHABLE", address, number))
        .orElseGet(() -> request.say("%s FAILED", address));
  }

  /// `ip addr del 192.168.137.201/24 dev eth0`.
  private static int delete(Request request) {
    return request.part(Addresses.class).remove(request.word(2).replaceFirst("/.*", ""))
        ? 0
        : request.complain(2, "RTNETLINK answers: Cannot assign requested address");
  }

  /// `ip addr show`, or with `dev DEVICE` or `to ADDRESS`.
  private static int show(Request request) throws FileSystemException {
    List<String> devices =
        Stream.concat(Stream.of("lo"), request.files().list("/sys/class/net").stream()).toList();
    String only = selector(request, "dev");
    if (!only.isEmpty() && !devices.contains(only)) {
      return request.complain(1, "Device \"%s\" does not exist.", only);
    }
    for (String device : devices) {
      if (only.isEmpty() || only.equals(device)) {
        show(request, devices.indexOf(device) + 1 + ": " + device, device);
      }
    }
    return 0;
  }

  /// Returns the value of a selector of `ip addr show`, or an empty string.
  private static String selector(Request request, String name) {
    return request.words().size() > 2 && request.word(2).equals(name) ? request.word(3) : "";
  }

  private static void show(Request request, String title, String device) {
    boolean oneLine = request.has('o');
    if (!oneLine) {
      request.say(title + ": <UP,LOWER_UP> mtu 1500 state UP");
    }
    String wanted = selector(request, "to");
    String secondary = "";
    for (Addresses.Address each :
        Stream.concat(LOOPBACK.stream(), request.part(Addresses.class).all().stream())
            .filter(each -> each.device().equals(device))
            .filter(each ->
                wanted.isEmpty()
                    || Addresses.isIn(
                        wanted + (wanted.contains(":") ? "/128" : "/32"), each.address()))
            .filter(each -> !request.has(each.isSix() ? '4' : '6'))
            .toList()) {
      request.say(
          "%s    inet%s %s/%d %s%s%s%s       valid_lft forever preferred_lft forever",
          oneLine ? title : "",
          each.isSix() ? "6" : "",
          each.address(),
          each.prefix(),
          LOOPBACK.contains(each) ? "scope host " : broadcast(each) + "scope global ",
          each.isSix() ? "" : secondary,
          each.isSix() ? "" : device,
          oneLine ? "\\" : "\n");
      secondary = "secondary ";
    }
  }

  private static String broadcast(Addresses.Address address) {
    return address.isSix() ? "" : "brd " + address.broadcast() + " ";
  }
}
