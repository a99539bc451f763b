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
import futago.operation.build.OffsitePassword;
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
import java.util.function.Consumer;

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
    var errors = new ArrayList<CliError>();
    Map<String, Secret> alerts = alerts(errors::add);
    requireNone(errors);
    return new BuildSecrets(PostgresPassword.UNKNOWN, Map.of(), alerts, backups());
  }

  /// Returns the secrets of a real run. Without a terminal, one error lists all that are missing.
  BuildSecrets all()
      throws CliFailure,
          NoSuchStepException,
          PlanningException,
          RemoteException,
          InterruptedException {
    if (cli.context().prompter().isPresent()) {
      return complete(existing());
    }
    var errors = new ArrayList<CliError>();
    Map<String, Secret> alerts = alerts(errors::add);
    missingPasswords().forEach(missing -> errors.add(CliError.of(missing)));
    BackupInput backups = backups();
    // If only the key is missing, the preflight checks report it, with their own exit status.
    if (!errors.isEmpty() && backups.needsNewKey()) {
      errors.add(CliError.of(Message.of("backups.key.unkept")));
    }
    requireNone(errors);
    return complete(new BuildSecrets(PostgresPassword.UNKNOWN, Map.of(), alerts, backups));
  }

  /// Adds the passwords and the encryption key that only a real run needs.
  BuildSecrets complete(BuildSecrets existing)
      throws NoSuchStepException, PlanningException, RemoteException, InterruptedException {
    Secret postgres = postgres();
    Map<String, Secret> fenceDevices = FencingSecrets.resolve(site, selection, resolver);
    BackupInput backups =
        selects("backup")
            ? existing.backups().withOffsiteLogin(OffsitePassword.resolve(site, resolver))
            : existing.backups();
    return new BuildSecrets(
        postgres,
        fenceDevices,
        existing.alerts(),
        backupPrompts.access(site).withKey(backups, BackupKey.generate(), backupPrompts));
  }

  private static void requireNone(List<CliError> errors) throws CliFailure {
    if (!errors.isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, errors);
    }
  }

  private boolean selects(String stage) throws NoSuchStepException {
    return selection.stepsOf(site.installation(PostgresPassword.UNKNOWN)).stream()
        .anyMatch(step -> step.id().stage().equals(stage));
  }

  /// @param errors receives each secret that is missing or invalid
  private Map<String, Secret> alerts(Consumer<CliError> errors)
      throws NoSuchStepException, RemoteException, InterruptedException {
    if (!selects("alert")) {
      return Map.of();
    }
    var secrets = new AlertSecrets(site, resolver.environment());
    secrets
        .resolve(resolver)
        .forEach((question, problem) ->
            errors.accept(
                CliError.of(
                    problem.orElse(Message.of("cli.alerts.unasked", question.prompt())),
                    Message.of("cli.alerts.variable", question.variable()))));
    return secrets.fresh();
  }

  private BackupInput backups() throws NoSuchStepException, RemoteException, InterruptedException {
    return selects("backup")
        ? backupPrompts.access(site).resolve(backupPrompts)
        : BackupInput.unchecked(site.survey().spec());
  }

  /// Describes the passwords that are needed, but are not in the environment.
  private List<Message> missingPasswords() {
    var missing = new ArrayList<Message>();
    if (PostgresPassword.given(resolver.environment()).isEmpty()
        && PostgresPassword.isNeeded(site, selection)) {
      missing.add(
          Message.of(
              "cli.postgres.unasked", PostgresPassword.VARIABLE, PostgresPassword.role(site)));
    }
    FencingSecrets.missing(site, selection, FencingSecrets.given(site, resolver.environment()))
        .forEach(node -> missing.add(FencingSecrets.missingMessage(node)));
    return missing;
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
    return password;
  }

  /// Asks for a new password, and again to catch a typing error.
  private Secret askTwice(String role) throws PlanningException, InterruptedException {
    Message empty = Message.of("cli.postgres.empty");
    Message differ = Message.of("cli.postgres.differ");
    Secret first = resolver.require(anyValue(Message.of("cli.postgres.ask", role)), empty);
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
