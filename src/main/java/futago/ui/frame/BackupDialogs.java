package futago.ui.frame;

import futago.command.Secret;
import futago.operation.PlanningException;
import futago.operation.SecretResolver;
import futago.operation.build.BackupAccess;
import futago.operation.build.OffsitePassword;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.spec.BackupSpec;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupKey;
import futago.stage.backup.RepositoryCheck;
import futago.text.Message;
import futago.ui.ask.LoginDialogs;
import futago.ui.ask.SecretsForm;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Prompts for backup secrets and shows a newly generated key. Its methods block.
final class BackupDialogs implements BackupAccess.UserPrompt {
  private final WindowContext context;
  private final LoginDialogs dialogs;

  /// Keys that the user has written down but that are not on the nodes yet. Returning to the form
  /// must not generate another key.
  private final Map<List<String>, Secret> written = new ConcurrentHashMap<>();

  /// S3 secret keys by repository. One is forgotten when the repository check fails.
  private final Map<String, Secret> s3Secrets = new ConcurrentHashMap<>();

  BackupDialogs(WindowContext context, LoginDialogs dialogs) {
    this.context = context;
    this.dialogs = dialogs;
  }

  /// Returns the prompt for the S3 secret key, if it is needed and not known yet.
  List<PlanSecrets.Prompt> prompts(Site site) throws RemoteException, InterruptedException {
    if (!access(site).lacksS3Secret()) {
      return List.of();
    }
    BackupSpec backup = site.survey().spec().backup().orElseThrow();
    Message label = Message.of("backups.login.ask", backup.repository().user());
    return List.of(
        new PlanSecrets.Prompt(
            SecretsForm.SecretField.of(label, false, _ -> Optional.empty()),
            typed -> s3Secrets.put(backup.to(), typed)));
  }

  private BackupAccess access(Site site) {
    var environment = new HashMap<>(context.environment());
    site.survey()
        .spec()
        .backup()
        .map(backup -> s3Secrets.get(backup.to()))
        .ifPresent(secret ->
            environment.put(
                BackupAccess.PASSWORD, new String(secret.reveal(), StandardCharsets.UTF_8)));
    return new BackupAccess(site, environment, context.home());
  }

  /// Tests the repository from both nodes by writing and deleting a small file.
  RepositoryCheck test(Site site) throws RemoteException, InterruptedException {
    for (PlanSecrets.Prompt prompt : prompts(site)) {
      dialogs.ask(List.of(prompt.field())).forEach(prompt.answer());
    }
    return checked(site, access(site).resolve(this)).repositoryCheck();
  }

  private BackupInput checked(Site site, BackupInput input) {
    if (input.repositoryCheck() instanceof RepositoryCheck.Failed) {
      site.survey().spec().backup().map(BackupSpec::to).ifPresent(s3Secrets::remove);
    }
    return input;
  }

  /// Resolves the secrets and tests the repository. Shows a new key if the repository is empty.
  BackupInput resolve(Site site, SecretResolver secrets)
      throws RemoteException, InterruptedException {
    ClusterSpec spec = site.survey().spec();
    BackupAccess access = access(site);
    return access.withKey(
        checked(site, access.resolveQuickly(this)).withOffsiteLogin(offsitePassword(site, secrets)),
        written.computeIfAbsent(
            List.of(spec.name(), spec.firstNode().address()), _ -> BackupKey.generate()),
        this);
  }

  /// The cluster can be opened without it. The step that needs it then says so.
  private static BackupInput.OffsiteLogin offsitePassword(Site site, SecretResolver secrets)
      throws RemoteException, InterruptedException {
    try {
      return OffsitePassword.resolve(site, secrets);
    } catch (PlanningException _) {
      return BackupInput.OffsiteLogin.NONE;
    }
  }

  /// Shows a warning of the build plan: backups are postponed, or they require a restart.
  void warn(ClusterSpec spec, BackupInput input, Message warning) {
    boolean postponed = input.repositoryCheck() instanceof RepositoryCheck.Failed;
    String title = postponed ? "ui.backup.postponed.title" : "ui.backup.restart.title";
    boolean lost = input.lossWarning(spec).equals(Optional.of(warning));
    dialogs.warn(lost ? "backups.lost.title" : title, warning);
  }

  @Override
  public Optional<Secret> secret(Message question) {
    return dialogs
        .ask(List.of(SecretsForm.SecretField.of(question, false, _ -> Optional.empty())))
        .stream()
        .findFirst();
  }

  @Override
  public boolean confirmSaved(Secret key) {
    return dialogs.showKey(
        BackupKey.formatForDisplay(key),
        typed -> BackupKey.read(Secret.of(typed)).equals(Optional.of(key)));
  }
}
