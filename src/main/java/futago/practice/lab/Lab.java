package futago.practice.lab;

import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A practice lab: two virtual machines on a private network, for trying Futago on real Debian
/// hosts. All methods that change something require root.
///
/// The state of a lab is derived only from files and from the kernel, so any Futago process can
/// resume or remove a lab that another one left behind.
public final class Lab {
  /// The file on the third machine that lists the received alerts, one JSON object per line.
  public static final String INBOX = "/var/lib/futago-lab/inbox";

  /// The password of the roles on the old database server. It is public, like all of the lab's.
  public static final String OLD_SERVER_PASSWORD = "old-server";

  private final LabSettings settings;
  private final LabFiles files;
  private final LabNamespace namespace;
  private final NodePower power;
  private final SshAccess ssh;
  private final MachineSelector selector;
  private final LabDisks disks;
  private final LabLinks links;
  private final LabFenceDevices fenceDevices;
  private final Consumer<Message> progress;

  private Lab(
      LabSettings settings, LabHome home, Duration bootTimeout, Consumer<Message> progress) {
    this.settings = settings;
    this.files = home.filesOf(settings.name());
    this.namespace = LabNamespace.of(settings.name(), files);
    // Both nodes report progress concurrently.
    Object oneAtATime = new Object();
    this.progress =
        message -> {
          synchronized (oneAtATime) {
            progress.accept(message);
          }
        };
    this.power = new NodePower(files, settings, namespace, bootTimeout, this.progress);
    this.ssh = new SshAccess(namespace, files);
    this.fenceDevices = new LabFenceDevices(files, settings, namespace, this.progress);
    this.selector = new MachineSelector(home.cache(), this.progress);
    this.disks = new LabDisks(settings, home, files, selector, this.progress);
    this.links = new LabLinks(settings, namespace, power);
  }

  /// Returns a lab with these settings. The lab need not exist yet.
  ///
  /// @param progress receives progress messages, one at a time
  /// @throws LabException describing the first invalid setting
  public static Lab of(LabSettings settings, LabHome home, Consumer<Message> progress)
      throws LabException {
    return of(settings, home, NodePower.BOOT_TIMEOUT, progress);
  }

  static Lab of(
      LabSettings settings, LabHome home, Duration bootTimeout, Consumer<Message> progress)
      throws LabException {
    List<Message> problems = settings.problems();
    if (!problems.isEmpty()) {
      throw new LabException(problems.getFirst(), Message.of("lab.badSettings.cure"));
    }
    return new Lab(settings, home, bootTimeout, progress);
  }

  /// Returns the named lab with its saved settings, or with the default settings if it does not
  /// exist.
  ///
  /// @throws LabException if the name is invalid or the lab's record is corrupt
  public static Lab named(String name, LabHome home, Consumer<Message> progress)
      throws LabException {
    LabSettings byDefault = LabSettings.defaults(name);
    Lab lab = of(byDefault, home, progress);
    Optional<LabRecord> record = LabRecord.read(lab.files);
    return record.isPresent() ? of(record.get().settings(), home, progress) : lab;
  }

  /// Starts the lab. Creates the image, disks and network if they are missing, boots the nodes that
  /// are off, and waits until both accept SSH logins. Existing parts are not changed.
  ///
  /// @return the `cluster.json` for the lab's nodes
  /// @throws LabException if a step fails, or a lab with this name has different settings
  public Path up() throws LabException, InterruptedException {
    return withLock(() -> bringUp(Optional.empty()));
  }

  /// Adds a third machine, the witness, to a running lab and boots it. The witness remains part of
  /// the lab and of its snapshots.
  ///
  /// @return the `cluster.json` that includes the witness
  public Path addWitness() throws LabException, InterruptedException {
    return withLock(() -> {
      LabRecord record = requireRecord();
      disks.addWitness(record);
      LabImage image = disks.image(record);
      power.powerOn(LabNode.witness(settings), image, selector.forExistingLab(record, image));
      return files.witnessJson();
    });
  }

  /// Adds the third machine, and sets up a backup server and an alert inbox on it.
  ///
  /// @return the `cluster.json` that uses both
  public Path addServices() throws LabException, InterruptedException {
    addWitness();
    return withLock(new LabServices(settings, files, ssh, progress)::setUp);
  }

  /// Adds the third machine, and sets up a database server on it to import from.
  ///
  /// @return the server's URI
  public String addOldServer() throws LabException, InterruptedException {
    addWitness();
    return withLock(new LabServices(settings, files, ssh, progress)::setUpOldServer);
  }

  /// Writes the SSH client configuration with which a program outside the lab reaches its machines.
  public Path writeSshConfig() throws IOException {
    return ssh.writeConfig();
  }

  /// Whether a machine of this name is powered on.
  public boolean isOn(String name) {
    return machines().stream().anyMatch(node -> node.name().equals(name) && power.isOn(node));
  }

  /// Starts the lab with the disks of a snapshot.
  ///
  /// @throws LabException if a step fails, the snapshot does not exist, or the lab already has
  ///   disks
  public Path upFrom(String snapshot) throws LabException, InterruptedException {
    return withLock(() -> bringUp(Optional.of(snapshot)));
  }

  /// Whether a lab with these settings can start from that snapshot.
  public boolean hasSnapshot(String tag) throws LabException {
    return disks.snapshots().hasCompatible(disks.wantedImage(), tag, settings);
  }

  /// Saves a snapshot of all machines' disks, replacing any snapshot of the same name. The nodes
  /// are shut down for this and then booted again.
  public void saveSnapshot(String tag) throws LabException, InterruptedException {
    Snapshots.requireTag(tag);
    withLock(() -> {
      LabRecord record = requireRecord();
      shutDown();
      progress.accept(Message.of("lab.snapshot.saving", tag));
      disks.snapshots().save(files, record, disks.image(record), tag);
      return bringUp(Optional.empty());
    });
  }

  /// Stops the nodes and removes the lab's network and files, but keeps the image and the
  /// snapshots. This also works after any crash, and if the lab does not exist.
  ///
  /// @param keepDisks whether to shut the nodes down cleanly and keep the files, so that `up` can
  ///   resume
  public void down(boolean keepDisks) throws LabException, InterruptedException {
    withLock(() -> {
      if (keepDisks && Files.exists(files.record())) {
        shutDown();
      }
      fenceDevices.stopAll();
      power.powerOffAll();
      namespace.delete();
      if (!keepDisks) {
        LocalCommand.remove(files.directory());
      }
      progress.accept(Message.of("lab.down", settings.name()));
      return null;
    });
  }

  /// Powers a node off without a shutdown.
  public void powerOff(String node) throws LabException, InterruptedException {
    if (power.powerOff(node(node))) {
      progress.accept(Message.of("lab.node.off", node));
    }
  }

  /// Powers off a node's fence device, until the node is powered on again.
  public void stopFenceDevice(String node) throws LabException, InterruptedException {
    fenceDevices.stop(node(node));
  }

  /// Boots a node that is off, and waits until it accepts SSH logins.
  public void powerOn(String node) throws LabException, InterruptedException {
    withLock(() -> {
      LabRecord record = requireRecord();
      LabImage image = disks.image(record);
      namespace.create(settings.network());
      power.powerOn(node(node), image, selector.forExistingLab(record, image));
      fenceDevices.restart(node(node));
      return null;
    });
  }

  /// Gives a node that is off the disks of a new machine. It keeps its name, addresses and host
  /// key.
  public void blank(String node) throws LabException, InterruptedException {
    withLock(() -> {
      LabRecord record = requireRecord();
      if (isOn(node)) {
        throw new LabException(
            Message.of("lab.blank.on", node),
            Message.of("lab.blank.on.cure", node, settings.name()));
      }
      new NodePreparation(files, settings)
          .blankDisks(node(node), disks.image(record), record.machine());
      return null;
    });
  }

  /// Returns the controls for the nodes' network links.
  public LabLinks links() {
    return links;
  }

  /// Returns the current status, trying an SSH login on each running node. Changes nothing.
  public LabStatus status() throws LabException, InterruptedException {
    var nodes = new ArrayList<LabStatus.Node>();
    for (LabNode node : machines()) {
      boolean on = power.isOn(node);
      boolean connected = on && namespace.exists() && namespace.isUp(power.tap(node));
      nodes.add(
          new LabStatus.Node(
              node.name(), node.address(), on, connected, connected && power.isReachable(node)));
    }
    return new LabStatus(
        settings.name(),
        Optional.of(namespace.name()).filter(name -> namespace.exists()),
        LabRecord.read(files).map(LabRecord::imageId),
        nodes,
        Optional.of(files.clusterJson()).filter(Files::exists));
  }

  /// Returns the command that logs in to a node as root. It must be run as root on the host.
  ///
  /// @param command the command to run on the node; empty for a shell
  /// @throws LabException if the lab is not up or has no such node
  public List<String> sshCommand(String node, List<String> command) throws LabException {
    requireRecord();
    return ssh.command(node(node), command);
  }

  /// Wraps a command so that it runs on the host in the lab's network namespace, where the nodes
  /// and the virtual IP are reachable.
  public List<String> insideCommand(List<String> command) {
    return namespace.inside(command);
  }

  /// Returns the namespaces in which an unprivileged user can run this lab as root.
  public RootlessLab rootless() {
    return new RootlessLab(files);
  }

  public LabSettings settings() {
    return settings;
  }

  /// Returns the lab's files. Most of them exist only after the lab has been started.
  public LabFiles files() {
    return files;
  }

  private Path bringUp(Optional<String> snapshot)
      throws LabException, IOException, InterruptedException {
    Prerequisites.check();
    Optional<LabRecord> existing = LabRecord.read(files);
    if (existing.isPresent()
        && (snapshot.isPresent() || !existing.get().settings().equals(settings))) {
      throw new LabException(
          Message.of("lab.exists", settings.name()),
          Message.of("lab.exists.cure", settings.name()));
    }
    if (existing.isEmpty()) {
      // Anything that runs without a lab record was left behind by a crash.
      power.powerOffAll();
    }
    LabRecord record = existing.isPresent() ? existing.get() : disks.create(snapshot);
    LabImage image = disks.image(record);
    MachineType machine = selector.forExistingLab(record, image);
    namespace.create(settings.network());
    ParallelMachines.each(machines(), node -> power.powerOn(node, image, machine));
    fenceDevices.startAll();
    return files.clusterJson();
  }

  /// The nodes need the third machine's vote and file share until they are off.
  private void shutDown() throws LabException, IOException, InterruptedException {
    ParallelMachines.each(LabNode.of(settings), power::shutDown);
    ParallelMachines.each(disks.witness().stream().toList(), power::shutDown);
  }

  private LabRecord requireRecord() throws LabException {
    return LabRecord.read(files)
        .orElseThrow(() ->
            new LabException(
                Message.of("lab.absent", settings.name()),
                Message.of("lab.absent.cure", settings.name())));
  }

  /// Returns both nodes, and the witness if there is one.
  private List<LabNode> machines() {
    return Stream.concat(LabNode.of(settings).stream(), disks.witness().stream()).toList();
  }

  private LabNode node(String name) throws LabException {
    return machines().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new LabException(
                Message.of("lab.noNode", settings.name(), name),
                Message.of(
                    "lab.noNode.cure",
                    String.join(", ", machines().stream().map(LabNode::name).toList()))));
  }

  private interface Change<T> {
    T make() throws LabException, IOException, InterruptedException;
  }

  private <T> T withLock(Change<T> change) throws LabException, InterruptedException {
    Prerequisites.requireRoot();
    try (var _ = LabLock.acquire(files)) {
      return change.make();
    } catch (IOException e) {
      throw LabException.ofFile(files.directory(), e);
    }
  }
}
