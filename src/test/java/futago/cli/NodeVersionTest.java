package futago.cli;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.context.ExitStatus;
import futago.local.FutagoVersion;
import futago.operation.ScriptedHosts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster that another version of Futago has configured.
class NodeVersionTest {
  /// As after an interrupted `apply`.
  private static final String NEWER = "10.2.0-rc1\n0.1.0";

  @TempDir private Path home;

  private static ScriptedHosts recording(String versions) throws Exception {
    ScriptedHosts hosts = ScriptedHosts.backedUp("");
    hosts.bob.answers("futago-version", 0, versions + "\nend");
    return hosts;
  }

  private TestCli.Result run(ScriptedHosts hosts, String words) throws Exception {
    return hosts.run(new TestCli(home), home, List.of(words.split(" ", -1)));
  }

  @Test
  void statusOffersNewerNodePrograms() throws Exception {
    ScriptedHosts hosts = recording(FutagoVersion.CURRENT + "\n0.1.0");

    assertThat(run(hosts, "status").out()).contains("Futago 0.1.0 configured", "futago apply");
    assertThat(run(hosts, "status --json").out()).contains("newer node programs", "futagoVersion");
  }

  @Test
  void neitherTheSameVersionNorAnUnreadableRecordIsReported() throws Exception {
    ScriptedHosts hosts = recording(FutagoVersion.CURRENT.toString());
    hosts.alice.answers("futago-version", 1, "");

    assertThat(run(hosts, "status").out())
        .contains("alice")
        .doesNotContain("configured this cluster");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "check",
        "apply --yes",
        "apply --from pacemaker",
        "remove",
        "backup",
        "restore --discard-copy --yes",
        "upgrade --rollback",
        "upgrade --os",
        "upgrade --delete-old-data",
        "replace-node",
        "import --from postgresql://old/shop"
      })
  void aNewerClusterIsNotDowngraded(String words) throws Exception {
    ScriptedHosts hosts = recording(NEWER);

    TestCli.Result result = run(hosts, words);

    assertThat(result.err()).contains("Install Futago 10.2.0 or later");
    assertThat(result.status()).isEqualTo(ExitStatus.REFUSED);
    hosts.both(node -> assertThat(node.commands()).isEmpty());
  }

  @Test
  void aNewerClusterCanStillSwitchOver() throws Exception {
    assertThat(run(recording(NEWER), "switchover --dry-run").status()).isZero();
  }
}
