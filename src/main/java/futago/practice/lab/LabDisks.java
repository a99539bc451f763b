package futago.practice.lab;

import futago.local.Directories;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Creates and locates the disks and other files that a lab's machines need before they boot.
final class LabDisks {
  private final LabSettings settings;
  private final LabHome home;
  private final LabFiles files;
  private final MachineSelector selector;
  private final Consumer<Message> progress;

  LabDisks(
      LabSettings settings,
      LabHome home,
      LabFiles files,
      MachineSelector selector,
      Consumer<Message> progress) {
    this.settings = settings;
    this.home = home;
    this.files = files;
    this.selector = selector;
    this.progress = progress;
  }

  /// Creates all files of a new lab from an image or a snapshot. The lab record is written last, so
  /// it marks a complete lab.
  LabRecord create(Optional<String> snapshot)
      throws LabException, IOException, InterruptedException {
    LabImage image = new ImageBuilder(home.images(), progress).image(recipe());
    MachineType machine = selector.forNewLab(image, settings.machine());
    LocalCommand.remove(files.directory());
    Directories.create(files.directory().getParent());
    Files.createDirectory(
        files.directory(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    var preparation = new NodePreparation(files, settings);
    List<LabNode> nodes = LabNode.of(settings);
    if (snapshot.isPresent()) {
      progress.accept(Message.of("lab.snapshot.restoring", snapshot.get()));
      machine = snapshots().restore(image, snapshot.get(), files, settings);
    } else {
      preparation.identity();
      for (LabNode node : nodes) {
        preparation.node(node, image, machine);
      }
    }
    preparation.knownHosts(Stream.concat(nodes.stream(), witness().stream()).toList());
    var specs = new ClusterJson(settings, files, SshPorts.of(files));
    Resources.write(files.clusterJson(), specs.plain(), "rw-r--r--");
    Resources.write(files.protectedJson(), specs.withFenceDevices(), "rw-r--r--");
    if (witness().isPresent()) {
      Resources.write(files.witnessJson(), specs.withWitness(), "rw-r--r--");
    }
    var record = new LabRecord(settings, image.id(), machine);
    record.write(files);
    return record;
  }

  /// Returns the witness, if one was added to the lab.
  Optional<LabNode> witness() {
    return Optional.of(LabNode.witness(settings))
        .filter(machine -> !settings.nodeNames().contains(machine.name()))
        .filter(machine -> Files.exists(files.dataDisk(machine)));
  }

  /// Creates the witness's files, unless they exist.
  void addWitness(LabRecord record) throws LabException, IOException, InterruptedException {
    LabNode machine = LabNode.witness(settings);
    if (settings.nodeNames().contains(machine.name())) {
      throw new LabException(
          Message.of("lab.witness.taken", machine.name()), Message.of("lab.badSettings.cure"));
    }
    var preparation = new NodePreparation(files, settings);
    String spec = new ClusterJson(settings, files, SshPorts.of(files)).withWitness();
    Resources.write(files.witnessJson(), spec, "rw-r--r--");
    if (witness().isEmpty()) {
      // An interrupted run might have left a key, and ssh-keygen would prompt before overwriting
      // it.
      Files.deleteIfExists(files.hostKey(machine));
      preparation.node(machine, image(record), record.machine());
    }
    preparation.knownHosts(
        Stream.concat(LabNode.of(settings).stream(), Stream.of(machine)).toList());
  }

  /// Returns the image that a lab was created from, even if the recipe has changed since.
  LabImage image(LabRecord record) throws LabException {
    var image = new LabImage(home.images().resolve(record.imageId()));
    if (!image.exists()) {
      throw new LabException(
          Message.of("lab.imageGone", settings.name(), image.directory().toString()),
          Message.of("lab.imageGone.cure", settings.name()));
    }
    return image;
  }

  /// Returns the image that a new lab would use, whether or not it has been built.
  LabImage wantedImage() throws LabException {
    return new LabImage(home.images().resolve(recipe().imageId()));
  }

  private ImageRecipe recipe() throws LabException {
    return ImageRecipe.of(
        settings.suite(),
        DebianArchive.choose(AptSources.under(Path.of("/etc/apt")), settings.mirror()));
  }

  Snapshots snapshots() {
    return new Snapshots(home.snapshots());
  }
}
