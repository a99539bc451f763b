package futago.operation.verify;

import futago.cluster.model.Finding;
import futago.command.Content;
import futago.command.Run;
import futago.engine.Guard;
import futago.engine.Plan;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.operation.action.StorageReader;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Repairs the differences that a comparison has found: checks the active node's copy, saves and
/// overwrites the standby's blocks, and compares again.
record DiskRepair(DiskSteps steps, Comparison found) {
  /// Returns the first part, which reads every table and index from the active node's disk.
  Operation start() {
    var reader = new StorageReader();
    Supplier<Optional<List<String>>> verdict =
        () -> reader.codes().first("checksums", "(good|off|bad\t\\d{1,18}\t.+)");
    NodeSpec active = steps.active();
    Plan plan =
        steps.plan(
            DiskSteps.step("action.checksums", active, DiskSteps.call("check-checksums"), reader),
            steps.result(() ->
                Optional.of(DiskSteps.unreadable(active)).filter(_ -> verdict.get().isEmpty())));
    return part(
        Proposal.ready(plan, List.of(Message.of("storage.verify.checking", active.name())))
            .withoutConsent()
            .withoutLocks()
            .followedBy(() -> verdict.get().map(this::afterChecksums).map(DiskRepair::part)));
  }

  /// @param verdict `good`, `off`, or `bad` with the number of damaged pages and one of them
  private Proposal afterChecksums(List<String> verdict) {
    String active = steps.active().name();
    String standby = steps.standby().name();
    return switch (verdict.getFirst()) {
      case "good" -> overwrite(Message.of("storage.verify.checksums-good", active));
      case "off" -> overwrite(Message.of("storage.verify.checksums-off", active, standby));
      default ->
          Proposal.refused(
              "storage.active-damaged",
              active,
              standby,
              Long.parseLong(verdict.get(1)),
              verdict.get(2));
    };
  }

  private Proposal overwrite(Message checksums) {
    String standby = steps.standby().name();
    var announcement = new ArrayList<>(List.of(checksums));
    if (found.locatedKib() < found.kib()) {
      announcement.add(
          Message.of("storage.verify.partly-saved", standby, found.locatedKib(), found.kib()));
    }
    announcement.add(Message.of("storage.verify.overwriting", standby));
    Message question = Message.of("storage.verify.confirm", standby, found.kib());
    Proposal compareAgain =
        VerifyDisks.compare(
            steps, left -> Optional.of(Finding.of("storage.still-differs", left.kib(), standby)));
    return Proposal.ready(overwritePlan(), announcement)
        .confirmedByTyping(new TypedConfirmation(TypedConfirmation.Subject.NODE, standby, question))
        .followedBy(() -> Optional.of(part(compareAgain)));
  }

  /// The node refuses to overwrite more blocks than the user has confirmed.
  private Plan overwritePlan() {
    NodeSpec standby = steps.standby();
    boolean saves = !found.areaList().isEmpty();
    var saved = new SavedBlocks(standby.name());
    Run save = DiskSteps.call("save-blocks").withInput(new Content.Text(found.areaList()));
    Run resync = DiskSteps.call("resync", Long.toString(found.kib()));
    Guard isSaved =
        steps.unless(() ->
            Optional.of(DiskSteps.unreadable(standby))
                .filter(_ -> saves && saved.directory().isEmpty()));
    return steps.plan(
        DiskSteps.step("action.save-blocks", standby, save, saved).plannedIf(saves),
        DiskSteps.step("action.overwrite", standby, resync, new StorageReader())
            .on(steps.active())
            .guardedBy(isSaved));
  }

  private static Operation part(Proposal proposal) {
    return new Operation.Decided(VerifyDisks.REPAIR, proposal);
  }

  /// Reports where the standby has saved its blocks.
  private static final class SavedBlocks extends StorageReader {
    private final String node;

    SavedBlocks(String node) {
      this.node = node;
    }

    Optional<String> directory() {
      return codes().first("saved", "\\d+\t/.+").map(List::getLast);
    }

    @Override
    protected List<Message> noticesAfter(boolean success) {
      return directory().map(path -> Message.of("storage.verify.saved", node, path)).stream()
          .toList();
    }
  }
}
