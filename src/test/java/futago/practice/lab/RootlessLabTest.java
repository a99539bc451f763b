package futago.practice.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.spec.SpecReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests the behavior that is specific to a lab run by a non-root user.
class RootlessLabTest {
  private static final LabSettings SETTINGS = LabSettings.defaults("lab");

  @TempDir Path directory;
  private LabFiles files;
  private SshPorts ports;

  @BeforeEach
  void anOrdinaryUsersLab() throws Exception {
    files = new LabFiles(Files.createDirectory(directory.resolve("lab")));
    ports = new SshPorts(files, directory.resolve("control"));
    Files.writeString(LabFiles.publicKey(files.identity()), "ssh-ed25519 AAAA one\n");
  }

  @Test
  void itsNodesAnswerAtPortsOfThisComputer() throws Exception {
    Files.createFile(ports.control());

    var spec = SpecReader.parse(new ClusterJson(SETTINGS, files, ports).withWitness());

    assertThat(spec.firstNode().ssh().host()).isEqualTo("127.0.0.1");
    assertThat(spec.firstNode().address()).isEqualTo("192.168.137.101");
    int first = ports.port(LabNode.of(SETTINGS).getFirst());
    assertThat(first).isBetween(20000, 32000);
    assertThat(ports.port(LabNode.of(SETTINGS).getLast())).isEqualTo(first + 1);
    assertThat(ports.port(LabNode.witness(SETTINGS))).isEqualTo(first + 2);
    assertThat(ports.forwarding(LabNode.of(SETTINGS).getFirst()))
        .isEqualTo(",hostfwd=tcp::" + first + "-:22");
  }

  /// Otherwise SSH would find a different host key at a known address and port.
  @Test
  void anotherLabHasOtherPorts() throws Exception {
    Files.createFile(ports.control());
    LabNode node = LabNode.of(SETTINGS).getFirst();
    int before = ports.port(node);

    Files.writeString(LabFiles.publicKey(files.identity()), "ssh-ed25519 AAAB two\n");

    assertThat(ports.port(node)).isNotEqualTo(before);
  }

  @Test
  void itsPortsAreOpenedForThisComputerAlone() throws Exception {
    assertThat(asked("{\"return\": {\"id\": 1}}", ports::open))
        .hasSize(3)
        .allSatisfy(question -> {
          assertThat(question.at("/execute").asString()).isEqualTo("add_hostfwd");
          assertThat(question.at("/arguments/host_addr").asString()).isEqualTo("127.0.0.1");
        });
  }

  @Test
  void aPortThatSomebodyHasIsNamed() throws Exception {
    asked(
        "{\"error\": {\"desc\": \"taken\"}}",
        () ->
            assertThatThrownBy(ports::open)
                .isInstanceOfSatisfying(
                    LabException.class,
                    e ->
                        assertThat(e.userMessage().arguments().getLast().toString())
                            .contains("taken")));
  }

  private interface Work {
    void run() throws Exception;
  }

  /// Runs the work against a fake slirp4netns control socket and returns the requests it received.
  private List<JsonNode> asked(String answer, Work work) throws Exception {
    var questions = new ArrayList<JsonNode>();
    try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      server.bind(UnixDomainSocketAddress.of(ports.control()));
      Callable<Boolean> serving =
          () -> {
            while (true) {
              try (var client = server.accept()) {
                byte[] question = Channels.newInputStream(client).readAllBytes();
                questions.add(JsonMapper.shared().readTree(question));
                client.write(StandardCharsets.UTF_8.encode(answer));
              }
            }
          };
      var _ = threads.submit(serving);
      work.run();
      threads.shutdownNow();
    }
    return questions;
  }

  @Test
  void whatRefusesItIsSaidAsTheLineToType() throws Exception {
    Path tun = directory.resolve("dev/net/tun");
    assertThat(RootlessDiagnosis.remedy(directory, "hana")).contains("sudo modprobe tun");

    Files.createDirectories(tun.getParent());
    Files.createFile(tun);
    assertThat(RootlessDiagnosis.remedy(directory, "hana").orElseThrow())
        .startsWith("sudo usermod --add-subuids")
        .endsWith(" hana");

    Files.createDirectories(directory.resolve("etc"));
    Files.writeString(directory.resolve("etc/subuid"), "taro:1:2\nhana:100000:65536\n");
    assertThat(RootlessDiagnosis.remedy(directory, "hana")).isEmpty();

    var settings =
        Map.of(
            "kernel/unprivileged_userns_clone", "0",
            "kernel/apparmor_restrict_unprivileged_userns", "1");
    for (var setting : settings.entrySet()) {
      Path file = directory.resolve("proc/sys").resolve(setting.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, setting.getValue() + "\n");
      String other = setting.getValue().equals("0") ? "1" : "0";
      assertThat(RootlessDiagnosis.remedy(directory, "hana"))
          .contains("sudo sysctl " + setting.getKey().replace('/', '.') + "=" + other);
      Files.writeString(file, other + "\n");
    }
  }

  @Test
  void withoutItsNamespacesThereIsNoWayIntoThem() throws Exception {
    assertThat(new RootlessLab(files).inside(List.of("true"))).isEmpty();
    new RootlessLab(files).close();
  }
}
