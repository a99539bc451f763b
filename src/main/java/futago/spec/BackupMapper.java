package futago.spec;

import futago.text.Message;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// Reads and writes the `backup` section.
final class BackupMapper {
  private static final IntRange DAYS = new IntRange(1, 366, "spec.backup.days");
  private static final Rule AT = Rule.matching("([01]?[0-9]|2[0-3]):[0-5][0-9]", "spec.backup.at");

  private static final String WITH_PASSWORD = "(?i:sftp:(?!//)|\\w+://)?+[^/:@]*:.*@.*";

  /// The error message does not echo a value that might contain a password.
  private static final Rule TO =
      Rule.of(
              to -> !to.matches(WITH_PASSWORD) || BackupRepository.parse(to).isPresent(),
              _ -> Message.of("spec.backup.password"))
          .and(
              Rule.of(
                  to -> !to.matches("(?i)(smb:|cifs:|nfs:|//|\\\\\\\\).*"), "spec.backup.mount"))
          .and(Rule.of(to -> BackupRepository.parse(to).isPresent(), "spec.backup.to"));

  private static final Rule OFFSITE =
      Rule.of(
          to ->
              OffsiteLocation.parse(to)
                  .filter(place -> place.kind() != OffsiteLocation.Kind.DIRECTORY)
                  .isPresent(),
          _ -> Message.of("offsite.spec.form"));

  private BackupMapper() {}

  static Optional<BackupSpec> read(FieldReader spec) {
    if (!spec.has("backup")) {
      return Optional.empty();
    }
    FieldReader fields = spec.optionalSection("backup", "to keepDays at identity region offsite");
    String to = fields.required("to", "sftp://backup@nas/srv/pg", TO);
    String at = fields.text("at", AT, BackupSpec.DEFAULT_TIME);
    return Optional.of(
        new BackupSpec(
            to,
            fields.number("keepDays", DAYS, BackupSpec.DEFAULT_DAYS),
            at.length() == 4 ? "0" + at : at,
            fields.text("identity", SshRules.IDENTITY),
            fields.text("region", Rule.matching("[A-Za-z0-9-]{1,40}", "spec.backup.region")),
            fields.text("offsite", OFFSITE).flatMap(OffsiteLocation::parse)));
  }

  /// Only the witness makes the copy, so that the nodes need no login that could delete it.
  static void check(ClusterSpec spec, Problems problems) {
    Optional<OffsiteLocation> offsite = spec.offsite();
    if (offsite.isEmpty() || spec.backup().orElseThrow().to().isEmpty()) {
      return;
    }
    if (!WitnessRepository.isUsedBy(spec)) {
      problems.add("backup.offsite", Message.of("offsite.spec.witness"));
    }
  }

  static void write(BackupSpec backup, ObjectNode json) {
    json.put("to", backup.to()).put("keepDays", backup.keepDays()).put("at", backup.at());
    backup.identity().ifPresent(file -> json.put("identity", file));
    backup.region().ifPresent(region -> json.put("region", region));
    backup.offsite().ifPresent(place -> json.put("offsite", place.text()));
  }
}
