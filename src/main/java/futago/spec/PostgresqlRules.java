package futago.spec;

import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Validation rules for the `postgresql` section.
final class PostgresqlRules {
  /// PostgreSQL runs as an unprivileged user, which cannot bind ports below 1024.
  static final IntRange PORT = new IntRange(1024, 65_535, "spec.postgresql.port");

  /// 9.3 is the version of the talk. The others are those that PostgreSQL still maintains, plus 13,
  /// which is still in use.
  static final List<String> VERSIONS = List.of("9.3", "13", "14", "15", "16", "17", "18");

  /// The talk's PGDG repository has only this version, and Debian's repositories have none that
  /// old.
  private static final List<String> EL6_VERSIONS = List.of("9.3");

  private static final Pattern MINOR = Pattern.compile("(9\\.3|1[3-8])\\.[0-9]+");

  /// Names that PostgreSQL accepts only in quotes (the reserved words in appendix C of its manual),
  /// and reserved role names.
  private static final Set<String> RESERVED_WORDS =
      Set.of(
          ("all analyse analyze and any array as asc asymmetric authorization binary both case cast"
               + " check collate collation column concurrently constraint create cross"
               + " current_catalog current_date current_role current_schema current_time"
               + " current_timestamp current_user default deferrable desc distinct do else end"
               + " except false fetch for foreign freeze from full grant group having ilike in"
               + " initially inner intersect into is isnull join lateral leading left like limit"
               + " localtime localtimestamp natural none not notnull null offset on only or order"
               + " outer overlaps placing primary public references returning right select"
               + " session_user similar some symmetric table tablesample then to trailing true"
               + " union unique user using variadic verbose when where window with")
              .split(" "));

  /// A database or role name that is not reserved by PostgreSQL or Futago.
  private static final Rule NAME =
      Rule.matching("[a-z_][a-z0-9_]{0,62}", "spec.postgresql.name")
          .and(Rule.of(value -> !RESERVED_WORDS.contains(value), "spec.postgresql.word"))
          .and(Rule.matching("(?!(postgres|template[01])$|pg_|futago_).*", "spec.postgresql.own"));

  private static final Rule ORIGIN = NameRules.oneOf(List.of("local", "network"));

  private PostgresqlRules() {}

  /// Reads the login settings. If only the database or only its owner is specified, both get that
  /// name.
  static AccessSpec access(FieldReader postgresql) {
    Optional<String> database = postgresql.text("database", NAME);
    Optional<String> owner = postgresql.text("owner", NAME);
    Optional<String> superuser = postgresql.text("superuser", ORIGIN);
    Optional<String> others = postgresql.text("otherSuperusers", ORIGIN);
    if (others.equals(Optional.of("local"))) {
      if (postgresql.isOmitted("superuser") || superuser.equals(Optional.of("network"))) {
        postgresql.reject("otherSuperusers", Message.of("superusers.needs-local"));
      } else if (postgresql
          .text("version", _ -> Optional.empty())
          .filter(EL6_VERSIONS::contains)
          .isPresent()) {
        postgresql.reject("otherSuperusers", Message.of("superusers.needs-corosync"));
      }
    }
    if (superuser.equals(Optional.of("local"))
        && postgresql.isOmitted("database")
        && postgresql.isOmitted("owner")) {
      postgresql.reject("database", Message.of("spec.postgresql.no-role"));
    }
    return new AccessSpec(
        database.or(() -> owner),
        owner.or(() -> database),
        superuser,
        others,
        postgresql.text("tls", NameRules.oneOf(List.of("required", "optional"))));
  }

  /// Returns the major versions that a platform supports.
  static List<String> versionsOn(PlatformName platform) {
    return platform.hasCorosync()
        ? VERSIONS.stream().filter(version -> !EL6_VERSIONS.contains(version)).toList()
        : EL6_VERSIONS;
  }

  /// Validates a major version.
  static Optional<Message> version(String value) {
    if (VERSIONS.contains(value)) {
      return Optional.empty();
    }
    var minor = MINOR.matcher(value);
    return Optional.of(
        minor.matches()
            ? Message.of("spec.postgresql.minor", DisplayText.of(value), minor.group(1))
            : Message.of(
                "spec.postgresql.version", DisplayText.of(value), String.join(", ", VERSIONS)));
  }
}
