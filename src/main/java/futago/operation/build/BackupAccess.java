package futago.operation.build;

import futago.command.Secret;
import futago.operation.SecretResolver;
import futago.platform.program.BackupProgram;
import futago.remote.RemoteException;
import futago.remote.ssh.SshKeys;
import futago.spec.BackupRepository;
import futago.spec.BackupSpec;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessRepository;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupKey;
import futago.stage.backup.BackupSecrets;
import futago.stage.backup.RepositoryCheck;
import futago.stage.backup.RestorePoint;
import futago.stage.backup.WitnessAccount;
import futago.text.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Resolves the secrets for a cluster's backups and tests the repository with them. The sources
/// are, in order: the environment, the nodes and the user. A new encryption key is generated only
/// for a repository that is known to be empty, and is used only after the user confirms having
/// saved it.
///
/// @param home the directory that `~` expands to
public record BackupAccess(Site site, Map<String, String> environment, Path home) {
  public static final String KEY = "FUTAGO_BACKUP_KEY";
  public static final String PASSWORD = "FUTAGO_BACKUP_PASSWORD";

  /// Prompts the user. The user may decline to answer, and the plan then reports what is missing.
  public interface UserPrompt {
    /// Prompts for an existing secret.
    Optional<Secret> secret(Message question) throws InterruptedException;

    /// Displays a new key and returns whether the user typed it back.
    default boolean confirmSaved(Secret key) throws InterruptedException {
      return false;
    }
  }

  /// Resolves the existing secrets and tests the repository, without generating a key. This is
  /// enough for a dry run.
  public BackupInput resolve(UserPrompt user) throws RemoteException, InterruptedException {
    return resolve(user, RepositoryCheck.Depth.FULL);
  }

  /// Like {@link #resolve}, but does not wait for a repository that the cluster already uses. For
  /// operations that are not about backups.
  public BackupInput resolveQuickly(UserPrompt user) throws RemoteException, InterruptedException {
    return resolve(user, RepositoryCheck.Depth.GLANCE);
  }

  /// Like {@link #resolve}, but does not write to the repository.
  public BackupInput read(UserPrompt user) throws RemoteException, InterruptedException {
    return resolve(user, RepositoryCheck.Depth.READ);
  }

  private BackupInput resolve(UserPrompt user, RepositoryCheck.Depth depth)
      throws RemoteException, InterruptedException {
    ClusterSpec spec = site.survey().spec();
    if (spec.backup().isEmpty()) {
      return BackupInput.unchecked(spec);
    }
    BackupSpec backup = spec.backup().get();
    var held = new HashMap<String, BackupSecrets>();
    for (NodeSpec node : spec.nodes()) {
      Optional<BackupSecrets> secrets =
          BackupSecrets.on(site.nodes().get(node.name()), backup.repository());
      if (secrets.isEmpty()) {
        return BackupInput.refused(
            spec, Message.of("backups.key.untold", node.name(), BackupProgram.SETTINGS));
      }
      held.put(node.name(), secrets.get());
    }
    Optional<Secret> given = given(KEY).flatMap(BackupKey::read);
    if (given.isEmpty() && given(KEY).isPresent()) {
      return BackupInput.refused(spec, Message.of("backups.key.form", KEY));
    }
    List<Secret> keys =
        Stream.concat(given.stream(), held.values().stream().map(BackupSecrets::key))
            .filter(key -> !key.isEmpty())
            .distinct()
            .toList();
    if (keys.size() > 1) {
      return BackupInput.refused(
          spec, Message.of("backups.key.differs", KEY, BackupProgram.SETTINGS));
    }
    Optional<Secret> login = login(backup, held, user);
    if (login.isEmpty()) {
      return BackupInput.refused(
          spec,
          backup.repository().kind() == BackupRepository.Kind.S3
              ? Message.of("backups.login.s3", PASSWORD)
              : Message.of(
                  backup.repository().user().equals(WitnessRepository.USER)
                      ? "backups.login.witness"
                      : "backups.login.sftp"));
    }
    var secrets =
        new BackupSecrets(keys.isEmpty() ? BackupSecrets.NONE.key() : keys.getFirst(), login.get());
    RepositoryCheck check = RepositoryCheck.of(spec, site.nodes(), secrets, depth);
    for (int asked = 0;
        check instanceof RepositoryCheck.WrongKey && keys.isEmpty() && asked < 3;
        asked++) {
      Optional<Secret> typed =
          user.secret(
              Message.of(asked == 0 ? "backups.key.ask" : "backups.key.again", backup.to()));
      if (typed.isEmpty()) {
        break;
      }
      secrets =
          new BackupSecrets(typed.flatMap(BackupKey::read).orElse(secrets.key()), login.get());
      check = RepositoryCheck.of(spec, site.nodes(), secrets, depth);
    }
    return new BackupInput(
        secrets,
        held,
        check,
        RestorePoint.LAST,
        new WitnessAccount(spec, secrets).isPending(site.nodes()),
        BackupInput.OffsiteLogin.NONE);
  }

  /// Whether the repository is on S3 and neither the environment nor a node has its secret key.
  public boolean lacksS3Secret() throws RemoteException, InterruptedException {
    ClusterSpec spec = site.survey().spec();
    Optional<BackupRepository> repository =
        spec.backup()
            .map(BackupSpec::repository)
            .filter(each -> each.kind() == BackupRepository.Kind.S3);
    if (repository.isEmpty() || given(PASSWORD).isPresent()) {
      return false;
    }
    for (NodeSpec node : spec.nodes()) {
      if (BackupSecrets.on(site.nodes().get(node.name()), repository.get())
          .filter(held -> !held.login().isEmpty())
          .isPresent()) {
        return false;
      }
    }
    return true;
  }

  /// Adds the new key to the resolved input if the repository is empty and has no key. The result
  /// is enough for a real run.
  public BackupInput withKey(BackupInput resolved, Secret key, UserPrompt user)
      throws InterruptedException {
    if (!resolved.needsNewKey()) {
      return resolved;
    }

    return user.confirmSaved(key)
        ? resolved.withKey(key)
        : new BackupInput(
            BackupSecrets.NONE, Map.of(), new RepositoryCheck.KeyNotSaved(), resolved.recoverTo());
  }

  private Optional<Secret> login(
      BackupSpec backup, Map<String, BackupSecrets> held, UserPrompt user)
      throws InterruptedException {
    Optional<Secret> theirs =
        held.values().stream()
            .map(BackupSecrets::login)
            .filter(each -> !each.isEmpty())
            .findFirst();
    if (WitnessRepository.isUsedBy(site.survey().spec())) {
      // A new node comes with a new key, which locks the old node out.
      return theirs
          .filter(key -> held.values().stream().map(BackupSecrets::login).allMatch(key::equals))
          .filter(key -> SshKeys.publicKeyOf(key).isPresent())
          .or(() -> Optional.of(SshKeys.generate()));
    }
    return switch (backup.repository().kind()) {
      case SHARE -> Optional.of(BackupSecrets.NONE.login());
      case SFTP, HOST ->
          backup.identity().flatMap(this::read).or(() -> theirs).or(() -> given(PASSWORD));
      case S3 -> {
        Optional<Secret> known = given(PASSWORD).or(() -> theirs);
        yield (known.isPresent()
                ? known
                : user.secret(Message.of("backups.login.ask", backup.repository().user())))
            .map(typed -> stripped(typed.reveal()))
            .filter(each -> each.isOneLine() && !each.isEmpty());
      }
    };
  }

  /// Reads an SSH private key. A missing file is not an error, because another administrator's
  /// machine does not need the key once the nodes have it.
  private Optional<Secret> read(String file) {
    try {
      return Optional.of(
          stripped(Files.readAllBytes(home.resolve(file.replaceFirst("^~[/\\\\]", "")))));
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  private static Secret stripped(byte[] text) {
    return Secret.of(new String(text, StandardCharsets.UTF_8).replace("\r", "").strip());
  }

  private Optional<Secret> given(String variable) {
    return SecretResolver.given(environment, variable);
  }
}
