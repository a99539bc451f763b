package futago.operation.upgrade;

import futago.cluster.model.NodeReport;
import futago.engine.Step;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.remote.RemoteException;
import futago.text.Message;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/// Returns to the data from before the upgrade. The upgraded data is kept in its place.
///
/// @param file `cluster.json`, which gets the old version again
public record Rollback(Path file) implements UpgradeOperation {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx");

  @Override
  public String name() {
    return "upgrade --rollback";
  }

  @Override
  public Proposal propose(UpgradeSite site)
      throws PlanningException, RemoteException, InterruptedException {
    Completion.requireWritable(file);
    UpgradeState state = site.state();
    var completion = new Completion(name(), file);
    if (state.previous().isEmpty()) {
      if (state.discarded().isEmpty()) {
        return Proposal.refused("upgrade.refused.no-way-back");
      }
      return site.needsCompletion()
          ? completion.propose(site)
          : new Proposal.NothingToDo(Message.of("upgrade.nothing", state.version()));
    }
    UpgradeState.Kept previous = state.previous().get();
    for (NodeReport node : site.status().nodes()) {
      if (node.answered()
          && !site.hasServer(site.cluster().node(node.node()), previous.version())) {
        return Proposal.refused("upgrade.failed.not-installed", previous.version());
      }
    }
    var announcement = new ArrayList<Message>();
    announcement.add(
        Message.of(
            "upgrade.announce.rollback",
            previous.version(),
            TIME.format(previous.since().atZone(site.cluster().zone()))));
    announcement.add(Message.of("upgrade.announce.changes", changes(site)));
    announcement.add(Message.of("upgrade.announce.discarded", state.version()));
    var steps = new ArrayList<Step>();
    steps.add(UpgradeSteps.sendProgram(site));
    steps.addAll(UpgradeSteps.job("rollback", previous.version()));
    return Proposal.ready(site.planOnActive(steps), announcement)
        .confirmedByTyping(TypedConfirmation.ofCluster(site.spec()))
        .assuming(site.active(), previous.since())
        .concluding(() -> List.of(Message.of("upgrade.done.switch", previous.version())))
        .advising(List.of(Message.of("upgrade.advice")))
        .followedBy(completion.after(previous.version()));
  }

  /// A server that does not answer is a reason to go back, so it must not prevent that.
  private static Message changes(UpgradeSite site) throws InterruptedException {
    try {
      return site.inspect("changes").stream()
          .map(result -> Message.of("upgrade.announce.changed", result.value(0), result.number(1)))
          .reduce((first, second) -> Message.of("checklist.list", first, second))
          .orElse(Message.of("upgrade.announce.unchanged"));
    } catch (RemoteException e) {
      return e.userMessage();
    }
  }
}
