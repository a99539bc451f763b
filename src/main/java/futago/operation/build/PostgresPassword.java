package futago.operation.build;

import futago.command.Action;
import futago.command.Content;
import futago.command.EditFile;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.Secret;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.engine.Step;
import futago.operation.SecretResolver;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Resolves and validates the password for a new database: the owner's, or the superuser's if the
/// spec has no owner. It comes from the environment or from the user, who is prompted only if a
/// pending step needs it.
public final class PostgresPassword {
  /// The environment variable that can supply the password.
  public static final String VARIABLE = "FUTAGO_POSTGRES_PASSWORD";

  /// A placeholder for the password in a plan until it is known. A database cannot be created with
  /// it.
  public static final Secret UNKNOWN = Secret.of("");

  /// Before PostgreSQL 14, `psql` truncates a longer password (`simple_prompt` with 100 bytes), so
  /// logins would fail.
  private static final int LONGEST = 99;

  private static final int SHORTEST = 8;

  /// Matches passwords that PostgreSQL would treat as already hashed (`get_password_type` in its
  /// `crypt.c`), so logins would fail.
  private static final Pattern HASH =
      Pattern.compile("md5[0-9a-f]{32}|SCRAM-SHA-256\\$.*", Pattern.DOTALL);

  private PostgresPassword() {}

  /// Returns the reason why PostgreSQL cannot use this exact password, or empty if it can.
  public static Optional<Message> validate(Secret password) {
    if (!password.isOneLine()) {
      return Optional.of(Message.of("stage.password.lines"));
    }
    // Decoding byte by byte is enough, because the pattern is ASCII.
    if (HASH.matcher(new String(password.reveal(), StandardCharsets.ISO_8859_1)).matches()) {
      return Optional.of(Message.of("stage.password.hash"));
    }
    return password.length() > LONGEST
        ? Optional.of(Message.of("stage.password.long", LONGEST))
        : Optional.empty();
  }

  /// Validates the password for this site. One that still has to be set must not be too short.
  public static Optional<Message> validate(Secret password, Site site, RunOptions options) {
    return validate(password)
        .or(() -> tooShort(password, role(site)).filter(_ -> isNeeded(site, options)));
  }

  /// Returns a message if the password is too short for a role that can log in over the network.
  public static Optional<Message> tooShort(Secret password, String role) {
    String typed = new String(password.reveal(), StandardCharsets.UTF_8);
    return typed.codePointCount(0, typed.length()) < SHORTEST
        ? Optional.of(Message.of("stage.password.short", role, SHORTEST))
        : Optional.empty();
  }

  /// Returns the role that the password belongs to.
  public static String role(Site site) {
    return site.survey().spec().postgresql().access().role();
  }

  /// Returns the password from the environment, if set.
  public static Optional<Secret> given(Map<String, String> environment) {
    return SecretResolver.given(environment, VARIABLE);
  }

  /// Whether the user must choose a password. This is not necessary if the database exists and
  /// nothing is to be erased, or if the run ends before the database is created.
  public static boolean isNeeded(Site site, RunOptions options) {
    HostSurvey survey = site.survey();
    if ((survey.hasDatabase() || survey.hasStoppedDatabase()) && options.erase().isEmpty()) {
      return false;
    }
    Plan plan = site.installation(UNKNOWN);
    return options.selects(plan, step -> usesPassword(plan, step));
  }

  private static boolean usesPassword(Plan plan, Step step) {
    return plan.nodesOf(step).stream()
        .flatMap(node -> step.actions(node).stream())
        .anyMatch(PostgresPassword::usesPassword);
  }

  private static boolean usesPassword(Action action) {
    return switch (action) {
      case Run run -> run.input().equals(new Content.Confidential(UNKNOWN.line()));
      case OnlyIf only -> only.then().stream().anyMatch(PostgresPassword::usesPassword);
      case WriteFile _, EditFile _, WaitFor _, Reboot _ -> false;
    };
  }
}
