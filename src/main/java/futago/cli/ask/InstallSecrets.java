package futago.cli.ask;

import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.command.Secret;
import futago.engine.NoSuchStepException;
import futago.engine.RunOptions;
import futago.operation.SecretResolver;
import futago.operation.build.AlertSecrets;
import futago.operation.build.FencingSecrets;
import futago.operation.build.PostgresPassword;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Obtains the secrets of an installation, and reports missing or invalid ones as usage errors. The
/// user is prompted only for those that the run needs.
public final class InstallSecrets {
  private final Cli cli;
  private final Site site;
  private final SecretResolver resolver;

  public InstallSecrets(Cli cli, Site site) {
    this.cli = cli;
    this.site = site;
    this.resolver = SecretPrompt.resolver(cli);
  }

  /// Returns the site with the secrets of the alert channels attached.
  ///
  /// @throws CliFailure if required secrets are missing or invalid; it lists all of them
  public Site withAlerts() throws CliFailure, RemoteException, InterruptedException {
    var secrets = new AlertSecrets(site, resolver.environment());
    var errors = new ArrayList<CliError>();
    secrets
        .resolve(resolver)
        .forEach(
            (question, problem) ->
                errors.add(
                    CliError.of(
                        problem.orElse(Message.of("cli.alerts.unasked", question.prompt())),
                        Message.of("cli.alerts.variable", question.variable()))));
    if (!errors.isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, errors);
    }
    return site.withAlerts(secrets.fresh());
  }

  /// Returns the new passwords of the fence devices, by node name.
  public Map<String, Secret> fenceDevices(RunOptions options)
      throws CliFailure, NoSuchStepException, InterruptedException {
    Map<String, Secret> secrets = FencingSecrets.given(site, resolver.environment());
    for (Secret given : secrets.values()) {
      requireValid(FencingSecrets.validate(given));
    }
    for (NodeSpec node : FencingSecrets.missing(site, options, secrets)) {
      Message question =
          Message.of("cli.switch.ask", node.name(), node.fencing().orElseThrow().agent());
      Message missing = Message.of("cli.switch.unasked", node.name(), FencingSecrets.VARIABLE);
      var need =
          new SecretResolver.Need(
              FencingSecrets.VARIABLE,
              question,
              typed -> typed.isEmpty() ? Optional.of(missing) : FencingSecrets.validate(typed));
      secrets.put(node.name(), require(need, missing));
    }
    return secrets;
  }

  /// Returns the password of a new database, or a placeholder if none is needed.
  public Secret postgres(RunOptions options)
      throws CliFailure, NoSuchStepException, InterruptedException {
    Optional<Secret> given = PostgresPassword.given(resolver.environment());
    if (given.isEmpty() && !PostgresPassword.isNeeded(site, options)) {
      return PostgresPassword.UNKNOWN;
    }
    Secret password = given.isPresent() ? given.get() : askTwice(PostgresPassword.role(site));
    requireValid(PostgresPassword.validate(password, site, options));
    PostgresPassword.weakness(password, site, options)
        .ifPresent(advice -> cli.err(cli.texts().format(advice)));
    return password;
  }

  /// Asks for a new password, and again to catch a typing error.
  private Secret askTwice(String role) throws CliFailure, InterruptedException {
    Message empty = Message.of("cli.postgres.empty");
    Message differ = Message.of("cli.postgres.differ");
    Secret first =
        require(
            anyValue(Message.of("cli.postgres.ask", role)),
            cli.context().prompter().isEmpty()
                ? Message.of("cli.postgres.unasked", PostgresPassword.VARIABLE, role)
                : empty);
    if (first.isEmpty()) {
      throw usageError(empty);
    }
    if (!require(anyValue(Message.of("cli.postgres.again")), differ).equals(first)) {
      throw usageError(differ);
    }
    return first;
  }

  private static SecretResolver.Need anyValue(Message question) {
    return new SecretResolver.Need(PostgresPassword.VARIABLE, question, _ -> Optional.empty());
  }

  private Secret require(SecretResolver.Need need, Message missing)
      throws CliFailure, InterruptedException {
    return switch (resolver.resolve(need)) {
      case SecretResolver.Found(Secret secret) -> secret;
      case SecretResolver.Invalid(Message problem) -> throw usageError(problem);
      case SecretResolver.Missing() -> throw usageError(missing);
    };
  }

  private static void requireValid(Optional<Message> problem) throws CliFailure {
    if (problem.isPresent()) {
      throw usageError(problem.get());
    }
  }

  private static CliFailure usageError(Message problem) {
    return new CliFailure(ExitStatus.BAD_INPUT, List.of(CliError.of(problem)));
  }
}
