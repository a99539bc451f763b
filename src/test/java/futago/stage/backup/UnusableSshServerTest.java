package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.BackupExample;
import futago.command.LocalShell;
import futago.command.Run;
import futago.command.Secret;
import futago.platform.program.BackupCause;
import futago.platform.program.BackupProgram;
import futago.text.Texts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the repository check against a real OpenSSH server, in namespaces of its own. The account
/// `nas` owns `/mnt/volume1/pg`.
@Tag("tools")
class UnusableSshServerTest {
  private static final String SERVER =
      """
      ip link set lo up; mount -t tmpfs tmpfs /run; mkdir -m 755 /run/sshd
      mount -t tmpfs -o mode=755 tmpfs /mnt; install -m 644 "$1/login.pub" /mnt/allowed; cd /mnt
      install -d -o 926 home volume1/pg; ssh-keygen -q -t ed25519 -N '' -f host-key
      sftp() { echo "Subsystem sftp ${1:-internal-sftp}" >>config; }
      with() { echo "$*" >>config; }
      jail() { sftp; with ChrootDirectory /mnt/volume1; }
      shell=/bin/bash; : >config; eval "$2"; shift 2
      { cat /etc/passwd; echo "nas:*:926:926::/mnt/home:$shell"; } >passwd; mount --bind passwd /etc/passwd
      /usr/sbin/sshd -f config -h /mnt/host-key -o ListenAddress=127.0.0.1 -o AuthorizedKeysFile=/mnt/allowed \\
        -o StrictModes=no -o PidFile=/mnt/pid
      timeout 20 sh -c 'until [ -s pid ]; do sleep 0.05; done'
      "$@"
      """;
  private static final String SFTP = "sftp://nas@127.0.0.1";

  @TempDir private Path directory;
  private Duration timeout = Duration.ofSeconds(15);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          :                                                          | /mnt/volume1/pg     | Enable SFTP
          echo No space left >motd; with Banner /mnt/motd            | /mnt/volume1/pg     | Enable SFTP
          sftp /missing/sftp-server                                  | /mnt/volume1/pg     | allow this account to use SFTP
          sftp /usr/lib/openssh/sftp-server; shell=/usr/sbin/nologin | /mnt/volume1/pg     | refuses the account (This account is
          sftp /usr/lib/openssh/sftp-server; shell=/bin/false        | /mnt/volume1/pg     | usable login shell
          jail; chown 926 volume1                                    | /pg                 | ChrootDirectory
          sftp; with DenyUsers nas                                   | /mnt/volume1/pg     | rejected the credentials
          sftp /usr/lib/openssh/sftp-server; echo echo Welcome >home/.bashrc | /mnt/volume1/pg | prints "Welcome" at login
          sftp; with ForceCommand echo Use the web interface         | /mnt/volume1/pg     | prints "Use the web interface"
          jail                                                       | /volume1/pg         | probably /pg.
          jail                                                       | /share/DATA/pg/new  | probably /pg/new.
          jail; mv volume1/pg 'volume1/my pg'                        | /volume1/my pg      | probably /my pg.
          jail; mkdir volume1/photo                                  | /volume1/backup     | This account sees: /pg /photo
          jail                                                       | /pg/new             | create it first
          sftp                                                       | /mnt/volume1/tmp    | create it first
          jail; chown 0 volume1/pg                                   | /pg                 | not writable
          sftp; with Port 23                                         | /mnt/volume1/pg     | cannot be reached
          """)
  void eachSftpProblemGetsItsOwnAdvice(String server, String path, String advice) throws Exception {
    assertThat(advice(server, SFTP + path)).contains(advice);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jail",
        "jail; shell=/usr/sbin/nologin",
        "jail; echo Permission denied to strangers. Connection closed. >motd; with Banner /mnt/motd"
      })
  void aWorkingServerPasses(String server) throws Exception {
    LocalShell.Result result = check(server, SFTP + "/pg");

    assertThat(result.output()).as(result.error()).matches("free \\d+\nempty\n");
  }

  @Test
  void aServerThatHangsAfterTheLoginIsSlow() throws Exception {
    timeout = Duration.ofSeconds(1);

    assertThat(advice("sftp 'sleep 60'", SFTP + "/pg")).contains("did not respond in time");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shell=/usr/sbin/nologin             | refuses the account
          shell=/bin/false                    | refuses the account
          with ForceCommand internal-sftp     | refuses the account
          echo echo Welcome >home/.bashrc     | prints "Welcome
          chmod 0 volume1/pg                  | not writable
          """)
  void aRepositoryHostGetsTheSameAdvice(String server, String advice) throws Exception {
    assertThat(advice(server, "pgbackrest://nas@127.0.0.1/mnt/volume1/pg")).contains(advice);
  }

  @Test
  void aRepositoryHostMayPrintToStandardError() throws Exception {
    String server =
        """
        echo 'echo Welcome >&2; pgbackrest() { echo pgBackRest 2.55; }' >home/.bashrc
        mkdir bin; printf '#!/bin/sh\\necho pgBackRest 2.55\\n' >bin/pgbackrest; chmod +x bin/*; PATH=/mnt/bin:$PATH
        """;

    assertThat(check(server, "pgbackrest://nas@127.0.0.1/mnt/volume1/pg").output())
        .matches("free \\d+\nempty\n");
  }

  private String advice(String server, String to) throws Exception {
    LocalShell.Result result = check(server, to);
    assertThat(result.status()).as(result.output()).isOne();
    String error = BackupProgram.errorMessage(result.error()).orElse(result.error());
    return Texts.in(Locale.ENGLISH).format(BackupCause.of(error).on("alice"));
  }

  private LocalShell.Result check(String server, String to) throws Exception {
    var shell = new LocalShell("sh", directory);
    Path key = directory.resolve("login");
    shell.run(Run.asRoot("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString()));
    var secrets = new BackupSecrets(Secret.of(""), Secret.of(Files.readString(key).strip()));
    Run check =
        new BackupFiles(
                BackupExample.spec("{\"to\": \"%s\", \"identity\": \"%s\"}".formatted(to, key)))
            .checkRepository(secrets, "try", "trial", timeout);
    // The end of the PID namespace ends the server.
    var argv = new ArrayList<>(List.of("unshare", "-mnpf", "--kill-child", "--mount-proc"));
    argv.addAll(List.of("sh", "-ec", SERVER, "-", directory.toString(), server));
    argv.addAll(check.argv());
    return shell.run(Run.asRoot(argv).withInput(check.input()));
  }
}
