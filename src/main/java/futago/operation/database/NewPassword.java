package futago.operation.database;

import futago.command.Secret;
import futago.operation.PlanningException;
import futago.operation.build.PostgresPassword;
import futago.text.Message;
import java.util.Optional;
import java.util.stream.Stream;

/// Supplies the password of a login. It is asked only if the operation needs one, and must give the
/// same answer each time.
@FunctionalInterface
public interface NewPassword {
  Secret of(String login) throws PlanningException, InterruptedException;

  /// Returns why a login cannot have this password.
  static Optional<Message> problem(Secret password, String login) {
    return PostgresPassword.validate(password).or(() -> PostgresPassword.tooShort(password, login));
  }

  /// Returns the password if it is valid.
  default Secret require(String login) throws PlanningException, InterruptedException {
    Secret password = of(login);
    Names.requireNone(Stream.of(problem(password, login)));
    return password;
  }
}
