package futago.simulator.host.software;

import futago.simulator.host.FilePack;
import futago.simulator.host.Release;
import futago.simulator.host.service.ServiceTable;
import futago.simulator.machine.Call;
import futago.simulator.machine.InstalledPackages;
import futago.simulator.machine.Machine;
import futago.simulator.machine.MachineServices;
import futago.simulator.machine.Service;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The package database of a host: the available packages, the installed ones, and what they
/// install.
final class Software implements InstalledPackages {
  private final Machine machine;
  private final Release release;
  private final List<SoftwarePackage> catalogue = new ArrayList<>();
  private final Map<String, SoftwarePackage> installed = new TreeMap<>();

  /// The names of the packages that are unpacked but not yet configured.
  private final Set<String> unconfigured = new TreeSet<>();

  private final Map<String, Consumer<Machine>> contents = new ConcurrentHashMap<>();

  Software(Machine machine, Release release) {
    this.machine = machine;
    this.release = release;
    for (String directory : release.directories()) {
      Set<String> known = Set.copyOf(catalogue.stream().map(SoftwarePackage::name).toList());
      FilePack.read(directory + "/packages.txt")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(SoftwarePackage::parse)
          .filter(unit -> !known.contains(unit.name()))
          .forEach(catalogue::add);
    }
    catalogue.stream()
        .filter(SoftwarePackage::fromTheStart)
        .forEach(unit -> installed.put(unit.name(), unit));
  }

  @Override
  public synchronized void brings(String name, Consumer<Machine> what) {
    contents.merge(name, what, Consumer::andThen);
    if (isInstalled(name)) {
      what.accept(machine);
    }
  }

  @Override
  public synchronized boolean isInstalled(String name) {
    return installed.containsKey(name) && !unconfigured.contains(name);
  }

  synchronized Optional<SoftwarePackage> find(String name) {
    return Optional.ofNullable(installed.get(name));
  }

  synchronized List<SoftwarePackage> installed() {
    return List.copyOf(installed.values());
  }

  synchronized List<SoftwarePackage> unconfigured() {
    return unconfigured.stream().map(installed::get).toList();
  }

  /// Finds a package by name in the selected repositories, preferring the distribution's own, or by
  /// the path of its RPM file.
  Optional<SoftwarePackage> available(String name, Predicate<SoftwarePackage> from) {
    return catalogue.stream()
        .filter(each ->
            name.endsWith("/" + each.full() + ".rpm")
                || (name.equals(each.name()) && from.test(each)))
        .findFirst();
  }

  /// Resolves dependencies, and returns the packages with dependencies first.
  ///
  /// @param missing collects the unavailable dependencies
  List<SoftwarePackage> withNeeds(
      List<SoftwarePackage> wanted, Predicate<SoftwarePackage> from, List<String> missing) {
    var chosen = new LinkedHashSet<SoftwarePackage>();
    wanted.forEach(unit -> choose(unit, from, chosen, missing));
    return List.copyOf(chosen);
  }

  private void choose(
      SoftwarePackage unit,
      Predicate<SoftwarePackage> from,
      SequencedSet<SoftwarePackage> chosen,
      List<String> missing) {
    // Mark the package first, so that circular dependencies terminate.
    if (!chosen.add(unit)) {
      return;
    }
    for (String name : unit.needs()) {
      Optional<SoftwarePackage> needed = available(name, from);
      if (needed.isPresent() && !isInstalled(name)) {
        choose(needed.get(), from, chosen, missing);
      } else if (!isInstalled(name)) {
        missing.add(unit.full() + " needs " + name);
      }
    }
    chosen.addLast(unit);
  }

  /// Whether installing a package starts its services, as on Debian.
  boolean startsServices() {
    return !release.hasRpm();
  }

  /// Marks a package as unpacked.
  synchronized void unpack(SoftwarePackage unit) {
    installed.put(unit.name(), unit);
    unconfigured.add(unit.name());
  }

  /// Configures an unpacked package.
  ///
  /// @return the services that it added
  List<String> configure(SoftwarePackage unit) {
    List<String> before = table().names();
    release.directories().stream()
        .map(directory -> directory + "/packages/" + unit.name())
        .filter(FilePack::exists)
        .findFirst()
        .ifPresent(files -> FilePack.unpack(machine, files, Map.of()));
    contents.getOrDefault(unit.name(), _ -> {}).accept(machine);
    List<String> brought = new ArrayList<>(table().names());
    brought.removeAll(before);
    synchronized (this) {
      unconfigured.remove(unit.name());
    }
    return brought;
  }

  /// Removes a package, and the service of the same name.
  void remove(String name, Call call) throws InterruptedException {
    synchronized (this) {
      installed.remove(name);
    }
    Optional<Service> service = table().find(name);
    if (service.isPresent()) {
      service.get().stop(call);
      table().remove(name);
    }
  }

  private ServiceTable table() {
    return (ServiceTable) machine.part(MachineServices.class);
  }
}
