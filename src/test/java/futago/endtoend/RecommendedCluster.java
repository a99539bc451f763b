package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import futago.practice.lab.Lab;
import futago.practice.lab.SpareMachines;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The cluster that `futago init` prints, on the lab's machines: a witness that holds the backups,
/// and alerts. It holds the [FilmDatabase] and a second database with extensions, and an
/// application writes to it. If an older release has built it, `apply` upgrades it first.
final class RecommendedCluster extends LabFixture {
  /// The data disks start at this size, which leaves room to grow.
  static final int DISK_MIB = 896;

  static final Map<String, String> SECRETS =
      Map.of(
          "FUTAGO_POSTGRES_PASSWORD", LabCluster.PASSWORD,
          "FUTAGO_FENCING_PASSWORD", "lab-switch",
          "FUTAGO_BACKUP_KEY", "labBackupKey0123456789abcdef");

  private static final int SECTORS_PER_MIB = 2048;

  private final boolean upgradesFutago;
  private LabMachines machines;
  private ObjectNode spec;
  private Optional<RunningApplication> application = Optional.empty();

  /// `-Dfutago.lab.fencing=true` adds fence devices and a replication network.
  RecommendedCluster() {
    this(Boolean.getBoolean("futago.lab.fencing"), true);
  }

  private RecommendedCluster(boolean fencing, boolean upgradesFutago) {
    super(fencing ? ClusterKind.RECOMMENDED_FENCED : ClusterKind.RECOMMENDED);
    this.upgradesFutago = upgradesFutago;
  }

  static RecommendedCluster withFenceDevices() {
    return new RecommendedCluster(true, true);
  }

  /// The cluster as the older release has left it.
  static RecommendedCluster asBuilt() {
    return new RecommendedCluster(Boolean.getBoolean("futago.lab.fencing"), false);
  }

  boolean hasFenceDevices() {
    return cluster().protection().contains(LabProtection.FENCING);
  }

  /// Powers a node off. It stays out of the cluster until [#restorePower], even if its fence device
  /// boots it.
  void cutPower(String node) throws Exception {
    if (hasFenceDevices()) {
      machines.holdClusterAtNextBoot(node);
    }
    lab().powerOff(node);
  }

  /// Lets a node that has lost power rejoin. If it has a fence device, that device boots it.
  void restorePower(String node) throws Exception {
    if (hasFenceDevices()) {
      machines.releaseCluster(node);
    } else {
      lab().powerOn(node);
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    super.beforeAll(context);
    lab().addServices();
    machines = new LabMachines(lab());
    spec = specOf(cluster());
    application = Optional.of(RunningApplication.start(this, cluster()));
    if (!upgradesFutago) {
      assertThat(LabCluster.OLDER_RELEASE).as("-Dfutago.lab.builtBy").isPresent();
      application().assertRedundantAndComplete();
      return;
    }
    if (LabCluster.OLDER_RELEASE.isPresent()) {
      upgradeFutago();
    }
    application().assertHealthyAndComplete();
  }

  private void upgradeFutago() throws Exception {
    application().awaitRedundancy();
    String serverStart = client().serverStartTime();
    assertThat(succeeds("status")).contains("newer node programs");
    succeeds("apply", "--yes");
    assertThat(client().serverStartTime()).isEqualTo(serverStart);
    assertThat(succeeds("status")).doesNotContain("newer node programs");
  }

  static void build(LabCluster blank) throws Exception {
    blank.lab().addServices();
    var nodes = new LabMachines(blank.lab());
    LabMachines.inParallel(
        blank.lab().settings().nodeNames(), node -> prepare(nodes, node, DISK_MIB));
    Path file = write(specOf(blank), blank.lab());
    if (LabCluster.OLDER_RELEASE.isEmpty()) {
      // As in the README, the check comes first, when none of the cluster's packages is installed.
      LabCluster.Result check = blank.futagoWith(SECRETS, LabCluster.words("check", file));
      assertThat(check.status()).as(check.output()).isZero();
    }
    blank.build(file, SECRETS);
    var inspector = new LabInspector(blank);
    inspector.load("app", FilmDatabase.files());
    inspector.load("app", List.of(LabMachines.RESOURCES.resolve("application.sql")));
  }

  /// Gives a blank machine a data disk that can be extended like a logical volume.
  private static void prepare(LabMachines machines, String node, int mib) throws Exception {
    machines.run(node, "echo %d >/etc/data-sectors".formatted(mib * SECTORS_PER_MIB));
    machines.runScript(node, "prepare-node.sh", "192.168.137.1");
  }

  void prepare(String node, int mib) throws Exception {
    prepare(machines, node, mib);
  }

  /// Extends a node's data disk while it is in use, as lvextend(8) does.
  void extendDisk(String node, int mib) throws Exception {
    machines.run(
        node,
        """
        echo %1$d >/etc/data-sectors && sync /etc/data-sectors &&
        dmsetup reload data --table "0 %1$d linear /dev/vdb 0" && dmsetup resume data
        """
            .formatted(mib * SECTORS_PER_MIB));
  }

  int diskMiB(String node) throws Exception {
    return Integer.parseInt(machines.run(node, "cat /etc/data-sectors")) / SECTORS_PER_MIB;
  }

  /// Runs a statement as the owner would, as the superuser on the active node.
  void asSuperuser(String statement) throws Exception {
    machines.run(
        client().servingHost(),
        "cd /; runuser -u postgres -- psql -Xq -d app -c " + Shell.quote(statement));
  }

  @Override
  void keepEvidence() throws Exception {
    if (machines == null) {
      super.keepEvidence();
    } else {
      machines.keepEvidence();
    }
  }

  @Override
  void stopClients() throws Exception {
    if (application.isPresent()) {
      application.get().close();
    }
    if (machines != null) {
      machines.close();
    }
  }

  /// Resets `cluster.json` to the lab's own nodes with these protections, backups and alerts.
  void protect(List<LabProtection> protections) throws Exception {
    cluster().protect(protections);
    spec = specOf(cluster());
  }

  private static ObjectNode specOf(LabCluster cluster) throws Exception {
    ObjectNode spec = template(cluster);
    ObjectNode hosts = read(cluster.spec());
    ObjectNode services = read(cluster.lab().files().servicesJson());
    for (String field : List.of("nodes", "virtualIp", "witness", "pacemaker")) {
      if (hosts.has(field)) {
        spec.set(field, hosts.get(field));
      } else {
        spec.remove(field);
      }
    }
    spec.withObject("/drbd/disk").put("device", "/dev/mapper/data");
    spec.set("alerts", services.get("alerts"));
    // The lab's Debian release decides the version of PostgreSQL, and whether it can use SFTP.
    spec.withObject("/postgresql").set("version", hosts.at("/postgresql/version"));
    String scheme = URI.create(services.at("/backup/to").asString()).getScheme();
    String repository = spec.at("/backup/to").asString().replaceFirst("^\\w+", scheme);
    spec.withObject("/backup").put("to", repository);
    if (cluster.protection().contains(LabProtection.NETWORK)) {
      // These tests also take the witness away, so the backups have an account of their own.
      spec.set("backup", services.get("backup"));
    }
    return spec;
  }

  /// Returns what `futago init` prints in the release that builds the cluster.
  private static ObjectNode template(LabCluster cluster) throws Exception {
    Path program = LabCluster.OLDER_RELEASE.orElse(LabCluster.COMMAND);
    String witness = cluster.lab().settings().network().witness();
    Process init =
        new ProcessBuilder(program.toString(), "init", "--witness", witness)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    return (ObjectNode) JsonMapper.shared().readTree(init.getInputStream());
  }

  private static ObjectNode read(Path file) throws Exception {
    return (ObjectNode) JsonMapper.shared().readTree(Files.readString(file));
  }

  /// The content of `cluster.json`. The next command sees any change to it.
  ObjectNode spec() {
    return spec;
  }

  Path specFile() throws Exception {
    return write(spec, lab());
  }

  private static Path write(ObjectNode spec, Lab lab) throws Exception {
    Path file = lab.files().directory().resolve("recommended.json");
    return Files.writeString(file, spec.toPrettyString());
  }

  List<String> nodes() {
    return spec.withArray("nodes").valueStream().map(node -> node.path("name").asString()).toList();
  }

  String peerOf(String node) {
    return nodes().get(1 - nodes().indexOf(node));
  }

  LabCluster.Result futago(String command, String... options) throws Exception {
    return futagoWith(SECRETS, command, options);
  }

  /// Starts a command that the test can observe and kill.
  FutagoRun start(String command, String... options) throws Exception {
    return cluster().launch(SECRETS).start(List.of(LabCluster.words(command, specFile(), options)));
  }

  LabCluster.Result drill(String name) throws Exception {
    LabCluster.Result result = cluster().drill(specFile(), name);
    LabCluster.log(result.output());
    return result;
  }

  LabCluster.Result withoutSecrets(String command, String... options) throws Exception {
    return futagoWith(Map.of(), command, options);
  }

  LabCluster.Result futagoWith(Map<String, String> secrets, String command, String... options)
      throws Exception {
    return cluster().futagoWith(secrets, LabCluster.words(command, specFile(), options));
  }

  /// Runs `futago upgrade`, and takes over its change to `cluster.json`.
  LabCluster.Result upgrade(String... options) throws Exception {
    Path file = specFile();
    LabCluster.Result result =
        cluster().futagoWith(SECRETS, LabCluster.words("upgrade", file, options));
    spec = read(file);
    return result;
  }

  /// Runs `futago upgrade`, which must succeed, and returns its output.
  String upgradeSucceeds(String... options) throws Exception {
    LabCluster.Result result = upgrade(options);
    LabCluster.log(result.output());
    assertThat(result.status()).isZero();
    return result.output();
  }

  /// Returns the major version of a node's operating system.
  String release(String node) throws Exception {
    return machines.run(node, ". /etc/os-release; echo $VERSION_ID");
  }

  /// Boots a blank machine, and puts it into `cluster.json` in place of a node.
  void putSpareInPlaceOf(String old, String name) throws Exception {
    SpareMachines.Addresses addresses = machines.addSpare(name);
    prepare(name, diskMiB(peerOf(old)));
    putInPlaceOf(old, name, addresses);
  }

  void putInPlaceOf(String old, String name, SpareMachines.Addresses addresses) {
    var node = (ObjectNode) spec.withArray("nodes").get(nodes().indexOf(old));
    node.put("name", name).put("address", addresses.cluster());
    node.withObject("/ssh").put("host", addresses.cluster());
    if (node.has("replication")) {
      node.withObject("/replication").put("address", addresses.replication());
    }
    if (hasFenceDevices()) {
      node.withObject("/fencing/options").put("ip", addresses.fenceDevice());
    }
  }

  /// Runs a command that must succeed, and returns its output.
  String succeeds(String command, String... options) throws Exception {
    LabCluster.Result result = futago(command, options);
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  /// Returns the output of `futago status --json`.
  JsonNode status() throws Exception {
    String output = futago("status", "--json").output();
    return JsonMapper.shared().readTree(output.substring(output.indexOf('{')));
  }

  /// Returns the alerts that the webhook has received, one per line.
  List<String> alerts() throws Exception {
    return machines.run("witness", "cat " + Lab.INBOX).lines().toList();
  }

  /// A client of the virtual IP.
  ApplicationClient client() {
    return new ApplicationClient(lab()::insideCommand, lab().settings().network().virtualIp());
  }

  /// A client of a node's own address.
  ApplicationClient clientOf(String node) {
    JsonNode entry = spec.withArray("nodes").get(nodes().indexOf(node));
    return new ApplicationClient(lab()::insideCommand, entry.path("address").asString());
  }

  RunningApplication application() {
    return application.orElseThrow();
  }

  LabMachines machines() {
    return machines;
  }
}
