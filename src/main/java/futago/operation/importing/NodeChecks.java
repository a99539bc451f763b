package futago.operation.importing;

import futago.cluster.health.StorageMessages;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Shell;
import futago.command.UnansweredProbeException;
import futago.operation.ClusterContext;
import futago.operation.importing.catalog.CatalogReader;
import futago.operation.importing.catalog.DatabaseContents;
import futago.remote.RemoteException;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.spec.SystemLocale;
import futago.stage.CommonProbes;
import futago.stage.DatabaseSoftware;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds out whether the nodes have, or can get, what the databases need.
///
/// @param destination empty before the cluster is built
record NodeChecks(
    ClusterContext cluster,
    DatabaseSoftware software,
    Optional<Destination> destination,
    ImportFindings findings) {
  /// They keep state outside of what `pg_dump` copies, or work only in a database of a fixed name.
  private static final Set<String> UNSUPPORTED_EXTENSIONS =
      Set.of("timescaledb", "citus", "pglogical", "pg_cron");

  private static final long DEFAULT_WAL_BYTES = 1L << 30;

  /// The free bytes of the data disk, and how many of them a load leaves alone.
  private record Space(long free, long floor) {
    /// The file system and the reserve take about a tenth. The floor is that of `library/space.sh`.
    static Space ofNewDisk(long bytes) {
      return new Space(bytes / 10 * 9, Math.clamp(bytes / 20, 96L << 20, 2L << 30));
    }
  }

  /// Returns the extensions that must be installed.
  List<String> checkExtensions(List<DatabaseCopy> databases)
      throws RemoteException, InterruptedException {
    List<String> used = extensionsOf(databases);
    List<String> missing =
        destination.isPresent() && !used.isEmpty()
            ? onAnyNode(software.missingExtensions(used))
            : used;
    List<String> unavailable =
        unavailable(
            "package:",
            missing.stream()
                .flatMap(name -> software.packages().packageOf(name).stream())
                .toList());
    for (DatabaseCopy database : databases) {
      for (DatabaseContents.Extension extension : database.contents().extensions()) {
        String name = extension.name();
        Optional<String> packaged = software.packages().packageOf(name);
        boolean isObtainable =
            packaged
                .map(each -> !unavailable.contains(each))
                .orElse(destination.isEmpty() && software.packages().isKnown(name));
        if (UNSUPPORTED_EXTENSIONS.contains(name)) {
          findings.obstacle("import.obstacle.extension-unsupported", database.name(), name);
        } else if (missing.contains(name) && !isObtainable) {
          Object use =
              extension
                  .column()
                  .<Object>map(column -> Message.of("import.extension-in-column", name, column))
                  .orElse(name);
          findings.obstacle("import.obstacle.extension", database.name(), use, software.version());
        } else if (missing.contains(name)) {
          packaged.ifPresent(each -> findings.note("import.note.package", each));
        }
      }
    }
    return missing;
  }

  static List<String> extensionsOf(List<DatabaseCopy> databases) {
    return databases.stream()
        .flatMap(database -> database.contents().extensions().stream())
        .map(DatabaseContents.Extension::name)
        .distinct()
        .sorted()
        .toList();
  }

  void checkLocales(List<SystemLocale> locales) throws RemoteException, InterruptedException {
    List<String> unavailable =
        unavailable("locale:", locales.stream().map(SystemLocale::definition).toList());
    locales.stream()
        .filter(locale -> unavailable.contains(locale.definition()))
        .forEach(locale -> findings.obstacle("import.obstacle.locale", locale.name()));
  }

  /// Warns about the libraries that the source loads at its start, and the cluster does not.
  void checkLibraries(DatabaseCopy database, String loaded) {
    database.contents().defaults().stream()
        .filter(setting -> setting.name().equals(CatalogReader.LIBRARIES))
        .flatMap(setting -> Stream.of(setting.value().split("[,\\s\"]+")))
        .filter(library -> !library.isEmpty() && !loaded.contains(library))
        .reduce((one, other) -> one + ", " + other)
        .ifPresent(libraries -> findings.warning("import.warning.preloaded", libraries));
  }

  /// A load writes the data once as files and once as WAL, which is recycled at `max_wal_size`.
  void checkSpace(long bytes, Optional<Long> walBytes) throws InterruptedException {
    Optional<Space> space =
        destination.isPresent()
            ? destination.map(
                each -> new Space(each.state().freeBytes(), each.state().floorBytes()))
            : plannedDiskBytes().map(Space::ofNewDisk);
    if (space.isEmpty()) {
      findings.warning("import.warning.space-unknown", StorageMessages.size(bytes));
      return;
    }
    long free = space.get().free();
    long needed =
        bytes
            + Math.min(bytes, walBytes.orElse(Math.min(space.get().floor(), DEFAULT_WAL_BYTES)))
            + space.get().floor();
    findings.add(
        needed > free ? ImportFindings.Severity.OBSTACLE : ImportFindings.Severity.NOTE,
        Message.of(
            needed > free ? "import.obstacle.space" : "import.note.space",
            StorageMessages.size(needed),
            StorageMessages.size(free)));
  }

  /// Returns the size of the smaller disk; empty if a node cannot tell.
  private Optional<Long> plannedDiskBytes() throws InterruptedException {
    long smallest = Long.MAX_VALUE;
    for (NodeSpec node : cluster.spec().nodes()) {
      DiskSpec disk = cluster.spec().diskOf(node);
      Probe size =
          Probe.text(
              "disk-bytes", "\\d{1,18}", "blockdev --getsize64 " + Shell.quote(disk.backing()));
      try {
        long bytes =
            disk instanceof DiskSpec.Image image
                ? (long) image.sizeMiB() << 20
                : Long.parseLong(cluster.probe(node, List.of(size)).text(size));
        smallest = Math.min(smallest, bytes);
      } catch (RemoteException | UnansweredProbeException _) {
        return Optional.empty();
      }
    }
    return Optional.of(smallest);
  }

  /// Before the build, the nodes do not have their package sources yet.
  private List<String> unavailable(String kind, List<String> names)
      throws RemoteException, InterruptedException {
    if (destination.isEmpty() || names.isEmpty()) {
      return List.of();
    }
    String arguments =
        Shell.quote(
            Stream.concat(
                    Stream.of("set", "--"), names.stream().distinct().map(name -> kind + name))
                .toList());
    return onAnyNode(
            Probe.text(
                "unavailable",
                "(?s)(.*\\n)?end",
                arguments + "\n" + CommonProbes.shell("unavailable", Map.of())))
        .stream()
        .filter(line -> line.startsWith(kind))
        .map(line -> line.substring(kind.length()))
        .toList();
  }

  private List<String> onAnyNode(Probe probe) throws RemoteException, InterruptedException {
    var lines = new TreeSet<String>();
    for (NodeSpec node : cluster.spec().nodes()) {
      Facts facts = cluster.probe(node, List.of(probe));
      if (!facts.isAnswered(probe)) {
        throw RemoteException.of(
            node.name(),
            RemoteException.Kind.PROTOCOL,
            null,
            "import.unanswered",
            facts.of(probe).error());
      }
      lines.addAll(facts.text(probe).lines().toList());
    }
    return List.copyOf(lines);
  }
}
