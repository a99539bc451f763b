package futago.operation.verify;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.engine.Plan;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.operation.action.ActionGuards;
import futago.operation.action.StorageReader;
import futago.spec.NodeSpec;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Compares every block of the two disks while the database runs, and repairs the standby's on
/// request. The comparison takes no lock, because it can last for hours and must not block a
/// switchover.
///
/// @param standby the standby node that the user expects, if a repair is confirmed in advance
public record VerifyDisks(boolean repair, Optional<String> standby) implements Operation {
  static final String REPAIR = "verify-disks --repair";

  @Override
  public String name() {
    return repair ? REPAIR : "verify-disks";
  }

  @Override
  public Proposal propose(ClusterContext cluster) throws InterruptedException {
    ClusterStatus status = cluster.status();
    Optional<Proposal.Refused> refusal = ActionGuards.withoutActiveNode(cluster.spec(), status);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (!status.isManagedWithCorosync()) {
      return Proposal.refused("storage.refused.unsupported");
    }
    var steps = new DiskSteps(cluster, cluster.node(status.groupOn().orElseThrow()));
    String actual = steps.standby().name();
    if (standby.filter(name -> !AsciiNormalizer.text(name).equals(actual)).isPresent()) {
      return Proposal.refused("storage.verify.other-standby", actual);
    }
    return compare(steps, found -> problemWith(found, steps));
  }

  private Optional<Finding> problemWith(Comparison found, DiskSteps steps) {
    if (!repair) {
      return Optional.of(Finding.of("storage.differs", found.kib()));
    }
    return found.areas().isPresent()
        ? Optional.empty()
        : Optional.of(
            Finding.of("storage.ranges-unknown", steps.active().name(), steps.standby().name()));
  }

  /// Proposes a comparison, followed by a repair if the disks differ.
  ///
  /// @param problem returns why differences must fail the run instead of being repaired
  static Proposal.Ready compare(DiskSteps steps, Function<Comparison, Optional<Finding>> problem) {
    var reader = new StorageReader();
    Supplier<Optional<Comparison>> differences =
        () -> Comparison.parse(reader.codes()).filter(found -> found.kib() > 0);
    NodeSpec active = steps.active();
    Plan plan =
        steps.plan(
            DiskSteps.step("action.compare", active, DiskSteps.call("verify"), reader),
            steps.result(() ->
                Comparison.parse(reader.codes()).isEmpty()
                    ? Optional.of(DiskSteps.unreadable(active))
                    : differences.get().flatMap(problem)));
    Message announcement =
        Message.of("storage.verify.comparing", active.name(), steps.standby().name());
    return Proposal.ready(plan, List.of(announcement))
        .withoutConsent()
        .withoutLocks()
        .concluding(() ->
            List.of(
                differences
                    .get()
                    .map(found -> Message.of("storage.verify.found", found.kib()))
                    .orElse(Message.of("storage.verify.same"))))
        .followedBy(() -> differences.get().map(found -> new DiskRepair(steps, found).start()));
  }
}
