package futago.ui.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import futago.operation.build.HostReport;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.FencingSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.ReplicationSpec;
import futago.spec.SpecReader;
import futago.spec.WitnessSpec;
import futago.text.Message;
import futago.text.Texts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the form's fields for the replication network, fence devices and witness.
class ProtectionModelTest {
  private final ConnectModel model = new ConnectModel();

  @BeforeEach
  void example() {
    model.load(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
    model.safeguards().protection.set(Safeguards.Protection.WITNESS);
  }

  private void type(FormField field, String text) {
    model.text(field).set(text);
  }

  private FenceDeviceKind kind(String agent) {
    return FenceDeviceKind.ALL.stream()
        .filter(kind -> kind.agent().equals(agent))
        .findFirst()
        .orElseThrow();
  }

  private ClusterSpec spec() {
    return model.spec().get().orElseThrow();
  }

  private FencingSpec fencing(int node) {
    return spec().nodes().get(node).fencing().orElseThrow();
  }

  private List<String> problems(FormField field) {
    return model.problems().get().getOrDefault(field.path(), List.of()).stream()
        .map(Message::key)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"protected", "own-replication-network"})
  void whatWasOpenedComesOutWhole(String name) throws Exception {
    ClusterSpec opened = SpecReader.read(Path.of("src/test/resources/spec", name + ".json"));

    model.load(opened);

    assertThat(spec().nodes())
        .extracting(NodeSpec::replication, NodeSpec::fencing)
        .containsExactlyElementsOf(
            opened.nodes().stream().map(it -> tuple(it.replication(), it.fencing())).toList());
  }

  @Test
  void aSwitchThatIsWrittenInItsOwnWayStaysAsItIs() throws Exception {
    String file = Files.readString(Path.of("src/test/resources/spec/protected.json"));
    ClusterSpec opened =
        SpecReader.parse(file.replace("\"ip\": \"192.168.137.11\"", "\"ipaddr\": \"a b\\\"c\""));

    model.load(opened);

    assertThat(model.fenceDeviceKind(0).get()).isEqualTo(FenceDeviceKind.OTHER);
    assertThat(fencing(0)).isEqualTo(opened.firstNode().fencing().orElseThrow());
  }

  @Test
  void theSecondNodeFollowsTheFirstInTheKindAndKeepsWhatBothKindsHave() {
    model.choose(0, kind("fence_ipmilan"));
    type(FormField.fenceOption(0, "ip"), "192.168.137.11");
    type(FormField.fenceOption(0, "username"), "admin");
    type(FormField.fenceOption(1, "ip"), "192.168.137.12");
    assertThat(fencing(0).options())
        .isEqualTo(Map.of("ip", "192.168.137.11", "username", "admin", "lanplus", "1"));
    assertThat(fencing(1).agent()).isEqualTo("fence_ipmilan");

    model.choose(0, kind("fence_redfish"));
    type(FormField.fenceOption(1, "username"), "root");

    assertThat(fencing(0).options())
        .isEqualTo(Map.of("ip", "192.168.137.11", "username", "admin", "ssl_insecure", "1"));
    model.choose(0, FenceDeviceKind.OTHER);
    assertThat(model.text(FormField.fenceExtraOptions(0)).get())
        .isEqualTo("ip=192.168.137.11 username=admin");
    model.choose(0, FenceDeviceKind.NONE);
    assertThat(spec().hasFenceDevices()).isFalse();
  }

  @Test
  void aSecretOptionIsMaskedAndKeepsItsValueUntilItIsReplaced() {
    var fields = new HashMap<FormField, StringProperty>();
    var input =
        new FenceDeviceInput(
            0, field -> fields.computeIfAbsent(field, _ -> new SimpleStringProperty("")));
    input.load(
        Optional.of(
            new FenceDeviceDraft("fence_ipmilan", Map.of("hexadecimal_kg", "c0ffee42"), "")));
    StringProperty shown = fields.get(FormField.fenceExtraOptions(0));

    assertThat(shown.get()).isEqualTo("hexadecimal_kg=********");
    assertThat(input.draft().orElseThrow().options()).containsEntry("hexadecimal_kg", "c0ffee42");
    shown.set("hexadecimal_kg=beef");
    assertThat(input.draft().orElseThrow().options()).containsEntry("hexadecimal_kg", "beef");
  }

  @Test
  void theProxmoxPresetAddsTheOptionsThatTheAgentNeeds() {
    model.choose(0, kind("fence_pve"));
    for (int node = 0; node < 2; node++) {
      type(FormField.fenceOption(node, "ip"), "pve.example.com");
      type(FormField.fenceOption(node, "username"), "fence@pve");
      type(FormField.fenceOption(node, "plug"), "10" + node);
    }

    assertThat(fencing(1).options())
        .hasToString(
            "{ip=pve.example.com, plug=101, pve_node_auto=1, username=fence@pve, vmtype=qemu}");
    assertThat(fencing(1).secret()).contains("password");
  }

  @Test
  void aSwitchForOneNodeAloneIsSaidAtTheOther() {
    model.choose(0, kind("fence_gce"));
    model.choose(1, FenceDeviceKind.NONE);
    type(FormField.fenceOption(0, "plug"), "vm1");

    model.validateAll();

    assertThat(problems(FormField.fenceAgent(1))).containsExactly("spec.fencing.one");
  }

  @Test
  void whatASwitchNeedsIsMissedAtItsField() {
    model.safeguards().protection.set(Safeguards.Protection.FENCING);
    model.choose(0, kind("fence_virsh"));
    assertThat(model.problems().get()).isEmpty();
    assertThat(model.spec().get()).isEmpty();

    assertThat(model.validateAll()).contains(FormField.fenceOption(0, "ip"));

    assertThat(problems(FormField.fenceOption(1, "plug"))).containsExactly("ui.connect.missing");
  }

  @ParameterizedTest
  @CsvSource({
    "password=x, spec.fencing.secret",
    "api_key=x, spec.fencing.secret",
    "pcmk_host_list=alice, spec.fencing.ours",
    "lanplus=, spec.text.empty",
    "Ä=1, spec.fencing.option",
    "=1, spec.fencing.option",
  })
  void ofSeveralOptionsInOneLineItIsSaidWhichIsWrong(String options, String key) {
    model.choose(0, kind("fence_ipmilan"));
    type(FormField.fenceExtraOptions(0), "ipport=623 " + options);

    List<Message> wrong = model.problems().get().get(FormField.fenceExtraOptions(0).path());
    assertThat(wrong).hasSize(1);
    assertThat(Texts.in(Locale.ENGLISH).format(wrong.getFirst()))
        .contains(options.substring(0, options.indexOf('=')));
    assertThat(wrong.getFirst().toString()).contains(key);
  }

  @Test
  void aSecondNetworkNeedsBothNodes() {
    type(FormField.linkInterface(0), "eth1");
    type(FormField.linkAddress(0), "10.0.0.1");
    model.validateAll();
    assertThat(problems(FormField.linkInterface(1))).containsExactly("spec.replication.one");

    type(FormField.linkInterface(1), "eth1");
    type(FormField.linkAddress(1), "10.0.0.2");

    assertThat(spec().secondNode().replication()).contains(new ReplicationSpec("10.0.0.2", "eth1"));
  }

  @Test
  void aWitnessIsSetUpOrJoined() throws Exception {
    assertThat(spec().witness()).isEmpty();

    type(FormField.WITNESS, "192.168.137.9");
    assertThat(witness().ssh()).isPresent();
    type(FormField.Login.at("witness").user(), "");
    ClusterSpec byOwnLogin = spec();
    model.load(byOwnLogin);
    assertThat(spec()).as("opened as it stands").isEqualTo(byOwnLogin);
    assertThat(witness().ssh()).isPresent();

    type(FormField.WITNESS_LOGIN, "false");
    assertThat(witness().ssh()).isEmpty();

    type(FormField.WITNESS, "192.168.137");
    assertThat(problems(FormField.WITNESS)).isNotEmpty();
  }

  private WitnessSpec witness() {
    return spec().witness().orElseThrow();
  }

  @Test
  void aVirtualIpThatNoNetworkOfAHostHasIsSaidAtItsField() {
    model.checked(0, new NodeCheck.Found(report("192.168.137.101", 24)));
    assertThat(problems(FormField.ADDRESS)).isEmpty();

    model.checked(0, new NodeCheck.Found(report("192.168.137.101", 26)));

    assertThat(problems(FormField.ADDRESS)).containsExactly("ui.connect.virtual-ip.nowhere");
  }

  @Test
  void everyKindAndFieldOfTheListHasAName() {
    Texts texts = Texts.in(Locale.JAPANESE);
    assertThat(FenceDeviceKind.ALL).hasSizeGreaterThan(8);
    for (FenceDeviceKind kind : FenceDeviceKind.ALL) {
      assertThat(texts.has(kind.title())).as(kind.title()).isTrue();
      for (String option : kind.fields().keySet()) {
        assertThat(texts.has(kind.nameOf(option).orElseThrow())).as(option).isTrue();
      }
    }
  }

  @Test
  void onlyANewClusterOnVirtualMachinesGetsALongerPause() {
    model.checked(0, new NodeCheck.Found(report("192.168.137.101", 24)));
    model.checked(0, virtualMachine("pacemaker 2.1.5"));
    assertThat(model.text(FormField.PAUSE).get()).isEmpty();

    model.checked(0, virtualMachine());

    assertThat(model.spec().get().orElseThrow().failover().toleratedPauseSeconds()).contains(10);
  }

  @Test
  void aClearedPauseIsNotProposedAgain() {
    model.checked(0, virtualMachine());
    model.text(FormField.PAUSE).set("");

    model.checked(1, virtualMachine());

    assertThat(model.text(FormField.PAUSE).get()).isEmpty();
  }

  private static NodeCheck virtualMachine(String... installed) {
    return new NodeCheck.Found(
        new HostReport(
            "alice",
            "alice",
            "Debian",
            Reports.debian(12),
            true,
            1994,
            List.of(),
            List.of(),
            Duration.ZERO,
            List.of(installed),
            true));
  }

  private static HostReport report(String address, int prefix) {
    return new HostReport(
        "alice",
        "alice",
        "Debian GNU/Linux 12 (bookworm)",
        Reports.debian(12),
        true,
        1994,
        List.of(),
        List.of(new HostReport.Interface("eth0", address, prefix)),
        Duration.ZERO,
        List.of(),
        false);
  }
}
