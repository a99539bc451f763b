package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Suite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Uses the lab's third machine as the cluster's backup repository. `-Dfutago.lab.repository`
/// selects the [Access]. The default is SFTP, or a share on Debian 12, whose pgBackRest lacks SFTP.
record LabNas(LabCluster cluster) {
  enum Access {
    SFTP,
    /// An NFS mount.
    SHARE,
    /// The machine runs pgBackRest itself.
    HOST
  }

  static final String KEY = "7Q2M-K9XD-4TRB-W6HC-0NZF-1VGJ-8PYS";
  static final String DIRECTORY = "/srv/nas/pg";
  static final ZoneId ZONE = ZoneId.of("Asia/Tokyo");
  static final Access ACCESS =
      Access.valueOf(
          System.getProperty(
                  "futago.lab.repository", LabCluster.SUITE == Suite.BOOKWORM ? "share" : "sftp")
              .toUpperCase(Locale.ROOT));

  /// Starts the backup service as its timer would, and waits until its drill has succeeded.
  static final String RUN_SCHEDULED_DRILL =
      """
      systemctl start futago-backup.service &&
      cd /run/futago-backup.drill && flock --shared --timeout 600 lock cat log &&
      grep -qx 0 exit-status
      """;

  private static final String ADDRESS = "192.168.137.9";

  boolean bySftp() {
    return ACCESS == Access.SFTP;
  }

  boolean runsPgbackrest() {
    return ACCESS == Access.HOST;
  }

  boolean isShare() {
    return ACCESS == Access.SHARE;
  }

  void setUp() throws Exception {
    cluster.lab().addWitness();
    run(LabCluster.installCommand("e2fsprogs"));
    run("mkfs.ext4 -q -m 0 -L nas /dev/vdb && mount -m /dev/vdb /srv/nas");
    run("echo 'LABEL=nas /srv/nas ext4 defaults 0 0' >>/etc/fstab");
    run("install -d -m 777 -o nosudo " + DIRECTORY);
    if (runsPgbackrest()) {
      run(LabCluster.installCommand("pgbackrest"));
    }
    if (isShare()) {
      run(LabCluster.installCommand("nfs-kernel-server"));
      run("echo \"/srv/nas 192.168.137.0/24(rw,no_subtree_check)\" >/etc/exports && exportfs -a");
      cluster.runOnBothOrFail(LabCluster.installCommand("nfs-common"));
      cluster.runOnBothOrFail(
          "grep -q /srv/nas /etc/fstab || { echo '%s:/srv/nas /srv/nas nfs lookupcache=none,actimeo=1 0 0' >>/etc/fstab && mount -m /srv/nas; }"
              .formatted(ADDRESS));
    }
  }

  void run(String command) throws Exception {
    cluster.runOrFail("witness", command);
  }

  /// Returns whether an ordinary program on the node can read every file on the share.
  boolean isReadableOn(String node) throws Exception {
    String read = "runuser -u postgres -- find " + DIRECTORY + " -type f -exec head -c 1 {} +";
    return cluster
        .on(node, "cd / && timeout -s KILL 60 " + read + " >/dev/null && echo readable")
        .equals("readable");
  }

  /// Recreates all machines and restores only the repository's files.
  void recreateMachinesKeepingRepository() throws Exception {
    cluster.lab().powerOff("alice");
    cluster.lab().powerOff("bob");
    // tar cannot open files that NFS has delegated to a client.
    run(isShare() ? "systemctl stop nfs-server" : "true");
    var kept = Path.of("target/lab/nas.tar").toFile();
    assertThat(tar("-c pg").redirectOutput(kept).start().waitFor()).isZero();
    cluster.lab().down(false);
    cluster.lab().up();
    setUp();
    assertThat(tar("-x").redirectInput(kept).start().waitFor()).isZero();
  }

  private ProcessBuilder tar(String what) throws Exception {
    return new ProcessBuilder(
        cluster.lab().sshCommand("witness", List.of("tar --numeric-owner -C /srv/nas " + what)));
  }

  /// Runs a `futago` subcommand with backups configured and asserts its exit status.
  String futago(int status, String command, String... more) throws Exception {
    return futago(KEY, DIRECTORY, status, command, more);
  }

  String futago(String key, String directory, int status, String command, String... more)
      throws Exception {
    var result =
        cluster.futagoWith(environment(key), LabCluster.words(command, spec(directory), more));
    assertThat(result.status()).as(result.output()).isEqualTo(status);
    assertThat(result.output()).doesNotContain(KEY, KEY.replace("-", ""));
    return result.output();
  }

  /// Returns the environment for `futago`, with a time zone that is deliberately not UTC.
  static Map<String, String> environment(String key) {
    return Map.of(
        "FUTAGO_POSTGRES_PASSWORD",
        LabCluster.PASSWORD,
        "FUTAGO_BACKUP_KEY",
        key,
        "TZ",
        ZONE.getId());
  }

  /// Writes a spec file that uses the given directory as its backup repository.
  Path spec(String directory) throws Exception {
    String scheme = runsPgbackrest() ? "pgbackrest" : "sftp";
    String to = isShare() ? directory : scheme + "://nosudo@" + ADDRESS + directory;
    Path spec = Path.of("target/lab/backup.json");
    Files.writeString(
        spec,
        Files.readString(cluster.spec())
            .replaceFirst(
                "\\{",
                "{\"backup\": {\"to\": \"%s\", \"identity\": \"%s\"},"
                    .formatted(to, cluster.lab().files().identity())));
    return spec;
  }
}
