package futago.practice.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.spec.ClusterSpec;
import futago.spec.ReplicationSpec;
import futago.spec.SpecReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class LabFilesTest {
  @TempDir Path directory;

  @Test
  void aLabIsRememberedAsItWasAskedFor() throws Exception {
    var files = new LabFiles(directory);
    var settings =
        new LabSettings(
            "two",
            Suite.TRIXIE,
            List.of("hana", "taro"),
            new LabNetwork("10.9.8"),
            768,
            512,
            Optional.of("http://mirror.example/debian"),
            Optional.of(MachineType.UML));
    var record = new LabRecord(settings, "trixie-1", MachineType.UML);

    assertThat(LabRecord.read(files)).isEmpty();
    record.write(files);

    assertThat(LabRecord.read(files)).contains(record);
    assertThat(Lab.named("two", homeOf(directory), message -> {}).settings().name())
        .isEqualTo("two");
  }

  /// Older releases supported only QEMU and recorded no machine type.
  @Test
  void theLabOfAnOlderFutagoGoesOn() throws Exception {
    var files = new LabFiles(directory);
    Files.writeString(
        files.record(),
        """
        {"settings": {"name": "lab", "suite": "BOOKWORM", "nodeNames": ["alice", "bob"],
          "network": {"base": "192.168.137"}, "memoryMiB": 1024, "dataDiskMiB": 1024, "mirror": null},
         "imageId": "bookworm-1"}
        """);

    assertThat(LabRecord.read(files))
        .contains(
            new LabRecord(
                LabSettings.defaults("lab").withSuite(Suite.BOOKWORM),
                "bookworm-1",
                MachineType.KVM));
  }

  @Test
  void aBrokenRecordIsNamed() throws Exception {
    var files = new LabFiles(directory);
    Files.writeString(files.record(), "{\"settings\":");

    assertThatThrownBy(() -> LabRecord.read(files))
        .isInstanceOfSatisfying(
            LabException.class,
            e ->
                assertThat(e.userMessage().arguments()).containsExactly(files.record().toString()));
  }

  @Test
  void clusterJsonIsTheDesigns() throws Exception {
    var settings = LabSettings.defaults("lab");
    var files = new LabFiles(Path.of("/a \"b\""));

    var json =
        JsonMapper.shared().readTree(new ClusterJson(settings, files, SshPorts.of(files)).plain());

    assertThat(json.at("/nodes/1/name").asString()).isEqualTo("bob");
    assertThat(json.at("/nodes/1/address").asString()).isEqualTo("192.168.137.102");
    assertThat(json.at("/nodes/1/ssh/host").asString()).isEqualTo("192.168.137.102");
    assertThat(json.at("/nodes/0/ssh/identity").asString()).isEqualTo("/a \"b\"/id_ed25519");
    assertThat(json.at("/virtualIp/address").asString()).isEqualTo("192.168.137.201");
    assertThat(json.at("/postgresql/version").asString()).isEqualTo("17");
    assertThat(json.at("/postgresql/clients/0").asString()).isEqualTo("192.168.137.0/24");
    assertThat(json.at("/drbd/disk/device").asString()).isEqualTo("/dev/vdb");
  }

  @Test
  void theProtectedSpecHasASecondNetworkAndPowerSwitches() throws Exception {
    var specs = specs(new LabFiles(Path.of("/lab")));

    ClusterSpec spec = SpecReader.parse(specs.withFenceDevices());

    assertThat(spec.secondNode().replication())
        .contains(new ReplicationSpec("10.77.0.102", "eth2"));
    assertThat(spec.hasFenceDevices()).isTrue();
    assertThat(spec.firstNode().fencing().orElseThrow().options())
        .containsEntry("ip", "192.168.137.11");
  }

  @Test
  void theThirdMachineIsTheWitness() throws Exception {
    var specs = specs(new LabFiles(Path.of("/a \"b\"")));

    ClusterSpec spec = SpecReader.parse(specs.withWitness());

    assertThat(spec.witness().orElseThrow().address()).isEqualTo("192.168.137.9");
    assertThat(spec.hasFenceDevices()).isFalse();
  }

  @Test
  void theFirstBootsScriptCanBeReadByAShell() throws Exception {
    String script =
        Resources.fill(
            Resources.read("first-boot.sh"),
            Map.of(
                "name", "alice",
                "address", "192.168.137.101",
                "cross", "10.77.0.101",
                "prefix", "24",
                "authorizedKey", "ssh-ed25519 AAAA lab",
                "hostKey", "-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n-----END",
                "hostPublicKey", "ssh-ed25519 BBBB root@alice"));
    Path file = Files.writeString(directory.resolve("first-boot.sh"), script);

    assertThat(script).doesNotContain("@name@").contains("address 192.168.137.101/24\n");
    assertThat(
            LocalCommand.run(LocalCommand.SHORT_TIMEOUT, List.of("sh", "-n", file.toString()))
                .output())
        .isEmpty();
  }

  @Test
  void aPlaceholderThatIsNotThereIsAMistake() {
    assertThatThrownBy(() -> Resources.fill("@name@", Map.of("nam", "alice")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("no @nam@");
  }

  @Test
  void twoCannotChangeALabAtOnce() throws Exception {
    var files = new LabFiles(directory.resolve("lab"));
    try (var _ = LabLock.acquire(files)) {
      assertThatThrownBy(() -> LabLock.acquire(files))
          .isInstanceOfSatisfying(
              LabException.class, e -> assertThat(e.userMessage().key()).isEqualTo("lab.busy"));
    }
    LabLock.acquire(files).close();
  }

  @Test
  void aLabsDirectoriesAreItsNames() throws Exception {
    var home = homeOf(directory);
    assertThat(home.labs()).isEmpty();
    Files.createDirectories(home.state().resolve("two"));
    Files.createDirectories(home.state().resolve("one"));
    Files.writeString(home.state().resolve(".one.lock"), "");

    assertThat(home.labs()).containsExactly("one", "two");
  }

  private static ClusterJson specs(LabFiles files) {
    return new ClusterJson(LabSettings.defaults("lab"), files, SshPorts.of(files));
  }

  private static LabHome homeOf(Path directory) {
    return new LabHome(directory.resolve("cache"), directory.resolve("state"));
  }
}
