package futago.ui.plan;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.operation.ClusterContext;
import futago.operation.PoweredHosts;
import futago.operation.ScriptedHosts;
import futago.operation.TypedConfirmation;
import futago.operation.power.StartCluster;
import futago.text.Message;
import futago.ui.HeldWindow;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The GUI starts a cluster whose virtual IP is taken only after a typed confirmation.
@Timeout(60)
class TakenAddressTest {
  @Test
  void theRiskAndTheRemedyComeBeforeTheOverride() {
    PoweredHosts powered = PoweredHosts.stopped();
    ScriptedHosts hosts = powered.hosts;
    hosts.bob.answers("address-owner", 0, "52:54:00:12:34:56");
    var window = new HeldWindow();
    var cluster =
        new ClusterContext(
            hosts.spec(), Example.nodes(() -> hosts.alice, () -> hosts.bob), Clock.systemUTC(), 1);
    var model = new OperationModel(new OperationWorker(cluster, Optional.empty(), window));

    model.propose(Message.of("power.card.start"), new StartCluster());
    window.until(() -> !model.isBusy());

    var question = (OperationState.Confirming) model.state().get().orElseThrow();
    assertThat(question.proposal().warnings())
        .extracting(Message::key)
        .containsExactly("address.taken", "address.taken.built.cure", "address.override.risk");
    assertThat(question.typed().map(TypedConfirmation::expected)).contains("take-192.168.137.201");
    assertThat(powered.log).isEmpty();

    model.confirm();
    window.until(() -> !model.isBusy());

    assertThat(powered.log).anyMatch(line -> line.matches("alice start .*pacemaker.*"));
  }
}
