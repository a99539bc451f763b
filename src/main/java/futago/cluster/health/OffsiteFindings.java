package futago.cluster.health;

import futago.cluster.model.Backups;
import futago.cluster.model.Finding;
import futago.cluster.model.Topic;
import futago.platform.program.OffsiteError;
import futago.text.Message;
import java.util.Optional;

/// Describes the off-site copy. A failed attempt is no finding until the copy is overdue, because
/// networks fail briefly and disks are carried away.
public final class OffsiteFindings {
  private OffsiteFindings() {}

  /// Returns what needs the user's attention.
  public static Optional<Finding> of(Backups backups) {
    return known(backups).flatMap(OffsiteFindings::of).map(found -> found.about(Topic.OFFSITE));
  }

  private static Optional<Finding> of(Backups.Offsite copy) {
    if (!copy.isSetUp()) {
      return Optional.of(Finding.of("offsite.missing"));
    }
    Optional<OffsiteError> error = copy.error().map(OffsiteError::of);
    return copy.overdueSince()
        .map(since -> overdue(BackupMessages.time(since), error))
        .or(() ->
            Optional.of(Finding.of("backups.offsite.unrotated")).filter(_ -> copy.isUnrotated()));
  }

  private static Finding overdue(String since, Optional<OffsiteError> error) {
    Message cause = error.map(OffsiteError::problem).orElse(Message.of("offsite.silent"));
    Finding general = Finding.of("backups.offsite.overdue", since, cause);
    return new Finding(general.what(), error.map(OffsiteError::remedy).orElse(general.remedy()));
  }

  /// Gives the age of the copy, and the last failure; empty if there is nothing to say.
  public static Optional<Message> age(Backups backups) {
    return known(backups)
        .filter(Backups.Offsite::isSetUp)
        .map(copy -> {
          Message age =
              copy.copied()
                  .map(time -> Message.of("offsite.age", BackupMessages.age(backups, time)))
                  .orElse(Message.of("offsite.first"));
          return copy.error()
              .map(error -> Message.of("change.sentences", age, OffsiteError.of(error).problem()))
              .orElse(age);
        });
  }

  /// A cluster without backups of its own makes no copy, and other findings say so.
  private static Optional<Backups.Offsite> known(Backups backups) {
    return backups.offsite().filter(_ -> !backups.made().isEmpty());
  }
}
