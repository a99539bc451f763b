package futago.operation.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.operation.build.ShareMount.Protocol;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShareMountTest {
  @ParameterizedTest
  @CsvSource({
    "NFS, ｎａｓ, volume1/pg, /mnt/backup/, nas:/volume1/pg /mnt/backup nfs",
    "NFS, [fd00::9], /, /srv/pg, [fd00::9]:/ /srv/pg nfs",
    "SMB, \\\\nas, My Backups\\pg, /mnt/backup, //nas/My\\040Backups/pg /mnt/backup cifs"
  })
  void theFstabLineHasSixColumnsAndCannotBlockTheBoot(
      Protocol protocol, String server, String export, String directory, String start) {
    String line = ShareMount.of(protocol, server, export, directory).orElseThrow().fstabLine();
    assertThat(line).startsWith(start + " ");
    assertThat(line.split(" ", -1)).hasSize(6);
    assertThat(line.split(" ", -1)[3].split(","))
        .contains("nofail", "_netdev", "x-systemd.automount");
  }

  @ParameterizedTest
  @CsvSource({
    "'', pg, /mnt/backup",
    "my nas, pg, /mnt/backup",
    "nas, '', /mnt/backup",
    "nas, pg, /var/lib",
    "nas, pg, /mnt",
    "nas, pg, /mnt/../etc"
  })
  void incompleteInputAndSystemDirectoriesAreNotMounted(
      String server, String export, String directory) {
    for (Protocol protocol : Protocol.values()) {
      assertThat(ShareMount.of(protocol, server, export, directory)).isEmpty();
    }
  }

  @Test
  void aWindowsDomainGetsItsOwnLineAndThePasswordIsKeptAsTyped() {
    assertThat(ShareMount.credentials(" OFFICE\\backup ", " a,b\\c").reveal())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("domain=OFFICE\nusername=backup\npassword= a,b\\c\n");
  }
}
