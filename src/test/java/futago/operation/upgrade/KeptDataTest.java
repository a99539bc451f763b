package futago.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.CapturedNode;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The proposals for the data that an upgrade has kept. `cluster.json` names PostgreSQL 15.
class KeptDataTest {
  private static final String PREVIOUS = "previous\t14\t52428800\t1798567854";

  private Path file;

  @BeforeEach
  void createFile(@TempDir Path directory) throws IOException {
    file = Files.createFile(directory.resolve("cluster.json"));
  }

  @Test
  void aRollbackSaysWhatItDiscardsAndNeedsTheClusterName() throws Exception {
    var ready = (Proposal.Ready) propose(new Rollback(file), true, "version\t15", PREVIOUS);

    assertThat(
            String.join(
                " ", ready.announcement().stream().map(Texts.in(Locale.ENGLISH)::format).toList()))
        .contains(
            "PostgreSQL 14", "since 2026-12-29 18:10:54 +00:00", "at least 42 in the database app");
    assertThat(ready.confirmations()).map(TypedConfirmation::expected).containsExactly("pgha");
    assertThat(ready.plan().steps()).map(step -> step.id().value()).contains("upgrading.rollback");
  }

  @Test
  void aRollbackNeedsTheOldDataAndTheOldPrograms() throws Exception {
    assertThat(refusal(propose(new Rollback(file), true, "version\t15")))
        .isEqualTo("upgrade.refused.no-way-back");
    assertThat(refusal(propose(new Rollback(file), false, "version\t15", PREVIOUS)))
        .isEqualTo("upgrade.failed.not-installed");
  }

  @Test
  void theOldDataIsDeletedOnlyAfterACompleteUpgrade() throws Exception {
    assertThat(propose(new DeleteKeptData(), true, "version\t15"))
        .isInstanceOf(Proposal.NothingToDo.class);
    assertThat(
            refusal(propose(new DeleteKeptData(), true, "version\t15", PREVIOUS, "unfinished\t15")))
        .isEqualTo("upgrade.refused.unfinished");
    var ready = (Proposal.Ready) propose(new DeleteKeptData(), true, "version\t15", PREVIOUS);
    assertThat(ready.confirmations()).hasSize(1);
  }

  private static String refusal(Proposal proposal) {
    return ((Proposal.Refused) proposal).why().what().key();
  }

  private static Proposal propose(Operation operation, boolean hasOldServer, String... state)
      throws Exception {
    var cluster =
        new CapturedCluster("healthy")
            .prints("alice", "-s state", "result: " + String.join("\nresult: ", state) + "\nend\n")
            .prints("alice", "-s changes", "result: changed\tapp\t42\nend\n");
    if (hasOldServer) {
      cluster.nodes().values().forEach(node -> ((CapturedNode) node).says("server-installed", ""));
    }
    return operation.propose(
        new ClusterContext(CapturedCluster.spec(), cluster.connections(), Clock.systemUTC(), 1));
  }
}
