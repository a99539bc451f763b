package futago.ui.settings;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.BackupRepository;
import java.util.List;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepositoryInputTest {
  private final StringProperty location = new SimpleStringProperty("");
  private final RepositoryInput input = new RepositoryInput(location, BackupRepository.Kind.SFTP);

  @ParameterizedTest
  @CsvSource({
    "SFTP, nas:2222, backup, /srv/pg, sftp://backup@nas:2222/srv/pg",
    "SFTP, ｎａｓ, backup, srv/pg, sftp://backup@nas/srv/pg",
    "S3, https://s3.example.com/, AKIA1, bucket/pg, s3://AKIA1@s3.example.com/bucket/pg",
    "HOST, [fd00::9], pgbackrest, /var/lib/pg, pgbackrest://pgbackrest@[fd00::9]/var/lib/pg",
    "SHARE, ignored, ignored, /mnt/nas, /mnt/nas"
  })
  void thePartsMakeAValidLocation(
      BackupRepository.Kind kind, String server, String user, String path, String expected) {
    input.kind().set(kind);
    input.server().set(server);
    input.user().set(user);
    input.path().set(path);
    assertThat(location.get()).isEqualTo(expected);
    assertThat(BackupRepository.parse(expected).map(BackupRepository::kind)).contains(kind);
  }

  @Test
  void aPastedLocationFillsInThePartsAndStaysAsItIs() {
    location.set("backup@nas:/srv/pg");
    assertThat(List.of(input.server().get(), input.user().get(), input.path().get()))
        .containsExactly("nas", "backup", "/srv/pg");
    assertThat(location.get()).isEqualTo("backup@nas:/srv/pg");

    location.set("s3://AKIA1@minio:9000/bucket");
    assertThat(input.kind().get()).isEqualTo(BackupRepository.Kind.S3);
    assertThat(List.of(input.server().get(), input.path().get()))
        .containsExactly("minio:9000", "bucket");
  }

  @Test
  void choosingAKindAloneConfiguresNoBackups() {
    input.kind().set(BackupRepository.Kind.S3);
    assertThat(location.get()).isEmpty();
  }
}
