package futago.operation;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Plans every operation for every kind of protection, with and without backups and alerts.
class EverySetupTest {
  private enum Feature {
    NETWORK,
    FENCING,
    WITNESS,
    BACKUPS,
    ALERTS
  }

  private static final List<Set<Feature>> PROTECTIONS =
      List.of(
          Set.of(),
          Set.of(Feature.NETWORK),
          Set.of(Feature.FENCING),
          Set.of(Feature.WITNESS),
          Set.of(Feature.NETWORK, Feature.FENCING, Feature.WITNESS));
  private static final Path WITNESS_VOTES =
      Path.of("src/test/resources/cluster/corosync-3.1.7/quorumtool-both.txt");

  @TempDir private Path home;

  static Stream<EveryOperation> operations() {
    return Stream.concat(EveryOperation.all().stream(), EveryUpgrade.later().stream());
  }

  @ParameterizedTest
  @MethodSource("operations")
  void isPlanned(EveryOperation operation) throws Exception {
    String votes = Files.readString(WITNESS_VOTES);
    for (Set<Feature> setup : setups()) {
      ScriptedHosts hosts = operation.hosts().call().both(node -> node.answers("quorum", 0, votes));
      boolean lacksBackups = hosts.spec().backup().isPresent() && !setup.contains(Feature.BACKUPS);
      var cli = new TestCli(home);
      cli.environment.put("FUTAGO_FENCING_PASSWORD", "the fence password");

      TestCli.Result result =
          hosts
              .withSpec(spec(hosts.spec(), setup))
              .run(cli, home, operation.commandWith("--dry-run"));

      assertThat(result.err()).as("%s", setup).doesNotContain("Internal error");
      if (lacksBackups) {
        assertThat(result.status()).as("%s", setup).isNotZero();
        assertThat(result.err()).as("%s", setup).contains("backup");
      } else {
        assertThat(result.out()).as("%s: %s", setup, result.err()).contains("Stage 1");
      }
    }
  }

  private static List<Set<Feature>> setups() {
    var setups = new ArrayList<>(PROTECTIONS);
    for (Set<Feature> protection : PROTECTIONS) {
      Set<Feature> withServices = EnumSet.of(Feature.BACKUPS, Feature.ALERTS);
      withServices.addAll(protection);
      setups.add(withServices);
    }
    return setups;
  }

  private static ClusterSpec spec(ClusterSpec plain, Set<Feature> setup)
      throws InvalidSpecException {
    var json = (ObjectNode) JsonMapper.shared().readTree(SpecWriter.write(plain));
    json.remove(List.of("backup", "pacemaker"));
    for (int number = 1; number <= 2; number++) {
      var node = (ObjectNode) json.get("nodes").get(number - 1);
      if (setup.contains(Feature.NETWORK)) {
        node.putObject("replication").put("address", "10.0.0." + number).put("interface", "eth1");
      }
      if (setup.contains(Feature.FENCING)) {
        node.putObject("fencing")
            .put("agent", "fence_ipmilan")
            .putObject("options")
            .put("ip", "192.168.137.1" + number);
      }
    }
    if (setup.contains(Feature.WITNESS)) {
      json.putObject("witness").put("address", "192.168.137.9");
    }
    if (setup.contains(Feature.BACKUPS)) {
      json.putObject("backup").put("to", "/mnt/nas");
    }
    if (setup.contains(Feature.ALERTS)) {
      json.putArray("alerts")
          .addObject()
          .put("mail", "it@example.com")
          .put("by", "smtp://mail.example.com:25");
    }
    return SpecReader.parse(json.toString());
  }
}
