package futago.operation.update;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.engine.Guard;
import futago.operation.ClusterContext;
import futago.remote.CommandResult;
import futago.remote.ScriptedNode;
import futago.text.Message;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The guard before alice is updated, while the updated node bob runs the database.
class LastWorkingNodeTest {
  private static final String LIBRARY = "/usr/lib/postgresql/15/lib/stamp-2.1.so";
  private static final String MISSING = "library|" + LIBRARY + "|app\nend\n";
  private static final String NOTHING = "end\n";

  @Test
  void theOnlyNodeWithALibraryInUseIsNotUpdated() throws Exception {
    assertThat(obstacle(MISSING, NOTHING))
        .contains(Message.of("updates.refused.last-working", "alice", "bob", LIBRARY));
  }

  @Test
  void aLibraryThatBothNodesLackIsNoObstacle() throws Exception {
    assertThat(obstacle(MISSING, MISSING)).isEmpty();
  }

  @Test
  void aWorkingActiveNodeIsNoObstacle() throws Exception {
    assertThat(obstacle(NOTHING, MISSING)).isEmpty();
  }

  @Test
  void anUnfinishedCheckOfTheNextNodeIsAnObstacle() throws Exception {
    assertThat(obstacle(MISSING, "")).contains(Message.of("health.unmet.unknown", "alice"));
  }

  private static Optional<Message> obstacle(String brokenOnBob, String unmetOnAlice)
      throws Exception {
    ScriptedNode alice = printing("alice", unmetOnAlice);
    ScriptedNode bob = printing("bob", brokenOnBob);
    var cluster =
        new ClusterContext(
            Example.SPEC, Example.nodes(() -> alice, () -> bob), Clock.systemUTC(), 1);
    return new LastWorkingNode(cluster, "/usr/lib/postgresql/15/bin", "alice", "bob")
        .evaluate()
        .map(Guard.Obstacle::what);
  }

  private static ScriptedNode printing(String name, String output) {
    return new ScriptedNode(name).on("setpriv", (_, _) -> new CommandResult(0, output, ""));
  }
}
