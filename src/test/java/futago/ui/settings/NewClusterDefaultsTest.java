package futago.ui.settings;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.ClusterSpec;
import futago.spec.ContentSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/// The defaults that the wizard proposes, and where it proposes nothing.
class NewClusterDefaultsTest {
  private final ConnectModel model = new ConnectModel();

  private void describeCluster() {
    for (int host = 0; host <= ConnectModel.WITNESS; host++) {
      String address = "192.168.1.1" + host;
      model.text(FormField.hostAddress(host)).set(address);
      model.checked(
          host,
          new NodeCheck.Found(Reports.of("db" + host, address, 13, Reports.empty("/dev/sdb"))));
    }
    model.text(FormField.ADDRESS).set("192.168.1.50");
    model.text(AlertFields.MAIL).set("it@example.com");
  }

  private ClusterSpec spec() {
    return model.spec().get().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"13", "14", "15", "17", "18"})
  void aNewClusterSortsByTheUsersLanguage(String version) {
    describeCluster();
    model.text(FormField.VERSION).set(version);

    assertThat(spec().postgresql().content())
        .isEqualTo(ContentSpec.forNewCluster(version))
        .matches(ContentSpec::choosesLocale);
  }

  @Test
  void theWizardAndInitAgree() {
    describeCluster();
    ClusterSpec template = ExampleSpec.recommended(PlatformName.DEBIAN_COROSYNC, "192.168.1.12");

    assertThat(spec().usesTunnel()).isTrue();
    assertThat(spec().drbd().tunnel()).isEqualTo(template.drbd().tunnel());
    assertThat(spec().postgresql().version()).isEqualTo(template.postgresql().version());
    assertThat(spec().postgresql().access()).isEqualTo(template.postgresql().access());
    assertThat(spec().postgresql().content()).isEqualTo(template.postgresql().content());
    assertThat(spec().backup()).isEqualTo(template.backup());
  }

  @Test
  void theTalksPostgresqlGetsNothingThatItLacks() {
    model.text(FormField.VERSION).set("9.3");

    assertThat(model.draftJson().getValue().toString())
        .doesNotContain("sortLanguage", "otherSuperusers", "tunnel");
  }

  @Test
  void anExistingClusterKeepsItsLocale() {
    model.load(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
    model.checked(0, new NodeCheck.Found(Reports.of("alice", "192.168.137.101", 13)));

    assertThat(spec().postgresql().content()).isEqualTo(ContentSpec.UNSPECIFIED);
  }

  @Test
  void aDraftKeepsItsLanguageOrItsLackOfOne() {
    describeCluster();
    model.text(SortLanguageView.FIELD).set("Svenska");
    ObjectNode draft = model.draftJson().getValue().deepCopy();

    model.load(draft);
    assertThat(spec().postgresql().content().initdbOptions()).contains("--icu-locale=sv ");

    draft.withObject("/postgresql").remove("sortLanguage");
    model.load(draft);
    describeCluster();
    assertThat(spec().postgresql().content()).isEqualTo(ContentSpec.UNSPECIFIED);
  }

  @Test
  void theSshPortIsCarriedOverUnlessAMachineHasItsOwn() {
    model.text(FormField.login(1).port()).set("22");
    model.text(FormField.login(0).port()).set("2");
    model.text(FormField.login(0).port()).set("2222");
    describeCluster();

    assertThat(spec().secondNode().ssh().port()).contains(22);
    assertThat(spec().witness().orElseThrow().ssh().orElseThrow().port()).contains(2222);
    assertThat(spec().backup().orElseThrow().repository().port()).isEqualTo(2222);
  }
}
