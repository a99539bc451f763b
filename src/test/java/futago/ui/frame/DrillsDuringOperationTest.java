package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.ClusterNodes;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.operation.ScriptedHosts;
import futago.text.Message;
import futago.ui.plan.OperationModel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("medium")
class DrillsDuringOperationTest {
  @TempDir private Path home;

  @Test
  void everyOperationBlocksTheDrills() throws Exception {
    ScriptedHosts hosts = ScriptedHosts.in("healthy");
    Path file = hosts.writeSpec(home);
    var nodes = new ClusterNodes(hosts.spec(), node -> () -> hosts.connect(node));
    var context =
        TestWindow.context(home, ScriptedHosts.ENVIRONMENT, (node, _, _) -> hosts.connect(node));
    try (var window = TestWindow.open(context, 1280, 800)) {
      window.on(() -> window.frame().watch(hosts.spec(), Optional.of(file), nodes, () -> {}));
      ClusterController controller =
          window.ask(() -> window.frame().opened().get().orElseThrow().controller());
      assertThat(controller.operations()).hasSizeGreaterThan(3);

      for (OperationModel model : controller.operations()) {
        window.await(() -> !controller.isChangingCluster());
        var operation = new Waiting(new CountDownLatch(1));

        window.on(() -> model.propose(Message.of("stage.restore.title"), operation));

        assertThat(window.ask(controller::isChangingCluster)).isTrue();
        operation.finished().countDown();
      }
    }
  }

  private record Waiting(CountDownLatch finished) implements Operation {
    @Override
    public String name() {
      return "restore";
    }

    @Override
    public Proposal propose(ClusterContext cluster) throws InterruptedException {
      finished.await();
      return new Proposal.NothingToDo(Message.of("cluster.nothing.to-clean"));
    }
  }
}
