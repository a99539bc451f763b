package futago.operation.importing;

import futago.command.Secret;
import futago.operation.SecretResolver;
import futago.text.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Obtains the passwords that a source does not reveal: those of a managed service, of a dump of
/// one database, and of roles that were trusted without one.
final class RolePasswords {
  /// What the user has answered, so that planning again does not prompt again.
  private final Map<String, Optional<Secret>> answers = new HashMap<>();

  /// Returns the environment variable that can supply a role's password.
  static String variable(String role) {
    return "FUTAGO_ROLE_PASSWORD_" + role.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
  }

  /// Records the password with which a role has logged in.
  void remember(String role, Secret password) {
    answers.put(role, Optional.of(password));
  }

  /// Returns the passwords that are known, by role.
  ///
  /// @param asks whether to prompt for the others; an empty answer skips a role
  Map<String, Secret> obtain(List<String> roles, SecretResolver secrets, boolean asks)
      throws InterruptedException {
    var passwords = new HashMap<String, Secret>();
    for (String role : roles) {
      Optional<Secret> given = SecretResolver.given(secrets.environment(), variable(role));
      if (given.isEmpty() && asks && !answers.containsKey(role)) {
        answers.put(role, secrets.prompt(Message.of("import.ask.role-password", role)));
      }
      given
          .or(() -> answers.getOrDefault(role, Optional.empty()))
          .ifPresent(password -> passwords.put(role, password));
    }
    return passwords;
  }
}
