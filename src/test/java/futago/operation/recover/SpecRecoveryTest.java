package futago.operation.recover;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.cluster.reading.CapturedNode;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.FieldAssembly;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.SpecFields;
import futago.spec.SpecReader;
import futago.spec.SshLogin;
import futago.spec.SshSpec;
import futago.stage.AppliedSpec;
import futago.stage.Changes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `futago recover-spec` against the files that a build writes.
class SpecRecoveryTest {
  private static final String ALICE = "192.168.137.101";
  private static final String BOB = "192.168.137.102";

  @TempDir private Path home;

  private final Map<String, InstalledNode> reachable = new HashMap<>();
  private final List<SshSpec> logins = new ArrayList<>();
  private ClusterSpec lost;

  @BeforeEach
  void build() throws Exception {
    lost = SpecReader.read(Path.of("src/test/resources/operation/lost-cluster.json"));
    for (NodeSpec node : lost.nodes()) {
      reachable.put(node.address(), InstalledNode.of(lost, node, home));
    }
  }

  private Path file() {
    return home.resolve("cluster.json");
  }

  private TestCli.Result recover(String... arguments) {
    var cli = new TestCli(home);
    cli.connector =
        (node, _, _) -> {
          logins.add(node.ssh());
          if (!reachable.containsKey(node.ssh().host())) {
            throw CapturedNode.unreachable(node.name());
          }
          return reachable.get(node.ssh().host()).connect();
        };
    return cli.run(
        Stream.concat(Stream.of("recover-spec", "--out", file().toString()), Stream.of(arguments))
            .toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(strings = {ALICE, BOB})
  void eitherNodeGivesTheWholeFileWithoutSecrets(String host) throws Exception {
    TestCli.Result result = recover("admin@" + host);

    assertThat(result.status()).as(result.toString()).isZero();
    ClusterSpec recovered = SpecReader.read(file());
    assertThat(SpecFields.of(recovered)).containsExactlyInAnyOrderEntriesOf(SpecFields.of(lost));
    assertThat(recovered.nodes())
        .extracting(NodeSpec::ssh)
        .containsExactly(lost.firstNode().ssh(), lost.secondNode().ssh());
    assertThat(recovered.witness()).isEqualTo(lost.witness());
    assertThat(recovered.alerts().channels())
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("secretUrl")
        .isEqualTo(lost.alerts().channels());
    assertThat(file()).content().doesNotContain("secret-");
    assertThat(result.out())
        .contains("No secret was copied", "key.conf")
        .doesNotContain("Incomplete");
    assertThat(logins).hasSize(host.equals(ALICE) ? 1 : 2).allMatch(SshSpec::sudo);
  }

  @Test
  void onlyTheNodeThatWasReachedKeepsTheTypedHost() throws Exception {
    reachable.put("db2.example.com", reachable.get(BOB));

    recover("root@db2.example.com:2222", "--jump", "gate", "--identity", "~/key");

    var login =
        new SshSpec(
            "db2.example.com",
            Optional.of(2222),
            Optional.of("root"),
            Optional.of("~/key"),
            Optional.of("gate"),
            false);
    assertThat(SpecReader.read(file()).nodes())
        .extracting(NodeSpec::ssh)
        .containsExactly(login.at(ALICE), login);
  }

  @Test
  void theStandbyAloneLacksOnlyTheSettings() throws Exception {
    reachable.remove(ALICE);

    TestCli.Result result = recover(BOB);

    assertThat(result.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(result.out()).contains("Incomplete: \"postgresql.settings\"");
    Map<String, String> expected = SpecFields.of(lost);
    expected.keySet().removeIf(path -> path.startsWith(Changes.SETTINGS));
    assertThat(SpecFields.of(SpecReader.read(file()))).containsExactlyInAnyOrderEntriesOf(expected);
  }

  @Test
  void withoutARecordTheMissingSectionsAreNamed() throws Exception {
    InstalledNode alice = reachable.get(ALICE);
    Files.delete(alice.file(AppliedSpec.RECORD));
    Files.writeString(alice.file("/usr/local/lib/futago-alert/settings.sh"), "way() { :; }\n");
    Files.writeString(alice.file("/srv/data/data/PG_VERSION"), "15\n");

    TestCli.Result result = recover(ALICE);

    assertThat(result.status()).as(result.toString()).isEqualTo(ExitStatus.FAILED);
    assertThat(result.out()).contains("kept no record", "nodes[].fencing, backup, alerts.");
    Map<String, String> expected = SpecFields.of(lost);
    expected
        .keySet()
        .removeIf(path ->
            !path.matches("(name|nodes|virtualIp|drbd|witness|postgresql.(port|version)).*")
                || path.contains("fencing"));
    assertThat(SpecFields.of(SpecReader.read(file()))).containsAllEntriesOf(expected);
  }

  @Test
  void sectionsThatAreNewerThanTheRecordAreNamed() throws Exception {
    Path record = reachable.get(ALICE).file(AppliedSpec.RECORD);
    Files.writeString(
        record, Files.readString(record).replaceAll("(?m)^(witness|nodes...\\.fencing).*\n", ""));

    TestCli.Result result = recover(ALICE);

    assertThat(result.status()).as(result.toString()).isEqualTo(ExitStatus.FAILED);
    assertThat(result.out()).contains("lacks them: nodes[].fencing, witness.");
  }

  @Test
  void aPeerThatCannotBeReadCostsOnlyTheSettings() throws Exception {
    Path settings = reachable.get(ALICE).file("/srv/data/data/postgresql.conf");
    Files.delete(settings);
    Files.createDirectory(settings);

    assertThat(recover(BOB).out()).contains("Incomplete: \"postgresql.settings\"");
    assertThat(SpecReader.read(file()).name()).isEqualTo(lost.name());
  }

  @Test
  void anExistingFileIsKeptAndNoHostIsContacted() throws IOException {
    Files.writeString(file(), "mine");

    assertThat(recover(ALICE).status()).isEqualTo(ExitStatus.REFUSED);

    assertThat(file()).hasContent("mine");
    assertThat(logins).isEmpty();
  }

  @Test
  void aHostWithoutAClusterGivesNoFile() {
    reachable.put(ALICE, new InstalledNode(lost, lost.firstNode(), home.resolve("blank")));

    assertThat(recover(ALICE).err()).contains("is not a node of a cluster");
    assertThat(file()).doesNotExist();
  }

  @Test
  void aRecordOfALaterReleaseGivesNoFile() throws IOException {
    Files.writeString(
        reachable.get(ALICE).file(AppliedSpec.RECORD), "teleport=on\n", StandardOpenOption.APPEND);

    assertThat(recover(ALICE).err()).contains("later version", "teleport");
    assertThat(file()).doesNotExist();
  }

  @Test
  void allProblemsOfTheLoginAreListed() {
    TestCli.Result result = recover("a b@-oProxyCommand=x:70000");

    assertThat(result.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(result.err()).contains("ssh.user", "ssh.host", "ssh.port");
    assertThat(logins).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"fd00::1, fd00::1,", "me@[fd00::1]:22, fd00::1, 22", "me@corp@db1, db1,"})
  void aDestinationCanHaveAnIpv6AddressOrADomainUser(String typed, String host, Integer port)
      throws InvalidSpecException {
    SshSpec login = SshLogin.parse(typed, Optional.empty(), Optional.empty());

    assertThat(login.host()).isEqualTo(host);
    assertThat(login.port()).isEqualTo(Optional.ofNullable(port));
  }

  @Test
  void aSharedDiskImageBecomesTheCommonDisk() throws InvalidSpecException {
    ClusterSpec talk = ExampleSpec.of(Optional.of(PlatformName.EL6_HEARTBEAT));

    assertThat(FieldAssembly.of(SpecFields.of(talk)).drbd()).isEqualTo(talk.drbd());
  }
}
