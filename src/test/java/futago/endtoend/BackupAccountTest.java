package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Content;
import futago.command.Run;
import futago.command.Secret;
import futago.remote.ssh.SshKeys;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What the nodes' key for the backups opens on the witness, with the real OpenSSH.
@Tag("tools")
@Timeout(180)
class BackupAccountTest {
  private static final String KEYS = "/home/futago-backup/.ssh/authorized_keys";
  private static final String LOGIN =
      "-F none -i /run/key -o BatchMode=yes -o StrictHostKeyChecking=no"
          + " -o UserKnownHostsFile=/dev/null futago-backup@10.77.0.9";
  private static final String WRITE = "put /etc/hostname /srv/futago-backups/file";

  private final Secret key = SshKeys.generate();
  private QuorumHosts hosts;

  @BeforeEach
  void startHosts() throws Exception {
    hosts = new QuorumHosts();
    hosts.witness.sh("for each in /home /srv; do mount -t tmpfs -o mode=755 tmpfs $each; done");
    hosts.startSshServer();
    hosts.alice.run(
        Run.script("umask 077; { cat; echo; } >/run/key")
            .withInput(new Content.Text(new String(key.reveal(), StandardCharsets.UTF_8))));
  }

  @AfterEach
  void stopHosts() throws Exception {
    hosts.close();
  }

  @Test
  void theKeyOpensNoShellAndWorksOnlyFromANode() throws Exception {
    assertThat(hosts.admitBackups("pgha", key)).isEqualTo("done");

    assertThat(sftp("", WRITE)).isTrue();
    assertThat(hosts.alice.run(Run.script("ssh " + LOGIN + " id")).output()).doesNotContain("uid=");
    assertThat(sftp("", "put /etc/hostname " + KEYS)).isFalse();
    assertThat(sftp("", "rename .ssh other")).isFalse();
    assertThat(sftp("", "symlink /etc /srv/futago-backups/link")).isFalse();

    hosts.alice.sh("ip addr add 10.77.0.50/24 dev eth0");
    assertThat(sftp("-o BindAddress=10.77.0.50", "ls")).isFalse();
  }

  @Test
  void theKeyOfARehearsalOnlyReadsUntilItExpiresOrTheNextOneComes() throws Exception {
    Secret production = SshKeys.generate();
    assertThat(hosts.admitBackups("pgha", production)).isEqualTo("done");
    hosts.witness.sh("install -o futago-backup /etc/hostname /srv/futago-backups/file");
    String read = "get /srv/futago-backups/file /run/file";

    hosts.admitRehearsal(key);

    assertThat(hosts.admitBackups("pgha", production)).isEqualTo("done");
    assertThat(sftp("", read)).isTrue();
    assertThat(sftp("", WRITE)).isFalse();
    assertThat(sftp("", "rm /srv/futago-backups/file")).isFalse();
    assertThat(hosts.alice.run(Run.script("ssh " + LOGIN + " id")).output()).doesNotContain("uid=");

    hosts.witness.sh("sed -i 's/expiry-time=\"..../expiry-time=\"2020/' " + KEYS);
    assertThat(sftp("", read)).isFalse();

    hosts.admitRehearsal(SshKeys.generate());
    assertThat(hosts.witness.sh("cat " + KEYS).lines()).hasSize(2);
    assertThat(sftp("", read)).isFalse();
  }

  /// The account is as 1.0.0 made it, with the key of a retired host and that of another cluster.
  @Test
  void anOlderAccountLosesItsShellAndItsOldKeysButNoBackup() throws Exception {
    String other = "restrict,port-forwarding ssh-ed25519 OTHER futago-pgha-2";
    hosts.witness.sh(
        """
        useradd --system --user-group --create-home --shell /bin/sh --password '*' futago-backup
        install -d -o futago-backup -m 700 /srv/futago-backups ~futago-backup/.ssh
        printf '%%s\\n' 'restrict,port-forwarding ssh-ed25519 OLD futago-pgha' '%s' \\
          'restrict,port-forwarding %s futago-pgha' >%s
        mkdir /srv/futago-backups/archive; echo wal >/srv/futago-backups/archive/old
        chown -R futago-backup: /srv/futago-backups ~futago-backup
        """
            .formatted(other, SshKeys.publicKeyOf(key).orElseThrow(), KEYS));
    assertThat(hosts.alice.sh("ssh " + LOGIN + " id")).contains("uid=");

    assertThat(hosts.admitBackups("pgha", key)).isEqualTo("done");

    assertThat(hosts.alice.run(Run.script("ssh " + LOGIN + " id")).output()).doesNotContain("uid=");
    assertThat(hosts.witness.sh("cat " + KEYS)).contains(other).doesNotContain("OLD");
    assertThat(sftp("", "get /srv/futago-backups/archive/old /run/file")).isTrue();
    String written = hosts.witness.sh("stat -c %y " + KEYS);
    assertThat(hosts.admitBackups("pgha", key)).isEqualTo("done");
    assertThat(hosts.witness.sh("stat -c %y " + KEYS)).isEqualTo(written);

    assertThat(hosts.admitBackups("pgha", SshKeys.generate())).isEqualTo("done");
    assertThat(sftp("", "ls")).isFalse();
  }

  @Test
  void nodesBehindNatAreAdmittedAtTheAddressThatTheWitnessSees() throws Exception {
    hosts.alice.sh("ip addr add 10.77.0.50/24 dev eth0");
    hosts.witness.sh(
        """
        printf '#!/bin/sh\\necho "        Client address:         ::ffff:10.77.0.50:41000"\\n' \\
          >/usr/local/sbin/corosync-qnetd-tool
        chmod 755 /usr/local/sbin/corosync-qnetd-tool
        """);

    assertThat(hosts.admitBackups("pgha", key)).isEqualTo("done");

    assertThat(sftp("-o BindAddress=10.77.0.50", WRITE)).isTrue();
  }

  private boolean sftp(String options, String command) throws Exception {
    String script = "echo '%s' | sftp -b - %s %s".formatted(command, options, LOGIN);
    return hosts.alice.run(Run.script(script)).status() == 0;
  }
}
