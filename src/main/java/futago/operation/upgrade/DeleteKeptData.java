package futago.operation.upgrade;

import futago.cluster.health.StorageMessages;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.text.Message;
import java.util.List;

/// Deletes the data directory that an upgrade or its rollback has kept.
public record DeleteKeptData() implements UpgradeOperation {
  @Override
  public String name() {
    return "upgrade --delete-old-data";
  }

  @Override
  public Proposal propose(UpgradeSite site) {
    if (site.state().kept().isEmpty()) {
      return new Proposal.NothingToDo(Message.of("upgrade.nothing-kept"));
    }
    if (site.state().unfinished()) {
      return Proposal.refused("upgrade.refused.unfinished", site.state().version());
    }
    UpgradeState.Kept kept = site.state().kept().get();
    String announcement =
        site.state().previous().isPresent()
            ? "upgrade.announce.delete"
            : "upgrade.announce.delete-discarded";
    return Proposal.ready(
            site.planOnActive(
                List.of(
                    UpgradeSteps.sendProgram(site),
                    UpgradeOutput.step("upgrading.delete")
                        .runs(UpgradeProgram.call("delete_kept")))),
            List.of(Message.of(announcement, kept.version(), StorageMessages.size(kept.bytes()))))
        .confirmedByTyping(TypedConfirmation.ofCluster(site.spec()))
        .assuming(kept.version(), kept.since())
        .concluding(() -> List.of(Message.of("upgrade.done.deleted", kept.version())));
  }

  /// The kept data might be what has filled the disk.
  @Override
  public boolean needsDatabase() {
    return false;
  }
}
