package futago.ui.operations;

import futago.cluster.health.AlertMessages;
import futago.cluster.health.BackupFindings;
import futago.cluster.health.BackupMessages;
import futago.cluster.health.EndOfSupport;
import futago.cluster.health.OffsiteFindings;
import futago.cluster.health.ProtectionFindings;
import futago.cluster.health.SoftwareNotice;
import futago.cluster.health.StorageFindings;
import futago.cluster.health.StorageMessages;
import futago.cluster.health.VersionNotice;
import futago.cluster.health.WitnessFindings;
import futago.cluster.model.Alerts;
import futago.cluster.model.Backups;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Topic;
import futago.operation.update.NodeUpdates;
import futago.operation.update.PendingUpdates;
import futago.platform.ResourceNames;
import futago.spec.Advice;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.operations.Check.Badge;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Judges each item of the checklist.
///
/// @param status the current status; empty while no node responds
/// @param pending the result of the user's last check for updates
record Checklist(
    ClusterSpec spec, Optional<ClusterStatus> status, Optional<PendingUpdates> pending) {
  /// The share of free space below which the disk needs attention.
  private static final double LOW_SPACE = 0.1;

  Check protection() {
    if (!Advice.of(spec).isSafe()) {
      return new Check(Badge.OFF, Message.of("checklist.protection.off"));
    }
    return status
        .filter(now -> now.currentView().isPresent())
        .map(now -> {
          boolean fences = now.currentView().filter(this::canFenceBothNodes).isPresent();
          boolean votes =
              now.witness()
                  .filter(vote -> !vote.givenTo().isEmpty() || !vote.missedBy().isEmpty())
                  .isPresent();
          return fences || votes
              ? Check.of(
                  protectionFindings(now),
                  Message.of("checklist.protection.on", inEffect(fences, votes)))
              : new Check(Badge.OFF, Message.of("checklist.protection.off"));
        })
        .orElse(Check.WAITING);
  }

  /// The witness's own row gives the details of its finding.
  private static List<Finding> protectionFindings(ClusterStatus now) {
    return ProtectionFindings.of(now).stream()
        .map(found ->
            WitnessFindings.of(now).equals(Optional.of(found))
                ? new Finding(Message.of("checklist.protection.reduced"), found.remedy())
                : found)
        .toList();
  }

  private boolean canFenceBothNodes(PacemakerView view) {
    return view.fencingDelay().isPresent()
        && spec.nodes().stream()
            .allMatch(node ->
                view.primitives(ResourceNames.fenceDevice(node.name())).findAny().isPresent());
  }

  private Message inEffect(boolean fences, boolean votes) {
    var all = new ArrayList<Message>();
    if (fences) {
      all.add(Message.of("checklist.protection.fencing"));
    }
    if (votes) {
      all.add(Message.of("checklist.protection.witness"));
    }
    if (spec.hasReplicationNetwork()) {
      all.add(Message.of("checklist.protection.network"));
    }
    return all.stream()
        .reduce((first, second) -> Message.of("checklist.list", first, second))
        .orElseThrow();
  }

  /// The third machine's vote and record, and the protection and disk of the backups on it.
  Check witness() {
    return status
        .filter(now -> now.currentView().isPresent())
        .map(Checklist::witnessOf)
        .orElse(Check.WAITING);
  }

  private static Check witnessOf(ClusterStatus now) {
    List<Finding> findings =
        Stream.concat(
                WitnessFindings.of(now).stream(),
                now.backups().flatMap(each -> BackupFindings.ofWitness(each.vault())).stream())
            .toList();
    return now.witness()
        .filter(vote -> !vote.givenTo().isEmpty() || !findings.isEmpty())
        .map(vote -> Check.of(findings, Message.of("checklist.witness.on", vote.address())))
        .orElse(new Check(Badge.OFF, Message.of("checklist.witness.off")));
  }

  Check backups() {
    if (spec.backup().isEmpty()) {
      return new Check(Badge.OFF, Message.of("backups.none"));
    }
    return status
        .flatMap(now ->
            now.backups()
                .map(backups -> {
                  if (backups.lacking().size() == spec.nodes().size()) {
                    return new Check(Badge.OFF, Message.of("checklist.backups.off"));
                  }
                  var findings = new ArrayList<>(BackupFindings.of(backups, now.taken()));
                  // The off-site copy has its own row.
                  OffsiteFindings.of(backups).ifPresent(findings::remove);
                  return findings.isEmpty() && backups.activeNode().isEmpty()
                      ? Check.WAITING
                      : Check.of(findings, BackupMessages.last(Optional.of(backups)));
                }))
        .orElse(Check.WAITING);
  }

  Check offsite() {
    if (spec.offsite().isEmpty()) {
      return new Check(Badge.OFF, Message.of("offsite.none"));
    }
    return status
        .flatMap(ClusterStatus::backups)
        .flatMap(Checklist::offsiteOf)
        .orElse(Check.WAITING);
  }

  private static Optional<Check> offsiteOf(Backups backups) {
    boolean hasCopy = backups.offsite().flatMap(Backups.Offsite::copied).isPresent();
    return OffsiteFindings.of(backups)
        .map(found -> new Check(Badge.ATTENTION, found.what()))
        .or(() ->
            OffsiteFindings.age(backups)
                .map(age -> new Check(hasCopy ? Badge.OK : Badge.PENDING, age)));
  }

  Check alerts() {
    if (spec.alerts().channels().isEmpty()) {
      return new Check(Badge.OFF, Message.of("alerts.none"));
    }
    return status.flatMap(ClusterStatus::alerts).map(this::alertsOf).orElse(Check.WAITING);
  }

  private Check alertsOf(Alerts alerts) {
    if (alerts.lacking().size() == spec.nodes().size()) {
      return new Check(Badge.OFF, Message.of("checklist.alerts.off"));
    }
    Check check =
        Check.of(AlertMessages.deliveryProblems(alerts), AlertMessages.channelSummary(spec));
    if (check.badge() != Badge.OK) {
      return check;
    }
    if (alerts.ways().stream().map(Alerts.Way::node).distinct().count() < spec.nodes().size()) {
      return Check.WAITING;
    }
    return alerts.ways().stream()
        .filter(channel -> !channel.tried())
        .findFirst()
        .map(channel -> new Check(Badge.UNCHECKED, AlertMessages.of(channel)))
        .orElse(check);
  }

  Check updates() {
    if (pending.isPresent()) {
      return pending.get().machines().stream()
          .filter(NodeUpdates::needsMaintenance)
          .findFirst()
          .map(node -> new Check(Badge.PENDING, node.summary()))
          .or(() -> pending.get().witnessFailure().map(why -> new Check(Badge.UNKNOWN, why)))
          .orElse(new Check(Badge.OK, Message.of("checklist.updates.current")));
    }
    return status.flatMap(ClusterStatus::alerts).stream()
        .flatMap(alerts -> alerts.findings().stream())
        .filter(finding -> finding.isAbout(Topic.UPDATES) || finding.isAbout(Topic.REBOOT))
        .findFirst()
        .or(() -> status.flatMap(SoftwareNotice::ofPacemaker))
        .map(finding -> new Check(Badge.PENDING, finding.what()))
        .orElse(new Check(Badge.UNCHECKED, Message.of("checklist.updates.unchecked")));
  }

  Optional<Finding> version() {
    return status.flatMap(VersionNotice::of);
  }

  /// Returns one notice for all software whose support is ending, if there is any.
  Optional<Finding> endOfSupport() {
    return status.stream()
        .flatMap(now -> EndOfSupport.of(spec, now, now.taken()).stream())
        .reduce((first, second) ->
            new Finding(
                Message.of("change.sentences", first.what(), second.what()),
                Message.of("change.sentences", first.remedy(), second.remedy())));
  }

  Check disk() {
    return status.map(Checklist::diskOf).orElse(Check.WAITING);
  }

  private static Check diskOf(ClusterStatus now) {
    List<Finding> findings = StorageFindings.of(now);
    if (!findings.isEmpty()) {
      return new Check(
          StorageFindings.isFull(now) ? Badge.CRITICAL : Badge.ATTENTION,
          findings.getFirst().what());
    }
    return now.dataDisk()
        .map(disk -> {
          Message free = StorageMessages.size(disk.availableBytes());
          Message size = StorageMessages.size(disk.sizeBytes());
          return disk.availableBytes() < disk.sizeBytes() * LOW_SPACE
              ? new Check(Badge.ATTENTION, Message.of("checklist.disk.low", free, size))
              : new Check(Badge.OK, Message.of("checklist.disk.free", free, size));
        })
        .orElse(new Check(Badge.UNKNOWN, Message.of("checklist.disk.unknown")));
  }
}
