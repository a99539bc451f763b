package futago.operation.action;

import futago.cluster.health.StorageFindings;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.text.Message;
import java.util.Optional;

/// The known differences between the two disks. A switchover would then serve a copy that might be
/// corrupt, and a reconnection would overwrite one copy unchecked. The user can accept that risk by
/// typing the amount, which does not cover differences that are found later.
///
/// @param kib the amount; 0 if no differences are known
public record DiskDifferences(long kib) {
  public static final DiskDifferences NONE = new DiskDifferences(0);

  /// Returns the differences that are known in this status.
  public static DiskDifferences of(ClusterStatus status) {
    return new DiskDifferences(StorageFindings.differingKib(status));
  }

  /// Whether the disks are known to differ.
  public boolean exist() {
    return kib > 0;
  }

  /// Whether accepting these differences also accepts the other ones.
  public boolean covers(DiskDifferences other) {
    return other.kib <= kib;
  }

  /// Returns why an operation is refused, with the remedy and the override.
  public Finding refusal() {
    return Finding.of("storage.refused.differs", kib);
  }

  /// Returns a refusal if the status has more differences than these, which the user has accepted.
  public Optional<Proposal.Refused> refusalIfExceeded(ClusterStatus status) {
    DiskDifferences now = of(status);
    return covers(now) ? Optional.empty() : Optional.of(new Proposal.Refused(now.refusal(), false));
  }

  /// Returns what the user must type to accept the differences.
  public String token() {
    return Long.toString(kib);
  }

  /// Returns the prompt for the token.
  public TypedConfirmation confirmation() {
    return new TypedConfirmation(
        TypedConfirmation.Subject.DISK_DIFFERENCES, token(), Message.of("storage.accept", kib));
  }

  /// Refuses a proposal if the disks differ, unless the user overrides the refusal.
  public Proposal refusing(Proposal.Ready proposal) {
    return exist()
        ? new Proposal.Overridable(
            refusal(), proposal.warning(refusal().what()).confirmedByTyping(confirmation()))
        : proposal;
  }
}
