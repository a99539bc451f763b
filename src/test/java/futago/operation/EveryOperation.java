package futago.operation;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// Each operation, with hosts on which it has something to do, and how each front end starts it.
///
/// @param command the command line, without `cluster.json`; it has `--yes` only if a script needs
///   it
/// @param clicks the IDs of the controls to click, and `ID=TEXT` for the fields to fill in
public record EveryOperation(
    String name, Callable<ScriptedHosts> hosts, List<String> command, List<String> clicks) {
  private static final String TIME = "2026-12-21T12:00Z";
  private static final String TARGET = "restore-moment=" + TIME;
  private static final String CORRUPT =
      "corrupt-copy corrupt-0a1b2c3d last last app.t: invalid page";

  public static List<EveryOperation> all() {
    return Stream.of(builds(), imports(), actions(), upkeep(), backups(), EveryUpgrade.first())
        .flatMap(List::stream)
        .toList();
  }

  private static List<EveryOperation> builds() {
    return List.of(
        of("apply", ScriptedHosts::blank, "apply", "run-all"),
        of("remove", ScriptedHosts::blank, "remove --yes", "remove-start"),
        of(
            "remove-erase",
            ScriptedHosts::blank,
            "remove --erase-data --confirm pgha",
            "remove-erase"));
  }

  private static List<EveryOperation> imports() {
    String uri = "postgresql://old-server";
    return List.of(
        of(
            "import",
            ScriptedHosts::besideOldServer,
            "import --confirm pgha --from " + uri,
            "import-source=" + uri + " import-move"),
        of(
            "import-rehearse",
            ScriptedHosts::besideOldServer,
            "import --rehearse --from " + uri,
            "import-source=" + uri + " import-rehearse"));
  }

  private static List<EveryOperation> actions() {
    return List.of(
        of("switchover", in("healthy"), "switchover --yes", "action-switchover"),
        of("standby", in("healthy"), "standby alice --yes", "action-standby-alice"),
        of("online", in("standby-bob"), "online bob", "action-standby-bob"),
        of("cleanup", in("failed-monitor"), "cleanup", "action-cleanup"),
        of("maintenance", in("healthy"), "maintenance on", "action-maintenance"),
        of("reconnect", in("drbd-disconnected-both"), "reconnect", "action-reconnect"),
        of("make-room", in("healthy"), "make-room", "action-make-room"),
        of(
            "repair",
            in("split-brain-detected"),
            "repair --discard alice --save",
            "action-repair repair-name=alice action-yes"),
        of(
            "serve-old-data",
            () -> ScriptedHosts.in("newest-away").withoutAlice(),
            "serve-old-data --on bob",
            "action-serve repair-name=bob action-yes"));
  }

  private static List<EveryOperation> upkeep() {
    return List.of(
        of("verify-disks", EveryOperation::differingDisks, "verify-disks", "verify-start"),
        of(
            "repair-disks",
            EveryOperation::differingDisks,
            "verify-disks --repair --confirm bob",
            "verify-repair"),
        of("update", EveryOperation::outdated, "update --yes", "update-start"),
        of(
            "stop",
            () -> new PoweredHosts("healthy").hosts,
            "stop --power-off --yes",
            "cluster-power-off"),
        of("start", () -> PoweredHosts.stopped().hosts, "start", "cluster-start"),
        of("grow", EveryOperation::enlarged, "grow", "grow-start"),
        of(
            "replace-node",
            () -> ScriptedHosts.in("offline-bob").withReinstalledBob(),
            "replace-node --confirm bob",
            "replace-start"));
  }

  private static List<EveryOperation> backups() {
    Callable<ScriptedHosts> backedUp = () -> ScriptedHosts.backedUp("");
    String restore = "restore --confirm pgha ";
    return List.of(
        of("backup", backedUp, "backup", "backup-now"),
        of("restore-drill", backedUp, "drill restore", "backup-drill"),
        of("restore-copy", backedUp, restore + "--to " + TIME, TARGET + " restore-copy"),
        of(
            "restore-table",
            backedUp,
            restore + "--table orders --to " + TIME,
            TARGET + " restore-tables=orders restore-take"),
        of(
            "restore-everything",
            backedUp,
            restore + "--everything --to " + TIME,
            TARGET + " restore-everything"),
        of(
            "restore-corrupt",
            () -> ScriptedHosts.backedUp(CORRUPT),
            restore + "--everything --confirm corrupt-0a1b2c3d",
            "backup-use-corrupt"),
        of(
            "discard-copy",
            () -> ScriptedHosts.backedUp("copy /var/lib/futago-backup/copy"),
            restore + "--discard-copy --yes",
            "backup-discard"),
        of(
            "erase-replaced",
            () -> ScriptedHosts.backedUp("replaced /disk/replaced-1"),
            restore + "--erase-replaced",
            "backup-forget"),
        of(
            "replace-original",
            ScriptedHosts::restored,
            restore + "--replace-original",
            "backup-adopt"),
        of(
            "disaster-recovery",
            ScriptedHosts::afterDisaster,
            restore + "--everything",
            "backup-recover"));
  }

  private static EveryOperation of(
      String name, Callable<ScriptedHosts> hosts, String command, String clicks) {
    return new EveryOperation(name, hosts, List.of(command.split(" ")), List.of(clicks.split(" ")));
  }

  private static Callable<ScriptedHosts> in(String state) {
    return () -> ScriptedHosts.in(state);
  }

  private static ScriptedHosts differingDisks() {
    return ScriptedHosts.in("healthy")
        .prints("futago-storage verify", "verified\t1790000000\t8\nrange\t2048\t16\n")
        .prints("futago-storage check-checksums", "checksums\tgood\n")
        .prints(
            "futago-storage save-blocks", "saved\t8192\t/var/lib/futago-storage/overwritten-1\n");
  }

  private static ScriptedHosts outdated() {
    return surveyed("bash -s -- survey", "package corosync 3.1.7-1 3.1.7-2 security\nend");
  }

  private static ScriptedHosts enlarged() {
    return surveyed(
        "Prints the sizes, in bytes",
        "backing 2147483648\ndrbd 1073672192\nfile-system 1073672192\nend");
  }

  /// Every command except the survey fails, because the later steps would wait for a real cluster.
  private static ScriptedHosts surveyed(String command, String output) {
    return ScriptedHosts.in("healthy")
        .both(node -> node.on("", 1, "not scripted"))
        .prints(command, output);
  }

  /// Returns the command line with more options.
  public List<String> commandWith(String... options) {
    return Stream.concat(command.stream(), Stream.of(options)).toList();
  }

  @Override
  public String toString() {
    return name;
  }
}
