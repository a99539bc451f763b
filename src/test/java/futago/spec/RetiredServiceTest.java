package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.AlertMessages;
import futago.stage.alert.AlertExample;
import futago.text.Texts;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the cautions about services that have ended. No server is contacted.
class RetiredServiceTest {
  @ParameterizedTest
  @CsvSource({
    "https://example.webhook.office.com/..., create a workflow",
    "<HTTPS://Example.Webhook.Office.com.:443/webhookb2/canary@canary/x>, create a workflow",
    "ｅｘａｍｐｌｅ.webhook.office.com/canary, create a workflow",
    "http://outlook.office.com/webhook/canary, create a workflow",
    "https://outlook.office365.com/webhook/canary, create a workflow",
    "https://example.webhook.office365.us/canary, create a workflow",
    "https://prod-12.japaneast.logic.azure.com:443/workflows/x?sig=canary, Copy the current URL",
    "https://prod-1.usgovtexas.logic.azure.us/canary, Copy the current URL",
    "https://:canary@notify-api.line.me/api/notify, LINE Notify is 2025-03-31",
    "https://media.guilded.gg/webhooks/canary, Guilded",
    "https://hooks.chime.aws/incomingwebhooks/canary, Amazon Chime",
    "https://api.eu.opsgenie.com/v1/json?apiKey=canary, Opsgenie"
  })
  void aRetiredWebhookOpensWithACaution(String url, String advice) throws Exception {
    assertThat(cautions("\"webhook\": \"%s\"".formatted(url)))
        .singleElement()
        .asString()
        .contains(advice)
        .doesNotContain("canary");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://default1.2.environment.api.powerplatform.com:443/x",
        "https://example.webhook.office.com.example.org/x",
        "https://mywebhook.office.com/x",
        "https://example.org/example.webhook.office.com/x",
        "https://api.line.me/x"
      })
  void aSimilarWebhookGetsNone(String url) throws Exception {
    assertThat(cautions("\"webhook\": \"%s\"".formatted(url))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "smtp://smtp-mail.outlook.com:587, true",
    "SMTP.Office365.com.:587/, true",
    "smtp-legacy.office365.com, true",
    "outlook.office365.com:587, true",
    "smtp.office365.us:587, true",
    "smtp.partner.outlook.cn:587, true",
    "smtp.live.com:587, true",
    "smtps://smtp.hotmail.com, true",
    "example-com.mail.protection.outlook.com:25, false",
    "smtp.olive.com:587, false",
    "outlook.com.example.org:587, false"
  })
  void microsoftsMailServersGetACautionOnlyWithALogin(String by, boolean expected)
      throws Exception {
    String entry = "\"mail\": \"it@outlook.com\", \"by\": \"%s\"".formatted(by);

    assertThat(cautions(entry + ", \"user\": \"it\"")).hasSize(expected ? 1 : 0);
    assertThat(cautions(entry)).isEmpty();
  }

  @Test
  void aMailServiceCanEndAltogether() throws Exception {
    assertThat(
            cautions(
                "\"mail\": \"it@example.com\", \"by\": \"smtp.mail.eu-west-1.awsapps.com:465\""))
        .singleElement()
        .asString()
        .contains("Amazon WorkMail");
  }

  @Test
  void aStoredConnectorKeepsTheKindThatItsSecretIsStoredUnder() throws Exception {
    assertThat(spec("\"webhook\": \"https://example.webhook.office.com/...\"").alerts().channels())
        .map(AlertChannel::kind)
        .containsExactly(AlertChannel.Kind.JSON);
  }

  private static ClusterSpec spec(String entry) throws InvalidSpecException {
    return AlertExample.spec("\"alerts\": [{" + entry + "}]");
  }

  private static List<String> cautions(String entry) throws InvalidSpecException {
    return AlertMessages.cautions(spec(entry)).stream()
        .map(Texts.in(Locale.ENGLISH)::format)
        .toList();
  }
}
