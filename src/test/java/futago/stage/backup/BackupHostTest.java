package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.platform.program.BackupCause;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests backups to a pgBackRest repository host, played by a private sshd on the loopback
/// interface.
@Tag("backups")
class BackupHostTest {
  private LocalDatabase here;

  @BeforeEach
  void aDatabaseAndAHost(@TempDir Path home) throws Exception {
    int port;
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    here = new LocalDatabase(home, "700m", "pgbackrest://postgres@127.0.0.1:" + port, server(port));
  }

  @AfterEach
  void nothingStays() throws Exception {
    here.end();
    here.must("kill $(cat sshd.pid)");
  }

  @Test
  void backupsGoThereAndWhatIsWrongIsNamed() throws Exception {
    assertThat(here.must("futago-backup make ''")).contains("progress:100").endsWith("F");
    assertThat(here.must("futago-backup drill $(futago-backup row)")).contains("result: proven");
    assertThat(here.trial()).matches("free \\d+\ndb-system-id=\\d+\ndb-version=15");

    here.must("echo 'now() { echo 9000000000; }' >usr/local/lib/futago-backup/z.sh");
    assertThat(here.cause("make ''")).isEqualTo("clock");
    here.must("rm usr/local/lib/futago-backup/z.sh");

    here.must("sed -i 's/^/restrict /' allowed");
    assertThat(tried()).isEqualTo("host-forward");
    assertThat(here.cause("make ''")).isEqualTo("host-forward");

    // Fake another pgBackRest version, both for `pgbackrest version` and in the remote protocol
    // greeting.
    here.must(
        """
        cat login.pub >allowed; rm bin/pgbackrest
        cat >bin/pgbackrest <<'END'
        #!/bin/sh
        [ "$1" = version ] || { echo '{"name":"pgBackRest","service":"remote","version":"2.44"}'; read -r _; exit; }
        echo pgBackRest 2.44
        END
        chmod 755 bin/pgbackrest
        """);
    assertThat(here.must("futago-backup -o 'pgbackrest version; :'"))
        .as("the version as the update reads it")
        .isEqualTo("pgBackRest 2.44");
    assertThat(tried()).isEqualTo("host-version");
    assertThat(here.cause("list")).isEqualTo("host-version");

    here.must("rm bin/pgbackrest");
    assertThat(tried()).isEqualTo("host-program");
    assertThat(here.cause("list")).isEqualTo("host-program");

    here.must("chmod 0 nas");
    assertThat(tried()).isEqualTo("denied");
    here.must(": >allowed");
    assertThat(tried()).isEqualTo("login");
    assertThat(here.cause("list")).isEqualTo("login");
  }

  @Test
  void theHostStoresTheSettingsAndTheTimeIndexAndOutlivesALabelFromTheFuture() throws Exception {
    here.must(
        """
        echo '{}' >etc/futago-backup/cluster.json; chmod a+r etc/futago-backup/cluster.json
        futago-backup make ''; cd nas/backup/pgha; ls cluster.json time-index
        $as mkdir backup.history/2070; $as touch backup.history/2070/20700101-000000F.manifest.gz
        """);

    assertThat(here.must("futago-backup make '' full")).contains("made\t20700101-");
    here.readRepository();
    assertThat(here.must("cut -d ' ' -f 4 disk/futago-backup/read").lines()).containsOnly("sound");
  }

  private static String server(int port) {
    return """
    for key in login host-key; do ssh-keygen -q -t ed25519 -N '' -f $key; done
    mkdir -p -m 755 bin /run/sshd; install -m 644 login.pub allowed
    for each in pgbackrest mktemp rm ls df tail cat date tar; do cp /usr/bin/$each bin/; done
    /usr/sbin/sshd -f /dev/null -h "$PWD/host-key" -o ListenAddress=127.0.0.1:%1$d -o "PidFile=$PWD/sshd.pid" \\
      -o "AuthorizedKeysFile=$PWD/allowed" -o StrictModes=no -o UsePAM=yes -o "SetEnv=PATH=$PWD/bin" -o AuthenticationMethods=publickey
    timeout 60 sh -c 'until futago-backup meet 127.0.0.1 %1$d; do sleep 0.1; done'
    """
        .formatted(port);
  }

  private String tried() throws Exception {
    return BackupCause.of(here.trial()).name();
  }
}
