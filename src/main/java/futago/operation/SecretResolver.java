package futago.operation;

import futago.command.Secret;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Obtains the secrets that plans need. The sources are, in order: the environment, the nodes and
/// the user. An answer is remembered, so that planning again does not prompt again.
public final class SecretResolver {
  private static final int TRIES = 3;

  private final Map<String, String> environment;
  private final Prompt user;
  private final Map<Message, Secret> answers = new ConcurrentHashMap<>();

  /// Asks the user for a secret. Each front end has one implementation.
  @FunctionalInterface
  public interface Prompt {
    /// Prompts without showing the input.
    ///
    /// @param rejection why the previous answer was rejected, if this is a retry
    /// @return empty if the user declines or cannot be asked
    Optional<Secret> ask(Message question, Optional<Message> rejection) throws InterruptedException;
  }

  /// A secret that a plan needs.
  ///
  /// @param variables the environment variables that can supply it, in order of precedence
  /// @param stored the value that the nodes already have
  /// @param question the prompt
  /// @param rule returns why a value is invalid, or empty if it is valid
  public record Need(
      List<String> variables,
      Optional<Secret> stored,
      Message question,
      Function<Secret, Optional<Message>> rule) {
    /// Creates the need for a secret that the nodes do not have.
    public Need(String variable, Message question, Function<Secret, Optional<Message>> rule) {
      this(List.of(variable), Optional.empty(), question, rule);
    }
  }

  /// The result of resolving a secret.
  public sealed interface Resolution {}

  /// A valid secret was found.
  public record Found(Secret secret) implements Resolution {}

  /// The environment or the user supplied an invalid value.
  public record Invalid(Message problem) implements Resolution {}

  /// No source has the secret.
  public record Missing() implements Resolution {}

  public SecretResolver(Map<String, String> environment, Prompt user) {
    this.environment = Map.copyOf(environment);
    this.user = user;
  }

  /// Returns a resolver that treats these secrets like environment variables of those names. It has
  /// none of this resolver's answers, and adds none to them.
  public SecretResolver knowing(Map<String, Secret> secrets) {
    var all = new HashMap<>(environment);
    secrets.forEach(
        (name, secret) -> all.put(name, new String(secret.reveal(), StandardCharsets.UTF_8)));
    return new SecretResolver(all, user);
  }

  /// Creates a resolver that never prompts.
  public static SecretResolver withoutUser(Map<String, String> environment) {
    return new SecretResolver(environment, (_, _) -> Optional.empty());
  }

  /// Returns the environment variables.
  public Map<String, String> environment() {
    return environment;
  }

  /// Returns the value of an environment variable, unless it is unset or empty.
  public static Optional<Secret> given(Map<String, String> environment, String variable) {
    return Optional.ofNullable(environment.get(variable))
        .filter(value -> !value.isEmpty())
        .map(Secret::of);
  }

  /// Takes a secret from the first source that has it. The user gets three tries.
  public Resolution resolve(Need need) throws InterruptedException {
    Optional<Secret> given =
        need.variables().stream()
            .flatMap(variable -> given(environment, variable).stream())
            .findFirst();
    if (given.isPresent()) {
      return need.rule()
          .apply(given.get())
          .<Resolution>map(Invalid::new)
          .orElse(new Found(given.get()));
    }
    Optional<Secret> known =
        need.stored().or(() -> Optional.ofNullable(answers.get(need.question())));
    return known.isPresent() ? new Found(known.get()) : ask(need);
  }

  /// Like {@link #resolve}, for a secret without which nothing can be planned.
  ///
  /// @param missing the error if no source has the secret
  public Secret require(Need need, Message missing) throws PlanningException, InterruptedException {
    return switch (resolve(need)) {
      case Found(Secret secret) -> secret;
      case Invalid(Message problem) -> throw PlanningException.invalidInput(problem);
      case Missing() -> throw PlanningException.invalidInput(missing);
    };
  }

  /// Asks the user, without remembering the answer. For a secret that only a host can validate.
  public Optional<Secret> prompt(Message question) throws InterruptedException {
    return user.ask(question, Optional.empty()).filter(typed -> !typed.isEmpty());
  }

  private Resolution ask(Need need) throws InterruptedException {
    Optional<Message> rejection = Optional.empty();
    for (int tried = 0; tried < TRIES; tried++) {
      Optional<Secret> typed = user.ask(need.question(), rejection);
      if (typed.isEmpty()) {
        break;
      }
      rejection = need.rule().apply(typed.get());
      if (rejection.isEmpty()) {
        answers.put(need.question(), typed.get());
        return new Found(typed.get());
      }
    }
    return rejection.<Resolution>map(Invalid::new).orElse(new Missing());
  }
}
