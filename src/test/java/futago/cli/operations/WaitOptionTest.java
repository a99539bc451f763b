package futago.cli.operations;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.cluster.reading.Situation;
import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ScriptedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `repair` and `serve-old-data` are run right after a fault, while Pacemaker is still settling.
class WaitOptionTest {
  private static final String LOSES_ITS_DC = ": <current_dc -> <former_dc";
  private static final Situation PARTITIONED =
      situation("pacemaker-2.1.5 offline-bob", "bob: mirrored");
  private static final Situation SPLIT_BRAIN = situation("pacemaker-2.1.5 split-brain-detected");
  private static final Situation ELECTING =
      situation("pacemaker-2.1.5 newest-away", "alice: silent", "bob" + LOSES_ITS_DC);
  private static final Situation ALONE = situation("pacemaker-2.1.5 newest-away", "alice: silent");

  @TempDir private Path home;

  @Test
  void repairWaitsForTheNodesToSeeEachOther() throws IOException {
    TestCli.Result result = run(PARTITIONED, SPLIT_BRAIN, "repair", "--discard", "alice");

    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(result.out())
        .containsSubsequence(
            "cannot communicate",
            "Retrying",
            "Restore the network between the nodes first",
            "changed since the split",
            "--discard-my-data");
  }

  @ParameterizedTest
  @ValueSource(strings = {"alice", "bob", "both"})
  void repairWaitsForTheElectionAfterAPartition(String electing) throws IOException {
    Situation merging =
        situation("pacemaker-2.1.5 offline-bob", electing + LOSES_ITS_DC, "bob: mirrored");

    TestCli.Result result = run(merging, SPLIT_BRAIN, "repair", "--discard", "alice");

    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(result.out())
        .containsSubsequence("just reconnected", "changed since the split", "--discard-my-data");
  }

  @Test
  void repairRefusesIfThePartitionRemains() throws IOException {
    TestCli.Result result =
        run(PARTITIONED, PARTITIONED, "repair", "--discard", "alice", "--wait", "0");

    assertThat(result.status()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.out()).doesNotContain("changed since the split");
    assertThat(result.err()).contains("Restore the network between the nodes first");
  }

  @Test
  void serveOldDataWaitsForTheElection() throws IOException {
    TestCli.Result result = run(ELECTING, ALONE, "serve-old-data", "--on", "bob");

    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(result.out()).contains("Retrying", "The database starts on bob with stale data");
  }

  @Test
  void serveOldDataStillNeedsTheNodesNameAfterTheWait() throws IOException {
    TestCli.Result result = run(ELECTING, ALONE, "serve-old-data", "--yes");

    assertThat(result.status()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.err()).contains("add --on bob");
  }

  @Test
  void serveOldDataWaitsOnlyOnceForAnElectionThatDoesNotEnd() throws IOException {
    TestCli.Result result =
        run(ELECTING, ELECTING, "serve-old-data", "--on", "bob", "--wait", "1s");

    assertThat(result.status()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.out()).containsOnlyOnce("Retrying");
    assertThat(result.err()).contains("has not elected a designated controller");
  }

  @Test
  void aSecondElectionDoesNotRestartTheWait() throws IOException {
    List<Situation> reads = List.of(ELECTING, ELECTING, ALONE, ALONE, ELECTING);

    TestCli.Result result = run(reads, "serve-old-data", "--on", "bob", "--wait", "1s");

    assertThat(result.status()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.out()).containsOnlyOnce("Retrying").contains("changed since the split");
    assertThat(result.err()).contains("has not elected a designated controller");
  }

  private static Situation situation(String... lines) {
    return Situation.of(List.of(lines));
  }

  /// Runs a command as a dry run, on a cluster that changes once the command has started to wait.
  private TestCli.Result run(Situation before, Situation after, String command, String... options)
      throws IOException {
    // The commands read the status once to offer the nodes, and once more for the first proposal.
    return run(List.of(before, before, after), command, options);
  }

  /// @param reads what each reading of the status finds; the last entry stays
  private TestCli.Result run(List<Situation> reads, String command, String... options)
      throws IOException {
    var cli = new TestCli(home);
    String spec = cli.example("--platform", "debian-corosync");
    cli.connector =
        (host, _, _) ->
            changing(reads.stream().<RemoteNode>map(each -> each.node(host.name())).toList());
    return cli.run(
        Stream.concat(Stream.of(command, spec, "--dry-run"), Stream.of(options))
            .toArray(String[]::new));
  }

  private static RemoteNode changing(List<RemoteNode> states) {
    var statusReads = new AtomicInteger();
    return new PassingNode(states.getFirst()) {
      @Override
      public CommandResult run(Run run, OutputListener output)
          throws RemoteException, InterruptedException {
        if (ScriptedNode.questions(run).contains("crm_mon.xml")) {
          statusReads.incrementAndGet();
        }
        return states.get(Math.clamp(statusReads.get() - 1, 0, states.size() - 1)).run(run, output);
      }
    };
  }
}
