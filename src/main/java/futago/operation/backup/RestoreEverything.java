package futago.operation.backup;

import futago.cluster.health.BackupMessages;
import futago.command.Secret;
import futago.operation.AddressCheck;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.platform.program.CorruptCopy;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupStages;
import futago.stage.backup.BackupSteps;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Restores all databases. A cluster that has backups of its own is restored in place. New hosts
/// get the whole cluster from the repository, and do not write to it until they replace the
/// original.
public final class RestoreEverything implements BackupOperation {
  static final String NAME = "restore --everything";

  private final RestorePoint target;
  private final Purpose purpose;
  private final DisasterRecovery recovery;

  /// Whether the user has typed the cluster's name for an earlier part: the download of the
  /// off-site copy, or an attempt that ended with a corrupt copy.
  private final boolean confirmed;

  /// What becomes of a cluster that is restored on new hosts.
  public enum Purpose {
    /// It stays read-only toward the repository until the user decides.
    UNDECIDED,
    REHEARSAL,
    REPLACE_ORIGINAL
  }

  /// @param target needs a time if the cluster has backups of its own
  /// @param home the directory that `~` expands to
  public RestoreEverything(RestorePoint target, Purpose purpose, Path home) {
    this(target, purpose, home, Map.of(), Set.of());
  }

  /// @param known secrets that are not to be asked for, by the name of their environment variable
  /// @param erase the confirmation tokens for what may be overwritten on new hosts
  public RestoreEverything(
      RestorePoint target,
      Purpose purpose,
      Path home,
      Map<String, Secret> known,
      Set<String> erase) {
    this(
        target,
        purpose,
        new DisasterRecovery(target, home, purpose == Purpose.REHEARSAL, known, erase),
        false);
  }

  private RestoreEverything(
      RestorePoint target, Purpose purpose, DisasterRecovery recovery, boolean confirmed) {
    this.target = target;
    this.purpose = purpose;
    this.recovery = recovery;
    this.confirmed = confirmed;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Proposal propose(BackupState state)
      throws PlanningException, RemoteException, InterruptedException {
    var address = new AddressCheck(state.cluster(), state.status());
    if (!state.backups().made().isEmpty()) {
      return address.refusing(restoreInPlace(state));
    }
    Proposal proposal =
        state.backups().readOnly()
            ? address.refusingStrictly(restoreAgain(state))
            : recovery.propose(state, afterRecovery(state), afterFetch());
    if (!(proposal instanceof Proposal.Ready ready)) {
      return proposal;
    }
    return withConfirmations(
        purpose == Purpose.REPLACE_ORIGINAL
            ? ready.warning(ReplaceOriginal.announcement(state.spec()))
            : ready,
        state,
        target);
  }

  private Optional<Operation> afterFetch() {
    return confirmed
        ? Optional.empty()
        : Optional.of(new RestoreEverything(target, purpose, recovery, true));
  }

  private Proposal restoreInPlace(BackupState state) throws RemoteException, InterruptedException {
    if (purpose == Purpose.REHEARSAL) {
      return Proposal.refused("backups.rehearse-here", state.spec().name());
    }
    if (state
        .backups()
        .interruption()
        .filter(restore -> restore.isFinished() && target.isStoredAs(restore.target()))
        .isPresent()) {
      return state.ready(BackupStages.finishRestore(), Message.of("backups.interrupted.finished"));
    }
    Optional<RestorePoint> point =
        state.corruptCopyOf(target).isPresent() ? Optional.of(target) : state.resolve(target);
    return point.isPresent()
        ? withConfirmations(replaceDatabase(state, point.get()), state, point.get())
        : state.unreachable(target);
  }

  /// Restores a read-only cluster again, and completes any work left by an interrupted recovery.
  private Proposal.Ready restoreAgain(BackupState state)
      throws RemoteException, InterruptedException {
    Proposal.FollowUp then = afterRecovery(state);
    return replaceDatabase(state, target)
        .followedBy(state.hasBothNodes() ? () -> Optional.of(recovery.completion(then)) : then);
  }

  private Proposal.FollowUp afterRecovery(BackupState state) {
    return () ->
        purpose == Purpose.REPLACE_ORIGINAL && state.readAgain().backups().readOnly()
            ? Optional.of(new ReplaceOriginal(true))
            : Optional.empty();
  }

  private static Proposal.Ready replaceDatabase(BackupState state, RestorePoint point)
      throws RemoteException, InterruptedException {
    ClusterSpec spec = state.spec();
    boolean readOnly = state.backups().made().isEmpty();
    return state
        .ready(
            BackupStages.restoreAll(spec, point, readOnly, state.corruptCopyOf(point)),
            state.describe(point),
            Message.of("backups.everything", spec.name()))
        .overwriting(Set.of(BackupSteps.recoveryToken(spec)));
  }

  /// A copy that turns out to be corrupt, now or in an earlier attempt, is put into service only
  /// after the user has typed its token.
  private Proposal.Ready withConfirmations(
      Proposal.Ready proposal, BackupState state, RestorePoint point) {
    Proposal.Ready ready =
        confirmed
            ? state.forThisDatabase(proposal).withoutConsent()
            : state
                .forThisDatabase(proposal)
                .confirmedByTyping(TypedConfirmation.ofCluster(state.spec()));
    Optional<CorruptCopy> copy = state.corruptCopyOf(point);
    if (copy.isEmpty()) {
      return ready.followedOnFailureBy(() ->
          state.readAgain().corruptCopyOf(point).isPresent()
              ? Optional.of(new RestoreEverything(point, purpose, recovery, true))
              : state.afterFailure(NAME, point));
    }
    String token = copy.get().token();
    return ready
        .warning(BackupMessages.corruption(copy.get()))
        .confirmedByTyping(
            new TypedConfirmation(
                TypedConfirmation.Subject.CORRUPT_COPY,
                token,
                Message.of("backups.corrupt-copy.type", token)));
  }
}
