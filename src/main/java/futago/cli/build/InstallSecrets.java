package futago.cli.build;

import futago.cli.ask.SecretPrompt;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.command.Secret;
import futago.engine.NoSuchStepException;
import futago.engine.RunOptions;
import futago.operation.PlanningException;
import futago.operation.SecretResolver;
import futago.operation.build.AlertSecrets;
import futago.operation.build.BuildSecrets;
import futago.operation.build.FencingSecrets;
import futago.operation.build.PostgresPassword;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupKey;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Collects the secrets of a build, and reports missing or invalid ones as usage errors. The user
/// is prompted only for those that the selected steps need.
final class InstallSecrets {
  private final Cli cli;
  private final Site site;
  private final RunOptions selection;
  private final SecretResolver resolver;
  private final BackupPrompts backupPrompts;

  InstallSecrets(Cli cli, Site site, RunOptions selection) {
    this.cli = cli;
    this.site = site;
    this.selection = selection;
    this.resolver = SecretPrompt.resolver(cli);
    this.backupPrompts = new BackupPrompts(cli);
  }

  /// Returns the secrets of the alert channels and the repository, which are enough for a dry run.
  ///
  /// @throws NoSuchStepException if the selection names steps that the plan does not have
  BuildSecrets existing()
      throws CliFailure, NoSuchStepException, RemoteException, InterruptedException {
    List<String> stages =
        selection.stepsOf(site.installation(PostgresPassword.UNKNOWN)).stream()
            .map(step -> step.id().stage())
            .toList();
    Map<String, Secret> alerts = stages.contains("alert") ? alerts() : Map.of();
    BackupInput backups =
        stages.contains("backup")
            ? backupPrompts.access(site).resolve(backupPrompts)
            : BackupInput.unchecked(site.survey().spec());
    return new BuildSecrets(PostgresPassword.UNKNOWN, Map.of(), alerts, backups);
  }

  /// Adds the passwords and the encryption key that only a real run needs.
  BuildSecrets complete(BuildSecrets existing) throws PlanningException, InterruptedException {
    return new BuildSecrets(
        postgres(),
        FencingSecrets.resolve(site, selection, resolver),
        existing.alerts(),
        backupPrompts
            .access(site)
            .withKey(existing.backups(), BackupKey.generate(), backupPrompts));
  }

  /// @throws CliFailure if required secrets are missing or invalid; it lists all of them
  private Map<String, Secret> alerts() throws CliFailure, RemoteException, InterruptedException {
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
    return secrets.fresh();
  }

  /// Returns the password of a new database, or a placeholder if none is needed.
  private Secret postgres() throws PlanningException, InterruptedException {
    Optional<Secret> given = PostgresPassword.given(resolver.environment());
    if (given.isEmpty() && !PostgresPassword.isNeeded(site, selection)) {
      return PostgresPassword.UNKNOWN;
    }
    Secret password = given.isPresent() ? given.get() : askTwice(PostgresPassword.role(site));
    Optional<Message> problem = PostgresPassword.validate(password, site, selection);
    if (problem.isPresent()) {
      throw PlanningException.invalidInput(problem.get());
    }
    PostgresPassword.weakness(password, site, selection)
        .ifPresent(advice -> cli.err(cli.texts().format(advice)));
    return password;
  }

  /// Asks for a new password, and again to catch a typing error.
  private Secret askTwice(String role) throws PlanningException, InterruptedException {
    Message empty = Message.of("cli.postgres.empty");
    Message differ = Message.of("cli.postgres.differ");
    Secret first =
        resolver.require(
            anyValue(Message.of("cli.postgres.ask", role)),
            cli.context().prompter().isEmpty()
                ? Message.of("cli.postgres.unasked", PostgresPassword.VARIABLE, role)
                : empty);
    if (first.isEmpty()) {
      throw PlanningException.invalidInput(empty);
    }
    if (!resolver.require(anyValue(Message.of("cli.postgres.again")), differ).equals(first)) {
      throw PlanningException.invalidInput(differ);
    }
    return first;
  }

  private static SecretResolver.Need anyValue(Message question) {
    return new SecretResolver.Need(PostgresPassword.VARIABLE, question, _ -> Optional.empty());
  }
}
