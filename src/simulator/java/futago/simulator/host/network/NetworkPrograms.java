package futago.simulator.host.network;

import futago.simulator.host.FilePack;
import futago.simulator.host.Release;
import futago.simulator.host.Request;
import futago.simulator.host.service.Boot;
import futago.simulator.machine.Addresses;
import futago.simulator.machine.Listeners;
import futago.simulator.machine.Machine;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Sets up the networking of a host.
public final class NetworkPrograms {
  private static final String MORE = "/etc/network/interfaces.d/more";

  /// The address configuration files of CentOS, Debian and Rocky. A host has only those of its own
  /// distribution.
  private static final List<String> CONFIGURATION =
      List.of(
          "/etc/sysconfig/network-scripts/ifcfg-eth0",
          "/etc/network/interfaces",
          MORE,
          "/etc/NetworkManager/system-connections/eth0.nmconnection");

  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:iface (\\S+) inet static\\s+address"
              + " |address1=|IPADDR=)([\\da-f.:]+)(?:/|\\s+PREFIX=)(\\d+)");

  private NetworkPrograms() {}

  /// Sets up the host name, addresses and packet filter, and installs the network programs.
  public static void install(Machine machine, Release release) {
    machine.give(Addresses.class, new Addresses());
    var ports = new Ports(new CopyOnWriteArrayList<>());
    machine.give(Listeners.class, ports);
    ports.open("tcp", 22, "sshd");
    setUp(machine);
    Boot.before(machine, () -> setUp(machine));
    Request.install(machine, "ip", "46o", Ip::run);
    Request.install(machine, "ping", "c:W:w:qni:M:s:", Names::ping);
    Request.install(machine, "getent", "", Names::getent);
    Request.install(machine, "ss", "ltn", ports::list);
    FilePack.put(machine, "s /sys/class/net/eth0/mtu 0644 root:root 1500");
    machine.lacks("ufw", "nft", "firewall-cmd");
    if (release.isCentos()) {
      Iptables.install(machine);
    } else {
      Nft.install(machine);
    }
    if (release == Release.ROCKY_9) {
      Firewalld.install(machine);
    }
    if (release == Release.UBUNTU_24) {
      // A no-op, because the reloaded files are equivalent to the previous ones.
      Request.install(
          machine, "networkctl", "", it -> it.word().equals("reload") ? 0 : it.refuse());
    }
  }

  /// Adds a network interface to a Debian host, immediately and persistently.
  public static void plugIn(Machine machine, Addresses.Address address) {
    machine
        .files()
        .install(
            MORE,
            text(machine, MORE)
                + "iface %s inet static\n\taddress %s/%d\n"
                    .formatted(address.device(), address.address(), address.prefix()));
    FilePack.put(machine, "s /sys/class/net/" + address.device() + "/mtu 0644 root:root 1500");
    machine.part(Addresses.class).add(address);
  }

  /// Sets the host name and addresses from the configuration files.
  private static void setUp(Machine machine) {
    Addresses addresses = machine.part(Addresses.class);
    addresses.all().forEach(each -> addresses.remove(each.address()));
    String configured =
        CONFIGURATION.stream().map(path -> text(machine, path)).collect(Collectors.joining("\n"));
    ADDRESS
        .matcher(configured)
        .results()
        .map(found ->
            new Addresses.Address(
                found.group(1) == null ? "eth0" : found.group(1),
                found.group(2),
                Integer.parseInt(found.group(3))))
        .forEach(addresses::add);
    Stream.of("/etc/hostname", "/etc/sysconfig/network")
        .map(path -> Pattern.compile("(?m)^(?:HOSTNAME=)?([^\\s=]+)$").matcher(text(machine, path)))
        .filter(Matcher::find)
        .forEach(name -> machine.hostName(name.group(1)));
  }

  private static String text(Machine machine, String path) {
    return machine.files().text(path).orElse("");
  }

  /// The listening ports, each in the form `tcp 22`.
  private record Ports(List<String> open) implements Listeners {
    @Override
    public void open(String protocol, int number, String process) {
      open.add(protocol + " " + number);
    }

    @Override
    public void close(String protocol, int number) {
      open.remove(protocol + " " + number);
    }

    @Override
    public boolean listens(String protocol, int number) {
      return open.contains(protocol + " " + number);
    }

    /// `ss -ltn`.
    int list(Request request) {
      request.say("State  Recv-Q Send-Q Local Address:Port Peer Address:PortProcess");
      open.stream()
          .filter(port -> port.startsWith("tcp "))
          .map(port -> port.substring(4))
          .forEach(port -> request.say("LISTEN 0  128  0.0.0.0:%-4s  0.0.0.0:*", port));
      return 0;
    }
  }
}
