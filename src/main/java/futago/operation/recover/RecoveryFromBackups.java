package futago.operation.recover;

import futago.cluster.reading.NodeAccess;
import futago.command.Action;
import futago.command.Run;
import futago.command.Secret;
import futago.local.PrivateFiles;
import futago.operation.PlanningException;
import futago.operation.SecretResolver;
import futago.operation.build.BackupAccess;
import futago.operation.build.HostInspector;
import futago.operation.build.HostReport;
import futago.operation.build.OffsitePassword;
import futago.operation.build.WrittenKey;
import futago.platform.Platform;
import futago.platform.program.OffsiteError;
import futago.remote.CommandResult;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.OffsiteLocation;
import futago.spec.Relocation;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.spec.SshSpec;
import futago.spec.WitnessSpec;
import futago.stage.backup.OffsiteRecovery;
import futago.stage.backup.StoredSpec;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Makes the `cluster.json` for new machines from the one in the backups of a lost cluster.
///
/// @param access connects to a host, and prompts for its host key and passwords if necessary
public record RecoveryFromBackups(Function<NodeSpec, NodeAccess> access, SecretResolver secrets) {
  /// The spec for the new machines.
  ///
  /// @param reach up to when the off-site copy has data, if that was the source
  /// @param secrets what the restore needs again, by the name of its environment variable
  public record Result(ClusterSpec spec, Optional<Message> reach, Map<String, Secret> secrets) {
    /// Writes a new file, and returns what the user must know about it.
    ///
    /// @throws java.nio.file.FileAlreadyExistsException if the file exists, which is never replaced
    public List<Message> saveAs(Path file) throws IOException {
      PrivateFiles.writeNew(file, SpecWriter.write(spec));
      var lines = new ArrayList<>(notes());
      lines.addFirst(Message.of("recover.done", spec.name(), file.toString()));
      lines.add(Message.of("cli.recover.next", file.toString()));
      return lines;
    }

    /// Returns what the user must know before the restore.
    public List<Message> notes() {
      Stream<Message> nodes =
          spec.nodes().stream()
              .map(node ->
                  Message.of(
                      "recover.new.node", node.name(), node.address(), spec.diskOf(node).path()));
      return Stream.of(
              Stream.of(Message.of("recover.new.found", spec.name())),
              reach.stream(),
              nodes,
              Stream.of(Message.of("recover.new.left-out")))
          .flatMap(lines -> lines)
          .toList();
    }
  }

  /// Reads the backups through the third machine, on which it installs rclone.
  public Result from(OffsiteLocation place, SshSpec third, NewMachines machines)
      throws PlanningException, RemoteException, InterruptedException {
    Secret key = WrittenKey.require(secrets, place.text());
    Secret password = OffsitePassword.require(place, secrets);
    HostReport report;
    StoredSpec stored;
    try (RemoteNode host = NewMachines.open(access, third)) {
      report = HostInspector.inspect(host, InstantSource.system());
      installRclone(host, report);
      String output = run(host, new OffsiteRecovery(place, password, key).readSpecs());
      stored = onlySpec(output, key, place);
    }
    try {
      ClusterSpec lost = SpecReader.parse(stored.json());
      Relocation moved = machines.inspect(access, lost);
      boolean isCopy = stored.reach().isPresent();
      boolean supportsSftp =
          report.platform().stream()
              .allMatch(platform -> platform.supportsSftpBackups(lost.postgresql().version()));
      WitnessSpec witness = NewMachines.witness(report, third, moved.virtualIp());
      ClusterSpec spec = moved.replacing(lost, witness, place, supportsSftp);
      String variable = isCopy ? OffsitePassword.VARIABLE : BackupAccess.PASSWORD;
      boolean isNeededAgain = isCopy || place.kind() == OffsiteLocation.Kind.S3;
      return new Result(
          spec,
          stored.reach(),
          isNeededAgain
              ? Map.of(BackupAccess.KEY, key, variable, password)
              : Map.of(BackupAccess.KEY, key));
    } catch (InvalidSpecException e) {
      throw SpecRecovery.unusable(
          Stream.concat(
              Stream.of(Message.of("recover.new.invalid")), e.locatedProblems().stream()));
    }
  }

  private static void installRclone(RemoteNode host, HostReport report)
      throws PlanningException, RemoteException, InterruptedException {
    if (ProbeRunner.runOrFail(List.of(OffsiteRecovery.HAS_RCLONE), host)
        .yes(OffsiteRecovery.HAS_RCLONE)) {
      return;
    }
    Platform platform =
        report
            .platform()
            .orElseThrow(() ->
                SpecRecovery.unusable(
                    Stream.of(Message.of("recover.new.system", host.name(), report.system()))));
    // The commands wait for another package manager themselves.
    for (Action action : OffsiteRecovery.rcloneInstallation(platform)) {
      if (action instanceof Run command) {
        run(host, command);
      }
    }
  }

  private static String run(RemoteNode host, Run command)
      throws PlanningException, RemoteException, InterruptedException {
    CommandResult result = host.run(command);
    if (command.succeedsWith().contains(result.status())) {
      return result.output();
    }
    String last = result.error().lines().reduce((_, line) -> line).orElse("");
    OffsiteError error = OffsiteError.in(result.error()).orElseGet(() -> OffsiteError.of(last));
    throw SpecRecovery.unusable(
        Stream.of(Message.of("recover.new.unreadable", host.name(), error.withRemedy())));
  }

  private static StoredSpec onlySpec(String output, Secret key, OffsiteLocation place)
      throws PlanningException {
    List<StoredSpec> found = StoredSpec.find(output, key);
    if (place.kind() == OffsiteLocation.Kind.DIRECTORY
        && found.stream().anyMatch(each -> each.reach().isPresent())) {
      throw PlanningException.invalidInput(Message.of("recover.new.mounted-copy", place.text()));
    }
    if (found.size() == 1) {
      return found.getFirst();
    }
    String none = StoredSpec.showsBackups(output) ? "recover.new.wrong-key" : "recover.new.nothing";
    throw PlanningException.invalidInput(
        Message.of(found.isEmpty() ? none : "recover.new.several", place.text()));
  }
}
