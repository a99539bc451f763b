package futago.stage.backup;

import futago.command.Facts;
import futago.command.Probe;
import futago.platform.program.BackupCause;
import futago.platform.program.BackupProgram;
import futago.remote.CommandResult;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The result of testing the backup repository from both nodes. The test needs secrets and a step's
/// probes can be traced, so it runs before the plan is built.
public sealed interface RepositoryCheck {
  /// The timeout for one request to the repository.
  Duration TIMEOUT = Duration.ofSeconds(30);

  /// The shorter timeout for cases in which no decision depends on a response.
  Duration SHORT_TIMEOUT = Duration.ofSeconds(3);

  /// How thoroughly the repository is tested.
  enum Depth {
    /// Reads and writes.
    FULL,
    /// Reads and writes, but uses a short timeout for a repository that is already in use.
    GLANCE,
    /// Only reads.
    READ
  }

  /// The repository cannot be used.
  ///
  /// @param why the reasons by node, with at least one entry
  record Failed(Map<String, Message> why) implements RepositoryCheck {

    /// Returns a failure with the same reason on both nodes.
    public static Failed onBoth(ClusterSpec spec, Message why) {
      return new Failed(Map.of(spec.firstNode().name(), why, spec.secondNode().name(), why));
    }
  }

  /// The test failed, but the cluster already uses this repository, so other steps are not blocked.
  /// The repository is tested again in the backup stage.
  ///
  /// @param why the reasons by node, with at least one entry
  record FailedInUse(Map<String, Message> why) implements RepositoryCheck {}

  /// The repository has no backups for a cluster of this name.
  ///
  /// @param free the free space in bytes, if known
  /// @param unexplained whether the nodes already use this repository, and its machine is not known
  ///   to be a new installation. Its disk might only be unmounted
  record Empty(Optional<Long> free, boolean unexplained) implements RepositoryCheck {
    public Empty(Optional<Long> free) {
      this(free, false);
    }
  }

  /// The repository is empty, and the user has not confirmed saving the new encryption key.
  record KeyNotSaved() implements RepositoryCheck {}

  /// The repository has backups that the key cannot decrypt.
  record WrongKey() implements RepositoryCheck {}

  /// The repository holds the backups of a database.
  ///
  /// @param identity PostgreSQL's system identifier
  record HasBackups(String identity, String version) implements RepositoryCheck {}

  /// Tests the repository by writing and deleting a small file. On a share, the second node must
  /// see the file that the first node wrote.
  ///
  /// A read-only cluster writes nothing.
  static RepositoryCheck of(
      ClusterSpec spec, Map<String, RemoteNode> nodes, BackupSecrets secrets, Depth depth)
      throws RemoteException, InterruptedException {
    var disk = new WitnessDisk(spec, nodes);
    Optional<Message> mountProblem = disk.mountProblem();
    if (mountProblem.isPresent()) {
      return Failed.onBoth(spec, mountProblem.get());
    }
    RepositoryCheck check = test(spec, nodes, secrets, depth);
    return check instanceof Empty empty && mightBeInUse(spec, nodes) && !disk.isNewInstallation()
        ? new Empty(empty.free(), true)
        : check;
  }

  private static boolean mightBeInUse(ClusterSpec spec, Map<String, RemoteNode> nodes)
      throws RemoteException, InterruptedException {
    Probe inUse = new BackupFiles(spec).inUse();
    for (NodeSpec node : spec.nodes()) {
      Facts facts = ProbeRunner.runOrFail(List.of(inUse), nodes.get(node.name()));
      if (!facts.isAnswered(inUse) || facts.yes(inUse)) {
        return true;
      }
    }
    return false;
  }

  private static RepositoryCheck test(
      ClusterSpec spec, Map<String, RemoteNode> nodes, BackupSecrets secrets, Depth depth)
      throws RemoteException, InterruptedException {
    var account = new WitnessAccount(spec, secrets);
    if (account.isPending(nodes)) {
      return read(spec.firstNode().name(), account.inspect(nodes));
    }
    var files = new BackupFiles(spec);
    boolean inUse = false;
    Probe isRestoredCopy = BackupProbes.readOnly(spec);
    boolean readOnly = depth == Depth.READ;
    for (NodeSpec node : spec.nodes()) {
      Facts facts =
          ProbeRunner.runOrFail(List.of(files.inUse(), isRestoredCopy), nodes.get(node.name()));
      readOnly |= facts.isAnswered(isRestoredCopy) && facts.yes(isRestoredCopy);
      inUse |=
          facts.isAnswered(files.inUse()) && facts.yes(files.inUse()) && !secrets.key().isEmpty();
    }
    Duration timeout = depth == Depth.GLANCE && inUse ? SHORT_TIMEOUT : TIMEOUT;
    String name = "futago-trial-" + UUID.randomUUID();
    var failures = new HashMap<String, Message>();
    RepositoryCheck check = new WrongKey();
    for (NodeSpec node : spec.nodes()) {
      String write = node.equals(spec.firstNode()) ? "leave" : failures.isEmpty() ? "find" : "try";
      String mode = readOnly ? "read" : write;
      check =
          read(
              node.name(),
              nodes.get(node.name()).run(files.checkRepository(secrets, mode, name, timeout)));
      if (check instanceof Failed failed) {
        failures.putAll(failed.why());
        if (mode.equals("find")) {
          nodes
              .get(spec.firstNode().name())
              .run(files.checkRepository(secrets, "try", name, timeout));
        }
      }
    }
    return failures.isEmpty() ? check : inUse ? new FailedInUse(failures) : new Failed(failures);
  }

  private static RepositoryCheck read(String node, CommandResult result) {
    Matcher matcher =
        Pattern.compile(
                "(?:free (\\d{1,18})\\d*\n"
                    + ")?(empty|locked|db-system-id=(\\d+)\n"
                    + "db-version=([\\d.]+))")
            .matcher(result.output().strip());
    if (!result.succeeded() || !matcher.matches()) {
      String error = BackupProgram.errorMessage(result.error()).orElse(result.error().strip());
      return new Failed(Map.of(node, BackupCause.of(error).on(node)));
    }
    return switch (matcher.group(2)) {
      case "empty" -> new Empty(Optional.ofNullable(matcher.group(1)).map(Long::valueOf));
      case "locked" -> new WrongKey();
      default -> new HasBackups(matcher.group(3), matcher.group(4));
    };
  }
}
