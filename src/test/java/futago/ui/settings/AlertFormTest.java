package futago.ui.settings;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Secret;
import futago.spec.AlertChannel;
import futago.stage.alert.AlertExample;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the alert fields of the cluster form.
class AlertFormTest {
  private final ConnectModel model = new ConnectModel();

  @BeforeEach
  void aFileWithTwoWebhooks() throws Exception {
    model.load(
        AlertExample.spec(
            """
            "alerts": [{"webhook": "https://hooks.slack.com/canary"}, {"webhook": "https://discord.com/canary"}]\
            """));
  }

  @Test
  void aSecretIsNeitherShownNorKeptAndStillReachesThePlan() {
    assertThat(model.text(AlertFields.WEBHOOK).get()).isEqualTo("https://hooks.slack.com/...");
    model.text(AlertFields.NTFY).set("canary");
    model.text(AlertFields.ALIVE).set("no address, canary");
    model.text(AlertFields.MAIL).set("it@example.com");
    model.text(AlertFields.BY).set("smtp://it:canary@mail");
    assertThat(model.draftJson().getValue().toString()).doesNotContain("canary");
    assertThat(model.problems().get())
        .containsOnlyKeys(AlertFields.ALIVE.path(), AlertFields.BY.path());

    model.text(AlertFields.ALIVE).set("");
    model.text(AlertFields.MAIL).set("");
    model.visited(AlertFields.NTFY);
    assertThat(model.text(AlertFields.NTFY).get()).isEqualTo("https://ntfy.sh/...");
    assertThat(ways().getLast().secretUrl()).contains(Secret.of("https://ntfy.sh/canary"));
  }

  @Test
  void anEntryWithoutFieldsStaysAsItIs() {
    model.text(AlertFields.WEBHOOK).set("");
    assertThat(ways()).map(AlertChannel::kind).containsExactly(AlertChannel.Kind.DISCORD);
  }

  private List<AlertChannel> ways() {
    return model.spec().get().orElseThrow().alerts().channels();
  }
}
