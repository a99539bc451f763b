package futago.operation.upgrade;

import futago.cluster.health.StorageMessages;
import futago.cluster.model.Finding;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.spec.InvalidSpecException;
import futago.spec.VersionEdit;
import futago.text.FileErrors;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What follows a switch in either direction: the nodes' settings, the backups and `cluster.json`
/// get the version that is in service.
record Completion(String name, Path file) implements UpgradeOperation {

  /// Returns the follow-up of a switch. `cluster.json` is changed first, because it should match
  /// the cluster even if the remaining steps cannot run yet.
  Proposal.FollowUp after(String version) {
    return () -> rewriteFile(version).or(() -> Optional.of(this));
  }

  @Override
  public Proposal propose(UpgradeSite site)
      throws PlanningException, RemoteException, InterruptedException {
    String version = site.state().version();
    Optional<Proposal.Refused> refusal = site.withoutRedundancy();
    if (refusal.isPresent()) {
      Finding why = refusal.get().why();
      return new Proposal.Refused(
          Finding.of("upgrade.refused.completion", version, why.what(), why.remedy()),
          refusal.get().retryable());
    }
    var conclusion =
        new ArrayList<>(List.of(Message.of("upgrade.done", version, site.standby().name())));
    site.state()
        .kept()
        .ifPresent(kept ->
            conclusion.add(
                Message.of(
                    site.state().previous().isPresent()
                        ? "upgrade.done.previous"
                        : "upgrade.done.discarded",
                    kept.version(),
                    StorageMessages.size(kept.bytes()))));
    return Proposal.ready(
            site.plan(UpgradeSteps.of(site, Site.of(site.cluster())).completion()),
            List.of(Message.of("upgrade.announce.completion", version, site.standby().name())))
        .withoutConsent()
        .concluding(() -> conclusion)
        .advising(List.of(Message.of("upgrade.advice.completion", version)))
        .followedBy(() -> rewriteFile(version));
  }

  /// Returns a refusal if the file cannot be changed.
  private Optional<Operation> rewriteFile(String version) {
    try {
      VersionEdit.rewrite(file, version);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(refusal(version, FileErrors.reason(e)));
    } catch (InvalidSpecException e) {
      return Optional.of(refusal(version, e.locatedProblems().getFirst()));
    }
  }

  private Operation refusal(String version, Message reason) {
    return new Decided(
        name, Proposal.refused("upgrade.refused.file", file.toString(), version, reason));
  }

  /// Refuses before anything changes if the new version could not be written to the file.
  static void requireWritable(Path file) throws PlanningException {
    if (!VersionEdit.canRewrite(file)) {
      throw new PlanningException(
          PlanningException.Kind.INVALID_INPUT,
          List.of(Message.of("upgrade.unwritable", file.toString())));
    }
  }
}
