package futago.spec;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Database login settings, in addition to the allowed client networks.
///
/// @param database the application's database; created if it does not exist
/// @param owner the role that owns the database and that the application logs in as; present
///   whenever `database` is
/// @param superuser where `postgres` can log in from: `local` (the node itself) or `network`; empty
///   in older clusters, where it means `network`
/// @param otherSuperusers the same for every other superuser; empty means `network`
/// @param tls whether clients must use TLS: `required` or `optional`; empty means `optional`
public record AccessSpec(
    Optional<String> database,
    Optional<String> owner,
    Optional<String> superuser,
    Optional<String> otherSuperusers,
    Optional<String> tls) {
  /// The settings of a cluster that specifies none of these fields.
  public static final AccessSpec UNSPECIFIED =
      new AccessSpec(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /// The default for new clusters, in `futago init` and in the wizard: the application gets its own
  /// database and role, no superuser can log in over the network, and TLS is required.
  public static final AccessSpec NEW =
      new AccessSpec(
          Optional.of("app"),
          Optional.of("app"),
          Optional.of("local"),
          Optional.of("local"),
          Optional.of("required"));

  /// Returns the specified rules for logins, by their field names in `postgresql`.
  public Map<String, String> policy() {
    var fields = new LinkedHashMap<String, String>();
    superuser.ifPresent(word -> fields.put("superuser", word));
    otherSuperusers.ifPresent(word -> fields.put("otherSuperusers", word));
    tls.ifPresent(word -> fields.put("tls", word));
    return fields;
  }

  /// Whether `postgres` can log in only from the node itself.
  public boolean superuserIsLocal() {
    return superuser.equals(Optional.of("local"));
  }

  /// Whether no superuser of any name can log in over the network.
  public boolean allSuperusersAreLocal() {
    return otherSuperusers.equals(Optional.of("local"));
  }

  /// Whether clients must use TLS.
  public boolean requiresTls() {
    return tls.equals(Optional.of("required"));
  }

  /// Returns the role that the application logs in as.
  public String role() {
    return owner.orElse("postgres");
  }

  /// Returns the database that the application uses.
  public String usedDatabase() {
    return database.orElse("postgres");
  }

  /// Returns the role and the database as options for PostgreSQL client programs such as `psql`.
  public String login() {
    return "-U " + role() + database.map(name -> " -d " + name).orElse("");
  }
}
