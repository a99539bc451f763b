package futago.cluster.health;

import futago.cluster.model.Backups;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.Topic;
import futago.platform.program.BackupCause;
import futago.platform.program.BackupProgram;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Findings about a cluster's backups, most severe first.
public final class BackupFindings {
  private static final Duration UNPROVEN = Duration.ofDays(35);
  private static final Duration SKEW = Duration.ofMinutes(10);

  private BackupFindings() {}

  /// All findings that need the user's attention.
  ///
  /// @param taken when the nodes were queried, by the control machine's clock
  public static List<Finding> of(Backups backups, Instant taken) {
    var findings = new ArrayList<Finding>();
    backups
        .vault()
        .attempt()
        .map(time -> Finding.of("backups.vault.attempt", BackupMessages.time(time)))
        .ifPresent(findings::add);
    backups
        .interruption()
        .map(restore ->
            restore.isFinished()
                ? Finding.of("backups.interrupted.finished", restore.target())
                : Finding.of("backups.interrupted.undone", restore.target()))
        .ifPresent(findings::add);
    if (!backups.lacking().isEmpty()) {
      findings.add(
          Finding.of("backups.not-set-up", String.join(", ", backups.lacking()))
              .withStep(NextStep.APPLY));
    }
    if (backups.readOnly()) {
      findings.add(Finding.of("backups.read-only"));
    }
    failing(backups).ifPresent(failure -> findings.add(failure.about(Topic.REPOSITORY)));
    if (!backups.made().isEmpty() && backups.corrupt().contains(backups.made().getLast().label())) {
      findings.add(Finding.of("backups.corrupt", backups.made().getLast().label()));
    }
    if (!backups.made().isEmpty() && backups.damaged().contains(backups.made().getLast().label())) {
      findings.add(Finding.of("backups.damaged", backups.made().getLast().label()));
    }
    if (!backups.foreign().isEmpty()) {
      findings.add(Finding.of("backups.foreign", backups.foreign().getLast()));
    }
    backups.gaps().stream()
        .filter(gap -> backups.after(gap).isEmpty())
        .findFirst()
        .ifPresent(gap ->
            findings.add(
                Finding.of(
                        "backups.open-gap",
                        BackupMessages.time(gap.from()),
                        BackupMessages.cause(gap))
                    .about(Topic.REPOSITORY)));
    backups
        .failureOf("drill")
        .ifPresent(
            failure -> findings.add(of("backups.fails.drill", failure, "").about(Topic.DRILL)));
    backups
        .clocks()
        .forEach((node, time) -> {
          if (Duration.between(time, taken).abs().compareTo(SKEW) > 0) {
            findings.add(
                Finding.of(
                    "backups.clock", node, BackupMessages.time(time), BackupMessages.time(taken)));
          }
        });
    if (findings.isEmpty()) {
      backups.now().flatMap(now -> overdue(backups, now)).ifPresent(findings::add);
    }
    backups
        .space()
        .tightDataDisk()
        .map(room ->
            Finding.of(
                    "backups.tight",
                    StorageMessages.size(backups.space().copyBytes()),
                    StorageMessages.size(room))
                .about(Topic.RESTORE_ROOM))
        .ifPresent(findings::add);
    ofWitness(backups.vault()).ifPresent(findings::add);
    OffsiteFindings.of(backups).ifPresent(findings::add);
    return findings;
  }

  /// Returns what is wrong with the witness's service, or else with its disk. The figures of a
  /// service that has stopped are outdated.
  public static Optional<Finding> ofWitness(Backups.Vault vault) {
    return vault
        .stoppedSince()
        .map(since ->
            Finding.of("backups.vault.stopped", BackupMessages.time(since)).about(Topic.VAULT))
        .or(() ->
            vault
                .shortage()
                .map(disk ->
                    Finding.of(
                        "backups.vault.tight",
                        StorageMessages.size(disk.free()),
                        StorageMessages.size(disk.needed()))));
  }

  /// Reports only the first failure, because an unreachable repository makes all operations fail.
  private static Optional<Finding> failing(Backups backups) {
    String until = backups.archived().map(BackupMessages::time).orElse("–");
    return backups
        .failureOf("archive")
        .map(failure -> of("backups.fails.archive", failure, until))
        .or(() ->
            backups.failureOf("list").map(failure -> of("backups.fails.list", failure, until)))
        .or(() ->
            backups.failureOf("backup").map(failure -> of("backups.fails.backup", failure, until)))
        .or(() ->
            backups
                .lagging()
                .map(since -> Finding.of("backups.lagging", BackupMessages.time(since), until)));
  }

  private static Optional<Finding> overdue(Backups backups, Instant now) {
    if (backups.made().isEmpty()
        || backups.made().getLast().ended().plus(BackupProgram.MAX_BACKUP_AGE).isBefore(now)) {
      return Optional.of(
          Finding.of("backups.overdue", BackupProgram.MAX_BACKUP_AGE.toHours())
              .about(Topic.REPOSITORY));
    }
    // Both nodes must have answered, because either might hold the last restore drill's record.
    return backups.clocks().size() == 2
            && backups
                .proven()
                .orElse(backups.made().getFirst().ended())
                .plus(UNPROVEN)
                .isBefore(now)
        ? Optional.of(Finding.of("backups.unproven", UNPROVEN.toDays()))
        : Optional.empty();
  }

  private static Finding of(String key, Backups.Trouble failure, String until) {
    BackupCause cause = BackupCause.of(failure.words());
    return new Finding(
        Message.of(
            key, failure.node(), BackupMessages.time(failure.since()), cause.problem(), until),
        cause.remedy());
  }
}
