package futago.stage.backup;

import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.StepState;
import futago.spec.BackupRepository;
import futago.spec.BackupSpec;
import futago.stage.CheckContext;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.Map;
import java.util.Optional;

/// Matches the UID of `postgres` to the owner of the backups on a network share. A share identifies
/// owners by UID, and a new host assigns `postgres` any free UID. The user is therefore created
/// with the original UID before PostgreSQL's package is installed.
public final class ShareOwner {
  private static final String CREATE_USER =
      """
      set -- $(sh -c "$1")
      [ "$1" = free ] || { echo "the number of postgres is no longer free: $*" >&2; exit 1; }
      getent group postgres >/dev/null || if [ "$3" = - ]; then groupadd -r postgres; else groupadd -r -g "$3" postgres; fi || exit
      if [ -e /etc/debian_version ]; then home=/var/lib/postgresql; else home=/var/lib/pgsql; fi
      useradd -r -u "$2" -g postgres -d $home -s /bin/bash postgres
      """;

  private ShareOwner() {}

  /// Prepends the step to the installation if the repository is a share that holds backups.
  public static Plan before(Plan installation, RepositoryCheck check) {
    return installation
        .spec()
        .backup()
        .map(BackupSpec::repository)
        .filter(place -> place.kind() == BackupRepository.Kind.SHARE)
        .filter(_ -> check instanceof RepositoryCheck.HasBackups)
        .map(place ->
            installation.precededBy(new Stage("restore", StepBuilder.inOrder(step(place)))))
        .orElse(installation);
  }

  static StepBuilder step(BackupRepository place) {
    String archive = Shell.quote(place.path() + "/archive");
    Probe owner =
        Probe.text(
            "share-owner",
            "any|(free|taken) \\d+ \\S+",
            Template.render("backup/owner.sh", Map.of("archive", archive)));
    return StepBuilder.of("restore.owner")
        .probing(owner)
        .rule(context -> state(context, context.text(owner).split(" ", -1), place))
        .runs(
            Run.script(CREATE_USER, owner.script())
                .withBrief(
                    Message.of("stage.brief.owner"),
                    "useradd -r -u \"$(stat -c %u " + archive + ")\" postgres"));
  }

  private static Optional<StepState> state(
      CheckContext context, String[] fields, BackupRepository place) {
    return switch (fields[0]) {
      case "free" -> Optional.of(StepState.missing("backups.missing.not-yet"));
      case "taken" -> context.refused("backups.owner.taken", place.path(), fields[1], fields[2]);
      default -> Optional.of(StepState.satisfied());
    };
  }
}
