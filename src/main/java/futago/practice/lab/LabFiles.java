package futago.practice.lab;

import java.nio.file.Files;
import java.nio.file.Path;

/// The files of one lab.
///
/// @param directory the lab's own directory
public record LabFiles(Path directory) {
  /// The lab record, which stores the settings and the image ID.
  Path record() {
    return directory.resolve("lab.json");
  }

  /// The spec to pass to `futago apply`.
  public Path clusterJson() {
    return directory.resolve("cluster.json");
  }

  /// The private key that logs in as root and as the users `futago` (sudo with the password
  /// `futago`), `nopass` (sudo without a password) and `nosudo` (no sudo, password `nosudo`). The
  /// public key is next to it.
  public Path identity() {
    return directory.resolve("id_ed25519");
  }

  /// The nodes' host keys.
  public Path knownHosts() {
    return directory.resolve("known_hosts");
  }

  /// The lock that is held while the lab is changed. It is outside the lab directory, because that
  /// directory gets deleted.
  Path lock() {
    return directory.resolveSibling("." + directory.getFileName() + ".lock");
  }

  /// The script that keeps the namespaces of a rootless lab alive. The script and its output files
  /// outlive the lab directory.
  Path holder() {
    return directory.resolveSibling("." + directory.getFileName() + ".user.sh");
  }

  Path holderLog() {
    return directory.resolveSibling("." + directory.getFileName() + ".user.log");
  }

  /// The slirp4netns API socket, which forwards host ports into a rootless lab.
  Path control() {
    return directory.resolveSibling("." + directory.getFileName() + ".ports");
  }

  Path hostKey(LabNode node) {
    return directory.resolve(node.name() + ".host_key");
  }

  /// The root disk, an overlay on the image.
  Path rootDisk(LabNode node) {
    return Files.exists(umlDisk(node)) ? umlDisk(node) : directory.resolve(node.name() + ".qcow2");
  }

  /// The copy-on-write root disk that User Mode Linux creates at its first boot.
  Path umlDisk(LabNode node) {
    return directory.resolve(node.name() + ".cow");
  }

  /// The data disk. It is created last, so if it exists, the node's other files exist too.
  Path dataDisk(LabNode node) {
    return directory.resolve(node.name() + "-data.raw");
  }

  Path firstBoot(LabNode node) {
    return directory.resolve(node.name() + ".first-boot.sh");
  }

  /// The console output of the node's kernel and init, across all boots.
  Path console(LabNode node) {
    return directory.resolve(node.name() + ".console.log");
  }

  Path pid(LabNode node) {
    return directory.resolve(node.name() + ".pid");
  }

  /// The PID file of the uplink process, which connects a User Mode Linux node to the package
  /// repository.
  Path uplinkPid(LabNode node) {
    return directory.resolve(node.name() + ".way.pid");
  }

  /// QEMU's control socket.
  Path qmp(LabNode node) {
    return directory.resolve(node.name() + ".qmp");
  }

  /// The script that powers the node on.
  Path powerOnScript(LabNode node) {
    return directory.resolve(node.name() + ".on.sh");
  }

  /// A file of the node's fence device.
  ///
  /// @param kind `conf`, `emu`, `log` or `pid`
  Path fenceDevice(LabNode node, String kind) {
    return directory.resolve(node.name() + ".switch." + kind);
  }

  /// The spec with a replication network and fence devices. The password of the devices is
  /// `lab-switch`.
  public Path protectedJson() {
    return directory.resolve("protected.json");
  }

  /// The spec that includes the witness.
  public Path witnessJson() {
    return directory.resolve("witness.json");
  }

  /// The spec with backups and alerts, which go to the third machine.
  public Path servicesJson() {
    return directory.resolve("services.json");
  }

  /// The spec of the recommended cluster.
  public Path recommendedJson() {
    return directory.resolve("recommended.json");
  }

  static Path publicKey(Path privateKey) {
    return privateKey.resolveSibling(privateKey.getFileName() + ".pub");
  }
}
