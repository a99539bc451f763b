package futago.simulator.host.software;

import futago.simulator.host.FilePack;
import futago.simulator.host.Request;
import futago.simulator.machine.Descriptors;
import futago.simulator.machine.MachineServices;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Runs a package installation with the output of the real package manager. A template on the class
/// path defines the messages and the order of actions; the one for `apt-get` documents the format.
///
/// @param software the available and installed packages
/// @param request the program's invocation
/// @param asked the requested packages
/// @param all the requested packages and their dependencies
/// @param removed the conflicting packages to remove
record Installation(
    Software software,
    Request request,
    List<SoftwarePackage> asked,
    List<SoftwarePackage> all,
    List<SoftwarePackage> removed) {
  private static final Pattern FIELD = Pattern.compile("\\{(\\w+)(%[^}]+)?}");

  /// Configures the packages that are only unpacked.
  static int finish(Software software, Request request) throws InterruptedException {
    List<SoftwarePackage> all = software.unconfigured();
    return new Installation(software, request, all, all, List.of()).run("dpkg");
  }

  /// Installs packages with their dependencies.
  ///
  /// @param program the package manager whose output to print
  /// @param names package names or package files
  /// @param from selects the packages that the enabled repositories offer
  /// @return 0, or 1 if a package is unavailable
  static int install(
      Software software,
      Request request,
      String program,
      List<String> names,
      Predicate<SoftwarePackage> from)
      throws InterruptedException {
    boolean apt = program.equals("apt-get");
    List<SoftwarePackage> wanted = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (String name : names) {
      Optional<SoftwarePackage> unit = software.find(name).or(() -> software.available(name, from));
      if (unit.isEmpty()) {
        missing.add(name);
      } else if (software.isInstalled(unit.get().name())) {
        request.say(
            apt
                ? "%s is already the newest version (%s)."
                : "Package %s-%s already installed and latest version",
            unit.get().name(),
            unit.get().plainVersion());
      } else {
        wanted.add(unit.get());
      }
    }
    List<SoftwarePackage> all = software.withNeeds(wanted, from, missing);
    if (!missing.isEmpty()) {
      String words = apt ? "E: Unable to locate package %s" : "Error: No package %s available.";
      missing.forEach(each -> request.complain(1, words, each));
      return 1;
    }
    if (all.isEmpty()) {
      return request.say(apt ? "0 upgraded, 0 newly installed." : "Nothing to do");
    }
    if (request.has('s') && !apt) {
      return request.complain(1, "Operation aborted.");
    }
    if (request.has('s')) {
      all.forEach(unit ->
          request.say(
              "Inst %s (%s %s [%s])",
              unit.name(), unit.version(), unit.source(), unit.architecture()));
      return request.say(
          "0 upgraded, %d newly installed, 0 to remove and 0 not upgraded.", all.size());
    }
    // chrony conflicts with systemd-timesyncd.
    List<SoftwarePackage> removed =
        all.stream().anyMatch(unit -> unit.name().equals("chrony"))
            ? software.find("systemd-timesyncd").stream().toList()
            : List.of();
    return new Installation(software, request, wanted, all, removed).run(program);
  }

  private int run(String program) throws InterruptedException {
    String text = FilePack.read("/simulator/install/" + program + ".txt");
    for (String part : text.substring(text.indexOf("\n== ") + 4).split("\n== ", -1)) {
      List<String> lines = part.lines().toList();
      String group = lines.getFirst().replace("if ", "");
      List<SoftwarePackage> units = group(group);
      if (!group.equals(lines.getFirst()) && !units.isEmpty()) {
        units = units.subList(0, 1);
      }
      for (SoftwarePackage unit : units) {
        for (String line : lines.subList(1, lines.size())) {
          tell(line, unit, units.indexOf(unit) + 1);
        }
      }
    }
    return 0;
  }

  private List<SoftwarePackage> group(String name) {
    return switch (name) {
      case "once" -> all.subList(0, 1);
      case "all" -> all;
      case "asked" -> asked;
      case "more" -> all.stream().filter(unit -> !asked.contains(unit)).toList();
      case "removed" -> removed;
      default -> throw new IllegalArgumentException(name);
    };
  }

  private void tell(String line, SoftwarePackage unit, int number) throws InterruptedException {
    if (line.startsWith("!")) {
      act(line.substring(1), unit);
      return;
    }
    String text =
        FIELD
            .matcher(line)
            .replaceAll(field ->
                Matcher.quoteReplacement(
                    Optional.ofNullable(field.group(2))
                        .orElse("%s")
                        .formatted(value(field.group(1), unit, number))));
    if (text.startsWith(">")) {
      Descriptors open = request.call().launch().descriptors();
      if (request.options().values('o').contains("APT::Status-Fd=3") && open.get(3).isPresent()) {
        open.output(3).println(text.substring(1));
      }
    } else {
      request.say(text);
    }
  }

  private void act(String deed, SoftwarePackage unit) throws InterruptedException {
    switch (deed) {
      case "fetch" -> request.pause(30 + unit.kilobytes() / 8);
      case "remove" -> software.remove(unit.name(), request.call());
      case "unpack" -> {
        request.pause(80 + unit.installedKilobytes() / 40);
        software.unpack(unit);
      }
      case "configure" -> {
        request.pause(150);
        List<String> services = software.configure(unit);
        if (software.startsServices()) {
          start(services);
        }
      }
      default -> throw new IllegalArgumentException(deed);
    }
  }

  /// Starts the enabled services of a package, as Debian does on installation.
  private void start(List<String> services) throws InterruptedException {
    for (String name : services) {
      if (request.part(MachineServices.class).startedAtBoot().contains(name)) {
        request.complain(
            0,
            "Created symlink /etc/systemd/system/multi-user.target.wants/%1$s.service ->"
                + " /lib/systemd/system/%1$s.service.",
            name);
        // A failed start does not fail the installation.
        request.call().exec("root", List.of("systemctl", "start", name));
        request.call().process().checkAlive();
      }
    }
  }

  private Object value(String field, SoftwarePackage unit, int number) {
    return switch (field) {
      case "name" -> unit.name();
      case "arch" -> unit.architecture();
      case "version" -> unit.version();
      case "plain" -> unit.plainVersion();
      case "full" -> unit.full();
      case "shown" -> unit.shown();
      case "source" -> unit.source().equals("-") ? "@commandline" : unit.source();
      case "from" -> Repository.of(unit, request.files());
      case "size" -> unit.kilobytes();
      case "number" -> number;
      case "count" -> all.size();
      case "removals" -> removed.size();
      case "download" -> sum(SoftwarePackage::kilobytes);
      case "installed" -> sum(SoftwarePackage::installedKilobytes);
      case "fetched" -> 100 * (number - 1) / all.size();
      case "unpacked" -> 50 * (number - 1) / all.size();
      case "configured" -> 50 + 50 * number / all.size();
      default ->
          group(field).stream()
              .map(SoftwarePackage::name)
              .sorted()
              .collect(Collectors.joining(" "));
    };
  }

  private int sum(ToIntFunction<SoftwarePackage> size) {
    return all.stream().mapToInt(size).sum();
  }
}
