package futago.ui.settings;

import static org.assertj.core.api.Assertions.assertThat;

import futago.operation.build.HostReport;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.spec.WitnessRepository;
import futago.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the wizard detects, proposes and requires.
class WizardModelTest {
  private static final TestResult PASSED = new TestResult(true, List.of());

  private final ConnectModel model = new ConnectModel();
  private final Safeguards safeguards = model.safeguards();
  private final List<CompletableFuture<TestResult>> tests = new ArrayList<>();
  private final List<FormField> corrections = new ArrayList<>();
  private final WizardModel wizard =
      new WizardModel(
          model,
          _ -> {
            tests.add(new CompletableFuture<>());
            return tests.getLast();
          });

  private void type(FormField field, String text) {
    model.text(field).set(text);
  }

  private void inspect(int host, int release, HostReport.Disk... disks) {
    String address = "192.168.1.1" + host;
    type(FormField.hostAddress(host), address);
    model.checked(
        host,
        new NodeCheck.Found(Reports.of("DB" + host + ".office.example", address, release, disks)));
  }

  private void typeFiveValues(int release) {
    for (int host = 0; host <= ConnectModel.WITNESS; host++) {
      inspect(host, release, Reports.empty("/dev/sdb"));
    }
    type(FormField.ADDRESS, "192.168.0.50");
    type(AlertFields.MAIL, "it@office.example");
  }

  private ClusterSpec spec() {
    return model.spec().get().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"12, 15, pgbackrest", "13, 17, sftp"})
  void fiveValuesDescribeTheRecommendedCluster(int release, String version, String scheme) {
    typeFiveValues(release);

    assertThat(model.validateAll()).isEmpty();
    assertThat(spec().secondNode().name()).isEqualTo("db1");
    assertThat(spec().secondNode().interfaceName()).isEqualTo("ens18");
    assertThat(spec().diskOf(spec().secondNode())).isEqualTo(new DiskSpec.Device("/dev/sdb"));
    assertThat(spec().virtualIp().prefix()).isEqualTo(23);
    assertThat(spec().postgresql().version()).isEqualTo(version);
    assertThat(spec().failover().toleratedPauseSeconds()).contains(10);
    assertThat(spec().backup().orElseThrow().to()).startsWith(scheme + "://");
    assertThat(WitnessRepository.isUsedBy(spec())).isTrue();
    assertThat(spec().alerts().channels().getFirst().mail().orElseThrow().by())
        .isEqualTo("smtp://smtp.office.example:587");
    assertThat(Texts.in(Locale.ENGLISH).format(new Review(spec(), model).duration()))
        .contains("fail over from the start", "200");
  }

  @Test
  void aDiskIsProposedOnlyIfItIsTheOnlyEmptyOne() {
    var used =
        new HostReport.Disk("/dev/sdc", 1L << 40, Optional.of("xfs"), Optional.empty(), false);
    inspect(0, 13, used, Reports.empty("/dev/zram0"), Reports.empty("/dev/sdb"));
    assertThat(model.value(FormField.nodeDisk(0))).contains("/dev/sdb");

    inspect(0, 13, Reports.empty("/dev/sdb"), Reports.empty("/dev/sdd"));
    assertThat(model.value(FormField.nodeDisk(0))).isEmpty();

    inspect(0, 13, used);
    assertThat(model.value(FormField.nodeDisk(0))).isEmpty();
  }

  @Test
  void detectionNeverReplacesTypedValues() {
    type(FormField.VERSION, "16");
    type(FormField.nodeName(0), "alice");
    typeFiveValues(12);

    assertThat(spec().firstNode().name()).isEqualTo("alice");
    assertThat(spec().postgresql().version()).isEqualTo("16");
    assertThat(spec().backup().orElseThrow().to()).startsWith("sftp://");
  }

  @Test
  void theOtherMachinesGetTheFirstLogin() {
    type(FormField.login(0).user(), "admin");
    typeFiveValues(13);

    assertThat(spec().hosts())
        .hasSize(3)
        .allMatch(host -> host.ssh().sudo() && host.ssh().user().equals(Optional.of("admin")));
  }

  @Test
  void debian12CannotBackUpToAThirdMachineWithAnotherRelease() {
    typeFiveValues(12);
    inspect(ConnectModel.WITNESS, 13);

    assertThat(model.validateAll()).contains(FormField.BACKUP);
  }

  @Test
  void eachSafeguardMustBeDeclinedExplicitly() {
    typeFiveValues(13);
    type(FormField.WITNESS, "");
    type(AlertFields.MAIL, "");

    assertThat(model.validateAll()).contains(FormField.WITNESS);
    safeguards.protection.set(Safeguards.Protection.NONE);
    assertThat(model.validateAll()).contains(FormField.BACKUP);
    safeguards.backups.set(Safeguards.Backups.NONE);
    assertThat(model.validateAll()).contains(AlertFields.MAIL);
    safeguards.alerts.set(Safeguards.Alerts.NONE);
    assertThat(model.validateAll()).isEmpty();
    assertThat(new Review(spec(), model).failures()).filteredOn(line -> !line.isGood()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 13})
  void aSavedClusterKeepsItsSettingsAfterItsHostsWereUpgraded(int release) {
    typeFiveValues(release);
    ClusterSpec saved = spec();

    model.load(saved);
    assertThat(spec()).isEqualTo(saved);
    inspect(0, 13, Reports.empty("/dev/sdc"));

    assertThat(spec()).isEqualTo(saved);
    assertThat(safeguards.backups.get()).isEqualTo(Safeguards.Backups.WITNESS);
  }

  @Test
  void anUnprotectedClusterOpensAsItIsButItsDraftIsAskedAgain() {
    model.load(ExampleSpec.template(PlatformName.DEBIAN_COROSYNC));
    assertThat(model.validateAll()).isEmpty();

    var draft = new ConnectModel();
    draft.load(model.draftJson().getValue());

    assertThat(draft.spec().get()).contains(spec());
    assertThat(draft.validateAll()).contains(FormField.WITNESS);
  }

  @Test
  void theFirstPageNeedsOnlyTheAddresses() {
    type(FormField.nodeAddress(0), "192.168.1.10");
    wizard.next(corrections::add);
    assertThat(corrections).containsExactly(FormField.nodeAddress(1));
    assertThat(model.problems().get()).hasSize(1);

    type(FormField.nodeAddress(1), "192.168.1.11");
    wizard.next(corrections::add);
    assertThat(tests).hasSize(1);
  }

  @Test
  void onlyAPassedTestOfTheCurrentAnswersTurnsThePage() {
    typeFiveValues(13);
    wizard.show(WizardPage.DISK);
    wizard.next(corrections::add);
    tests.getLast().complete(TestResult.failed());
    assertThat(wizard.page().get()).isEqualTo(WizardPage.DISK);

    wizard.next(corrections::add);
    type(FormField.ADDRESS, "192.168.0.51");
    tests.getLast().complete(PASSED);
    assertThat(wizard.page().get()).isEqualTo(WizardPage.DISK);

    wizard.next(corrections::add);
    tests.getLast().complete(PASSED);
    assertThat(wizard.page().get()).isEqualTo(WizardPage.PROTECTION);

    type(FormField.WITNESS, "192.168.1.9");
    assertThat(wizard.isAccepted(WizardPage.DISK)).isTrue();
    type(FormField.nodeDisk(1), "/dev/sdc");
    assertThat(wizard.isAccepted(WizardPage.DISK)).isFalse();
  }
}
