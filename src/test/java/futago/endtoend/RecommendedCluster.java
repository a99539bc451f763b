package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import futago.practice.lab.Lab;
import futago.practice.lab.SpareMachines;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The cluster that the README recommends, in the lab: fencing, a witness, a replication network,
/// backups and alerts. Pagila and a second database with extensions are imported into it from an
/// older PostgreSQL, to which a client is writing. Options:
/// - `-Dfutago.lab.snapshot=NAME` uses a [LabSnapshot];
/// - `-Dfutago.lab.builtBy=COMMAND` builds the cluster with an older `futago`, and upgrades it;
/// - `-Dfutago.lab.reuse=NAME` leaves that lab up, and builds the cluster only if it is down.
final class RecommendedCluster implements BeforeAllCallback, AfterAllCallback {
  /// The data disks start at this size, which leaves room to grow.
  static final int DISK_MIB = 512;

  static final Map<String, String> SECRETS =
      Map.of(
          "FUTAGO_POSTGRES_PASSWORD", LabCluster.PASSWORD,
          "FUTAGO_FENCING_PASSWORD", "lab-switch",
          "FUTAGO_BACKUP_KEY", "labBackupKey0123456789abcdef");

  private static final Optional<String> BUILT_BY = property("futago.lab.builtBy");
  private static final Optional<String> REUSED = property("futago.lab.reuse");
  private static final Path PAGILA = Path.of("../shared/samples/pagila");
  private static final int PAGILA_ROWS = 46_273;
  private static final int SECTORS_PER_MIB = 2048;

  private LabCluster cluster;
  private LabMachines machines;
  private ObjectNode spec;
  private Optional<RunningApplication> application = Optional.empty();

  private Optional<Imported> imported = Optional.empty();

  /// What the import has done.
  ///
  /// @param sourceHashes see [ApplicationClient#rowHashes]
  /// @param acknowledged the rows that the source has acknowledged to its client
  /// @param arrived the rows of that client in the cluster
  record Imported(
      String output, List<String> sourceHashes, Set<Long> acknowledged, Set<Long> arrived) {}

  private static Optional<String> property(String name) {
    return Optional.ofNullable(System.getProperty(name));
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    cluster = new LabCluster(REUSED.orElse("lifecycle"));
    boolean isRunning = REUSED.isPresent() && lab().status().ready();
    boolean isRestored = false;
    if (!isRunning) {
      isRestored = LabSnapshot.restoreOrStartBlank(lab());
      lab().addServices();
    }
    machines = new LabMachines(lab());
    protect(List.of(LabProtection.values()));
    boolean isNew = !isRunning && !isRestored;
    if (isNew) {
      build();
    }
    application = Optional.of(RunningApplication.start(this, cluster));
    if (!isRunning && (BUILT_BY.isPresent() || isRestored)) {
      succeeds("apply", "--yes");
    }
    application().assertHealthyAndComplete();
  }

  private void build() throws Exception {
    LabMachines.inParallel(nodes(), node -> prepare(node, DISK_MIB));
    String[] apply = LabCluster.words("apply", specFile());
    var secrets = new HashMap<>(SECRETS);
    secrets.put("FUTAGO_POSTGRES_PASSWORD", "replaced by the import");
    LabCluster.Result built =
        cluster.run(BUILT_BY.map(Path::of).orElse(LabCluster.COMMAND), secrets, apply);
    assertThat(built.status()).as(built.output()).isZero();
    importDatabases();
    LabSnapshot.saveIfRequested(lab());
  }

  /// Gives a blank machine a data disk that can be extended like a logical volume.
  void prepare(String node, int mib) throws Exception {
    machines.run(node, "echo %d >/etc/data-sectors".formatted(mib * SECTORS_PER_MIB));
    machines.runScript(node, "prepare-node.sh", "192.168.137.1");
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

  private void importDatabases() throws Exception {
    try (var source = new LabSourceServer(cluster)) {
      fill(source);
      List<String> hashes = source.client().rowHashes();
      try (ClientRun writer = source.startWriter()) {
        String output = succeeds("import", "--from", source.uri(), "--confirm", "pgha");
        imported =
            Optional.of(
                new Imported(output, hashes, writer.acknowledged(), client().writtenRows()));
      }
    }
  }

  private static void fill(LabSourceServer source) throws Exception {
    boolean hasPagila = Files.isDirectory(PAGILA);
    if (hasPagila) {
      source.load(PAGILA.resolve("pagila-schema.sql"));
      source.load(PAGILA.resolve("pagila-data.sql"));
    } else {
      LabCluster.log(PAGILA + " is absent: generated tables take its place");
      source.load(LabMachines.RESOURCES.resolve("without-pagila.sql"));
    }
    source.load(LabMachines.RESOURCES.resolve("application.sql"));
    if (hasPagila) {
      assertThat(
              source.client().rowHashes().stream()
                  .filter(line -> line.startsWith("app."))
                  .mapToInt(line -> Integer.parseInt(line.split("\\|", -1)[1]))
                  .sum())
          .isEqualTo(PAGILA_ROWS);
    }
  }

  /// Empty if the cluster comes from a snapshot or from an earlier run.
  Optional<Imported> imported() {
    return imported;
  }

  /// Runs a statement as the owner would, as the superuser on the active node.
  void asSuperuser(String statement) throws Exception {
    machines.run(
        client().servingHost(),
        "cd /; runuser -u postgres -- psql -Xq -d app -c " + Shell.quote(statement));
  }

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    if (application.isPresent()) {
      application.get().close();
    }
    if (application.isEmpty()) {
      cluster.keepEvidence();
    } else if (StopAtFirstFailure.hasFailed(context.getRequiredTestClass())) {
      machines.keepEvidence();
    }
    if (REUSED.isEmpty()) {
      if (machines != null) {
        machines.close();
      }
      lab().down(false);
    }
  }

  /// Resets `cluster.json` to the lab's own nodes with these protections, backups and alerts.
  void protect(List<LabProtection> protections) throws Exception {
    cluster.protect(protections);
    spec = read(cluster.spec());
    ObjectNode services = read(lab().files().servicesJson());
    spec.set("backup", services.get("backup"));
    spec.set("alerts", services.get("alerts"));
    spec.withObject("/drbd/disk").put("device", "/dev/mapper/data");
  }

  private static ObjectNode read(Path file) throws Exception {
    return (ObjectNode) JsonMapper.shared().readTree(Files.readString(file));
  }

  /// The content of `cluster.json`. The next command sees any change to it.
  ObjectNode spec() {
    return spec;
  }

  private Path specFile() throws Exception {
    Path file = lab().files().directory().resolve("recommended.json");
    return Files.writeString(file, spec.toPrettyString());
  }

  List<String> nodes() {
    return spec.withArray("nodes").valueStream().map(node -> node.path("name").asString()).toList();
  }

  String peerOf(String node) {
    return nodes().get(1 - nodes().indexOf(node));
  }

  LabCluster.Result futago(String command, String... options) throws Exception {
    return cluster.futagoWith(SECRETS, LabCluster.words(command, specFile(), options));
  }

  LabCluster.Result withoutSecrets(String command, String... options) throws Exception {
    return cluster.futagoWith(Map.of(), LabCluster.words(command, specFile(), options));
  }

  /// Runs `futago upgrade`, and takes over its change to `cluster.json`.
  LabCluster.Result upgrade(String... options) throws Exception {
    Path file = specFile();
    LabCluster.Result result =
        cluster.futagoWith(SECRETS, LabCluster.words("upgrade", file, options));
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
    var node = (ObjectNode) spec.withArray("nodes").get(nodes().indexOf(old));
    node.put("name", name).put("address", addresses.cluster());
    node.withObject("/ssh").put("host", addresses.cluster());
    node.withObject("/replication").put("address", addresses.replication());
    node.withObject("/fencing/options").put("ip", addresses.fenceDevice());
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

  RunningApplication application() {
    return application.orElseThrow();
  }

  LabMachines machines() {
    return machines;
  }

  Lab lab() {
    return cluster.lab();
  }
}
