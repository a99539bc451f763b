package futago.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.command.Secret;
import futago.operation.recover.RecoverySecrets;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.text.Texts;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoverySheetTest {
  private static RecoverySheet sheet(String offsite, Optional<Secret> password) throws Exception {
    String json =
        SpecWriter.write(ExampleSpec.recommended(PlatformName.DEBIAN_COROSYNC, ExampleSpec.WITNESS))
            .replace("\"keepDays\"", offsite + "\"keepDays\"");
    var secrets = new RecoverySecrets(Secret.of("ABCD0123".repeat(3)), Optional.empty(), password);
    return new RecoverySheet(
        SpecReader.parse(json), secrets, Texts.in(Locale.ENGLISH), LocalDate.EPOCH);
  }

  @Test
  void itHasTheKeyTheLocationItsPasswordAndTheCommands() throws Exception {
    RecoverySheet sheet =
        sheet("\"offsite\": \"s3://KEY@s3.test/pg?region=gra\",", Optional.of(Secret.of("a<b>&c")));

    assertThat(sheet.html())
        .contains(
            "<dd>ABCD-0123-ABCD-0123-ABCD-0123</dd>", "<dd>s3://KEY@s3.test/pg?region=gra</dd>")
        .contains("<dd>a&lt;b&gt;&amp;c</dd>", "futago recover-spec", "--replace-original");
  }

  @Test
  void withoutACopyItLeadsToTheThirdMachine() throws Exception {
    assertThat(sheet("", Optional.empty()).html())
        .contains("<dd>/srv/futago-backups</dd>", "The only backups", ExampleSpec.WITNESS)
        .doesNotContain("Password (");
  }

  @Test
  void itReplacesNoFile(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("sheet.html"), "mine");
    RecoverySheet sheet = sheet("", Optional.empty());

    assertThatThrownBy(() -> sheet.writeNew(file)).isInstanceOf(FileAlreadyExistsException.class);
    assertThat(file).hasContent("mine");
  }
}
