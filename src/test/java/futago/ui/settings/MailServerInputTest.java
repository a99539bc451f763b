package futago.ui.settings;

import static org.assertj.core.api.Assertions.assertThat;

import futago.ui.settings.MailServerInput.Encryption;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailServerInputTest {
  private final StringProperty url = new SimpleStringProperty("");
  private final MailServerInput input = new MailServerInput(url);

  @ParameterizedTest
  @CsvSource({
    "mail, mail, smtp://mail:587",
    "ｍａｉｌ:465, mail, smtps://mail:465",
    "SMTPS://mail:2465/, mail, smtps://mail:2465",
    "smtp://mail, mail, smtp://mail",
    "fd00::25, [fd00::25], smtp://[fd00::25]:587",
    "smtp://[fd00::9]:25, [fd00::9], smtp://[fd00::9]:25"
  })
  void theHostPartAcceptsANameOrAUrl(String typed, String host, String expected) {
    input.host().set(typed);
    assertThat(url.get()).isEqualTo(expected);
    input.tidyHost();
    assertThat(input.host().get()).isEqualTo(host);
    assertThat(url.get()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "smtp://mail, '', STARTTLS",
    "smtp://mail:465, 465, TLS",
    "smtps://mail:587, 587, TLS",
    "mail:2525, 2525, STARTTLS"
  })
  void aStoredUrlFillsInThePartsAndIsNotRewritten(
      String stored, String port, Encryption encryption) {
    url.set("smtps://earlier:1");
    url.set(stored);
    assertThat(input.host().get()).isEqualTo("mail");
    assertThat(input.port().get()).isEqualTo(port);
    assertThat(input.encryption().get()).isEqualTo(encryption);
    assertThat(url.get()).isEqualTo(stored);
  }

  @Test
  void aWellKnownPortAndTheEncryptionFollowEachOther() {
    input.host().set("mail");
    input.encryption().set(Encryption.TLS);
    assertThat(url.get()).isEqualTo("smtps://mail:465");
    input.port().set("25");
    assertThat(url.get()).isEqualTo("smtp://mail:25");
    input.port().set("2525");
    input.encryption().set(Encryption.TLS);
    assertThat(url.get()).isEqualTo("smtps://mail:2525");
    input.host().set("");
    assertThat(url.get()).isEmpty();
  }
}
