package futago.practice.lab;

import futago.local.Directories;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Stores copies of a lab's disks and keys, taken while its nodes are off. Any lab with the same
/// settings can start from them. Snapshots belong to their base image, so a new image has none.
final class Snapshots {
  private static final Duration COPY_TIMEOUT = Duration.ofMinutes(10);
  private static final Pattern TAG = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,60}");

  private final Path directory;

  /// Creates a snapshot store.
  ///
  /// @param directory the snapshot directory in the cache
  Snapshots(Path directory) {
    this.directory = directory;
  }

  /// Whether a snapshot exists that a lab with these settings can start from. All settings except
  /// the lab's name must match, because the disks contain the addresses and host names.
  boolean hasCompatible(LabImage image, String tag, LabSettings settings) throws LabException {
    Optional<LabRecord> record = LabRecord.read(of(image, tag));
    return record.isPresent() && equalExceptName(record.get().settings(), settings);
  }

  /// Saves a snapshot of a lab whose nodes are off, replacing any snapshot of the same name.
  void save(LabFiles lab, LabRecord record, LabImage image, String tag)
      throws LabException, IOException, InterruptedException {
    Path target = of(image, tag).directory();
    Path unfinished = target.resolveSibling("." + tag + ".new");
    Path outdated = target.resolveSibling("." + tag + ".old");
    LocalCommand.remove(unfinished);
    LocalCommand.remove(outdated);
    Directories.create(unfinished);
    copy(lab, new LabFiles(unfinished), record.settings());
    record.write(new LabFiles(unfinished));
    if (Files.exists(target)) {
      Files.move(target, outdated, StandardCopyOption.ATOMIC_MOVE);
    }
    Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
    LocalCommand.remove(outdated);
  }

  /// Copies a snapshot's disks into a lab that has none yet.
  ///
  /// @return the machine type that the disks were created for
  MachineType restore(LabImage image, String tag, LabFiles lab, LabSettings settings)
      throws LabException, IOException, InterruptedException {
    if (!hasCompatible(image, tag, settings)) {
      throw new LabException(
          Message.of("lab.noSnapshot", tag, settings.name()), Message.of("lab.noSnapshot.cure"));
    }
    copy(of(image, tag), lab, settings);
    return LabRecord.read(of(image, tag)).orElseThrow().machine();
  }

  /// Validates a snapshot name.
  ///
  /// @throws LabException if the name is invalid
  static void requireTag(String tag) throws LabException {
    if (!TAG.matcher(tag).matches()) {
      throw new LabException(Message.of("lab.badTag", tag), Message.of("lab.badTag.cure"));
    }
  }

  private static void copy(LabFiles from, LabFiles to, LabSettings settings)
      throws LabException, InterruptedException {
    var sources = new ArrayList<Path>(List.of(from.identity()));
    sources.add(LabFiles.publicKey(from.identity()));
    var machines = new ArrayList<>(LabNode.of(settings));
    if (Files.exists(from.dataDisk(LabNode.witness(settings)))) {
      machines.add(LabNode.witness(settings));
    }
    for (LabNode node : machines) {
      sources.addAll(
          List.of(
              from.hostKey(node),
              LabFiles.publicKey(from.hostKey(node)),
              from.firstBoot(node),
              from.dataDisk(node),
              from.rootDisk(node)));
    }
    for (Path source : sources) {
      LocalCommand.require(
          COPY_TIMEOUT,
          List.of(
              "cp",
              "-p",
              "--reflink=auto",
              "--sparse=always",
              source.toString(),
              to.directory().toString()));
    }
  }

  private LabFiles of(LabImage image, String tag) throws LabException {
    requireTag(tag);
    return new LabFiles(directory.resolve(image.id()).resolve(tag));
  }

  private static boolean equalExceptName(LabSettings one, LabSettings other) {
    return one.equals(
        new LabSettings(
            one.name(),
            other.suite(),
            other.nodeNames(),
            other.network(),
            other.memoryMiB(),
            other.dataDiskMiB(),
            other.mirror(),
            other.machine()));
  }
}
