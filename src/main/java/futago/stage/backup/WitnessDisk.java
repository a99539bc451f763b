package futago.stage.backup;

import futago.command.Run;
import futago.command.Template;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.WitnessRepository;
import futago.spec.WitnessSpec;
import futago.stage.Witness;
import futago.text.Message;
import java.util.Map;
import java.util.Optional;

/// Finds out why the [WitnessRepository] might look empty: its disk is not mounted, or the machine
/// was reinstalled.
record WitnessDisk(ClusterSpec spec, Map<String, RemoteNode> hosts) {
  private boolean isInspectable() {
    return WitnessRepository.isUsedBy(spec) && hosts.containsKey(WitnessSpec.NAME);
  }

  /// Returns why the directory must not be used, unless all file systems on its path are mounted.
  Optional<Message> mountProblem() throws RemoteException, InterruptedException {
    if (!isInspectable()) {
      return Optional.empty();
    }
    CommandResult result =
        run(Template.render("backup/witness-unmounted.sh", Map.of()), WitnessRepository.DIRECTORY);
    if (!result.succeeded()) {
      return Optional.of(Message.of("backups.mount.unknown", result.error().strip()));
    }
    return result.output().lines().findFirst().map(point -> Message.of("backups.mount", point));
  }

  /// Whether the witness has said that it has neither the nodes' account nor the cluster's state,
  /// or is still downloading the off-site copy.
  boolean isNewInstallation() throws RemoteException, InterruptedException {
    return isInspectable()
        && run(
                "getent passwd \"$1\"; [ $? = 2 ] && [ ! -e \"$2\" ] || [ -d \"$3\" ]",
                WitnessRepository.USER,
                Witness.stateDirectory(spec),
                Vault.directoryOf(spec) + ".fetched")
            .succeeded();
  }

  private CommandResult run(String script, String... arguments)
      throws RemoteException, InterruptedException {
    return hosts.get(WitnessSpec.NAME).run(Run.script(script, arguments));
  }
}
