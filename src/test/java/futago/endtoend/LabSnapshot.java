package futago.endtoend;

import futago.practice.lab.LabHome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Names the snapshots of built clusters after the product and the [BuildInputs], so that a test
/// never starts from what other sources have built. `-Dfutago.lab.snapshot=NAME` keeps the
/// snapshots of that name across changes instead.
final class LabSnapshot {
  /// Saving takes a shutdown and a boot, which a run of one class can do without.
  static final boolean IS_SAVED = !Boolean.getBoolean("futago.lab.once");

  private static final String PREFIX = "test-";

  private LabSnapshot() {}

  static String nameOf(ClusterKind kind) throws Exception {
    String chosen = System.getProperty("futago.lab.snapshot");
    var name = new StringBuilder(chosen == null ? currentPrefix() : chosen);
    name.append('-').append(kind.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    if (kind == ClusterKind.BACKUPS) {
      name.append('-').append(LabNas.ACCESS.name().toLowerCase(Locale.ROOT));
    }
    if (UbuntuParts.WANTED) {
      name.append("-ubuntu");
    }
    if (LabCluster.OLDER_RELEASE.isPresent()) {
      name.append('-').append(digest(List.of(librariesOf(LabCluster.OLDER_RELEASE.get()))));
    }
    return name.toString();
  }

  /// Each snapshot takes several gigabytes.
  static void deleteOutdated() throws Exception {
    Path snapshots = LabHome.ofUser(System.getenv()).cache().resolve("snapshots");
    String outdated = "[^/]+/(?!%s)%s[0-9-]{10}-.*".formatted(currentPrefix(), PREFIX);
    for (Path path : walk(snapshots).reversed()) {
      if (snapshots.relativize(path).toString().matches(outdated)) {
        Files.delete(path);
      }
    }
  }

  /// Includes the date, because a cluster from an older snapshot would report its backups as
  /// overdue.
  private static String currentPrefix() throws Exception {
    var inputs = new ArrayList<>(List.of(librariesOf(LabCluster.COMMAND), FilmDatabase.PAGILA));
    inputs.addAll(BuildInputs.files());
    return PREFIX + LocalDate.now(ZoneOffset.UTC) + "-" + digest(inputs);
  }

  private static Path librariesOf(Path command) {
    return command.getParent().resolveSibling("lib");
  }

  private static String digest(List<Path> inputs) throws Exception {
    var digest = MessageDigest.getInstance("SHA-256");
    for (Path input : inputs) {
      for (Path file : walk(input).stream().filter(Files::isRegularFile).toList()) {
        digest.update(file.getFileName().toString().getBytes(StandardCharsets.UTF_8));
        digest.update(Files.readAllBytes(file));
      }
    }
    return HexFormat.of().formatHex(digest.digest(), 0, 6);
  }

  private static List<Path> walk(Path start) throws IOException {
    if (!Files.exists(start)) {
      return List.of();
    }
    try (Stream<Path> paths = Files.walk(start)) {
      return paths.sorted().toList();
    }
  }
}
