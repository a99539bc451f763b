package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Secret;
import futago.operation.build.ShareMount;
import futago.operation.build.ShareMount.Protocol;
import futago.remote.RemoteNode;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.SshConnector;
import futago.remote.ssh.SshFiles;
import futago.spec.SpecReader;
import futago.text.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Mounts shares of a real NFS server and a real Samba server on a host that has neither client.
@Tag("lab")
class ShareMountLabTest {
  private static final String SERVER = "192.168.137.102";
  private static final String PASSWORD = "a,b c$d";
  private static final Secret LOGIN = ShareMount.credentials("nosudo", PASSWORD);

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.BLANK);

  private static LabCluster cluster;

  @TempDir Path home;

  @BeforeAll
  static void startServers() throws Exception {
    cluster = LAB.cluster();

    // The lab turns off dpkg's flushing, so a power cut would empty the newly installed programs.
    cluster.runOrFail("alice", "rm /etc/dpkg/dpkg.cfg.d/90futago-lab");
    cluster.runOrFail(
        "bob",
        """
        set -e
        apt-get -q update
        apt-get -qy --no-install-recommends install e2fsprogs nfs-kernel-server samba
        mkfs.ext4 -q /dev/vdb && mount -m /dev/vdb /srv/nas
        install -d -m 777 /srv/nas/nfs /srv/nas/smb
        echo '/srv/nas 192.168.137.0/24(rw,no_subtree_check)' >/etc/exports && exportfs -a
        printf '[My Backups]\\npath=/srv/nas/smb\\nwritable=yes\\n' >>/etc/samba/smb.conf
        yes '%s' | head -n 2 | smbpasswd -s -a nosudo
        systemctl restart smbd
        """
            .formatted(PASSWORD));
  }

  @Test
  void bothKindsAreMountedOnceAndReturnAfterAPowerCut() throws Exception {
    // Some editors save a file without its final line break.
    cluster.runOrFail("alice", "truncate -s -1 /etc/fstab");
    for (int pass = 0; pass < 2; pass++) {
      assertThat(mount(Protocol.NFS, SERVER, "/srv/nas/nfs", "/mnt/nfs", LOGIN)).isEmpty();
      assertThat(mount(Protocol.SMB, SERVER, "My Backups", "/mnt/smb", LOGIN)).isEmpty();
    }
    assertThat(cluster.on("alice", "grep '^[/0-9]*192.168' /etc/fstab").lines()).hasSize(2);
    assertThat(cluster.on("alice", "stat -c %a /etc/futago-share-*")).isEqualTo("600");
    assertThat(mount(Protocol.NFS, SERVER, "/srv/nas", "/mnt/nfs", LOGIN))
        .contains("backups.share.occupied");

    cluster.lab().powerOff("alice");
    cluster.lab().powerOn("alice");
    LabCluster.await(
        "alice is up", Duration.ofMinutes(10), () -> !cluster.runIfUp("alice", "id").isEmpty());
    cluster.runOrFail("alice", "runuser -u nobody -- touch /mnt/nfs/row /mnt/smb/row");
    cluster.runOrFail("bob", "ls /srv/nas/nfs/row /srv/nas/smb/row");
  }

  @Test
  void aShareThatCannotBeUsedLeavesFstabAlone() throws Exception {
    String before = shareConfiguration();
    Secret wrong = ShareMount.credentials("nosudo", "wrong");
    assertThat(mount(Protocol.SMB, SERVER, "My Backups", "/mnt/other", wrong))
        .contains("backups.share.refused");
    assertThat(mount(Protocol.NFS, SERVER, "/missing", "/mnt/other", LOGIN))
        .contains("backups.share.refused");
    assertThat(mount(Protocol.NFS, "192.168.137.77", "/srv/nas", "/mnt/other", LOGIN))
        .get()
        .isIn("backups.share.refused", "backups.share.timeout");
    cluster.runOrFail("alice", "mkdir /mnt/used && touch /mnt/used/.kept");
    assertThat(mount(Protocol.NFS, SERVER, "/srv/nas", "/mnt/used", LOGIN))
        .contains("backups.share.not-empty");

    assertThat(shareConfiguration()).isEqualTo(before);
    assertThat(cluster.on("alice", "ls /run /mnt")).doesNotContain("futago-share.", "other");
  }

  /// Returns `/etc/fstab`, and the names of its copies and of the credentials files.
  private static String shareConfiguration() throws Exception {
    return cluster.on("alice", "cat /etc/fstab; ls /etc | grep futago-share");
  }

  /// Returns the message key of the failure.
  private Optional<String> mount(
      Protocol protocol, String server, String export, String directory, Secret login)
      throws Exception {
    var connector =
        new SshConnector(
            new SshFiles(
                home,
                cluster.lab().writeSshConfig(),
                List.of(cluster.lab().files().knownHosts()),
                Optional.empty(),
                "root"));
    var alice = SpecReader.parse(Files.readString(cluster.spec())).firstNode();
    try (RemoteNode host = connector.connect(alice, Credentials.NONE, _ -> false)) {
      Optional<Message> failure =
          ShareMount.of(protocol, server, export, directory)
              .orElseThrow()
              .mountOn("alice", host, login);
      failure.ifPresent(why -> LabCluster.log(why.key() + " " + why.arguments()));
      return failure.map(Message::key);
    }
  }
}
