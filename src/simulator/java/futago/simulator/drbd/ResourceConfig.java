package futago.simulator.drbd;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// One resource as its file describes it (drbd.conf(5)).
///
/// @param name the resource
/// @param sections its options, such as `resync-rate` in `disk`
/// @param hosts its two `on` sections
record ResourceConfig(
    String name, Map<ResourceSection, Map<String, String>> sections, List<Host> hosts) {
  /// An `on` section.
  ///
  /// @param minor the minor number of the DRBD device
  /// @param disk the backing device
  /// @param address the listen address
  /// @param node the DRBD 9 node ID
  record Host(String name, int minor, String disk, String address, int port, int node) {
    String device() {
      return "/dev/drbd" + minor;
    }

    String socket() {
      return (address.contains(":") ? "[" + address + "]:" : address + ":") + port;
    }
  }

  /// Parses the resources in a file, rejecting what the real tools reject.
  ///
  /// @param file the path, for error messages
  /// @param flavour the version of the tools
  static List<ResourceConfig> parse(String file, String text, DrbdFlavour flavour)
      throws DrbdRefusal {
    var resources = new ArrayList<ResourceConfig>();
    for (Statement each : Statement.parse(file, text)) {
      switch (each.key()) {
        case "resource" -> resources.add(of(each, flavour));
        case "global", "common" -> {}
        default ->
            throw each.unexpected("'global | common | resource | skip | include'", each.key());
      }
    }
    return resources;
  }

  private static ResourceConfig of(Statement resource, DrbdFlavour flavour) throws DrbdRefusal {
    var sections = new EnumMap<ResourceSection, Map<String, String>>(ResourceSection.class);
    var common = new HashMap<String, String>();
    var hosts = new ArrayList<Host>();
    for (Statement each : resource.inside()) {
      Optional<ResourceSection> section = ResourceSection.of(each);
      if (section.isPresent()) {
        if (sections.put(section.get(), section.get().options(each, flavour)) != null) {
          throw each.mistake(
              "conflicting use of %1$s section '%2$s:%1$s' ..."
                  .formatted(each.key(), resource.value()));
        }
      } else if (each.key().equals("on")) {
        hosts.add(host(each, common, flavour));
      } else if (Set.of("protocol", "meta-disk", "device", "disk").contains(each.key())) {
        common.put(each.key(), each.value());
      } else {
        throw each.unexpected(
            "'protocol | on | disk | net | syncer | startup | handlers | ignore-on |"
                + " stacked-on-top-of'",
            each.key());
      }
    }
    var net = new LinkedHashMap<String, String>();
    Optional.ofNullable(common.get("protocol")).ifPresent(each -> net.put("protocol", each));
    net.putAll(sections.getOrDefault(ResourceSection.NET, Map.of()));
    sections.put(ResourceSection.NET, net);
    return new ResourceConfig(resource.value(), sections, hosts);
  }

  private static Host host(Statement host, Map<String, String> common, DrbdFlavour flavour)
      throws DrbdRefusal {
    String keywords = "disk | device | address | meta-disk | flexible-meta-disk";
    var values = new HashMap<>(common);
    for (Statement each : host.inside()) {
      boolean numbers = flavour.nine() && each.key().equals("node-id");
      if (!numbers && !List.of(keywords.split(" \\| ")).contains(each.key())) {
        throw each.unexpected("'" + keywords + "'", each.key());
      }
      values.put(each.key(), each.value());
    }
    for (String needed : List.of("device", "disk", "address")) {
      if (!values.containsKey(needed)) {
        throw host.mistake(
            "in resource, on %s { ... }: '%s' keyword missing.".formatted(host.value(), needed));
      }
    }
    String device = values.get("device").replaceFirst(".*minor |/dev/drbd", "");
    String address = values.get("address").replaceFirst("^ipv4 |^ipv6 (?=\\[)", "");
    if (!device.matches("\\d{1,6}")) {
      throw host.unexpected("'/dev/drbd<minor>'", device);
    }
    if (!address.matches("(\\d+(\\.\\d+){3}|\\[[0-9a-f:]+]):\\d{1,5}")) {
      throw host.unexpected("'IP-address:port'", address);
    }
    return new Host(
        // The node's own section has "_this_host" before its name.
        host.words().getLast(),
        Integer.parseInt(device),
        values.get("disk"),
        address.replaceFirst(":\\d+$", "").replaceAll("[\\[\\]]", ""),
        Integer.parseInt(address.replaceFirst(".*:", "")),
        Integer.parseInt(values.getOrDefault("node-id", "0")));
  }

  /// The `on` section for a host name.
  Optional<Host> on(String host) {
    return hosts.stream().filter(each -> each.name().equals(host)).findFirst();
  }

  /// The peer's `on` section.
  Host peerOf(Host host) {
    return hosts.stream()
        .filter(each -> !each.name().equals(host.name()))
        .findFirst()
        .orElseThrow();
  }

  /// The options of a section, in the order of the file.
  Map<String, String> options(ResourceSection section) {
    return sections.getOrDefault(section, Map.of());
  }

  /// Parses a rate such as `110M` into KiB per second. The default unit is KiB.
  static long rate(String text) {
    long number = Long.parseLong(text.replaceAll("[KkMmGg]$", ""));
    return switch (text.charAt(text.length() - 1)) {
      case 'M', 'm' -> number * 1024;
      case 'G', 'g' -> number * 1024 * 1024;
      default -> number;
    };
  }
}
