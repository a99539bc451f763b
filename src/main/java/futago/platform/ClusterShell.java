package futago.platform;

import futago.command.Action;
import futago.command.Run;
import futago.command.WaitFor;
import java.util.List;
import java.util.Optional;

/// Platform trait: the commands that control Pacemaker. The names follow Pacemaker's manual pages.
public interface ClusterShell {
  /// The exit status of [#moveAndWait] if the target failed to start the group, and the group runs
  /// on its original node again.
  int MOVE_RETURNED = 3;

  /// The exit status of [#moveAndWait] if the group did not start on its original node either.
  int MOVE_NOT_RETURNED = 4;

  /// Returns the tool that writes Pacemaker's configuration.
  ConfigurationTool tool();

  /// Returns the syntax of the configuration files, which is also their extension: `crm` or `pcs`.
  default String language() {
    return tool().language();
  }

  /// Formats a parameter with an arbitrary value for a configuration file.
  default String quoted(String name, String value) {
    return tool().quoted(name, value);
  }

  /// Removes fence devices, and everything that refers to them, from the configuration.
  default Run removeFenceDevices(List<String> devices) {
    return tool().removeFenceDevices(devices);
  }

  /// Sets or removes the interface in the virtual IP's resource, without restarting anything. The
  /// address must already be on the interface that the resource will use.
  default Run setAddressInterface(Optional<String> name) {
    return ConfigurationTool.setAddressInterface(name);
  }

  /// Loads a configuration file: creates new objects, updates changed ones and keeps the rest.
  default Run load(String file) {
    return tool().load(file);
  }

  /// Prints the cluster status in human-readable form, including stopped resources.
  default Run status() {
    return Run.asRoot("crm_mon", "-1", "-r");
  }

  /// Switches a group over to a node, and waits until all members have started there. The location
  /// constraint that the move creates is always removed, even if the move fails or is interrupted.
  /// Does nothing if the target already runs the group.
  ///
  /// Run it on the other node, which can then take the group back if the target fails.
  ///
  /// @param group the group to move
  /// @param members the group's resources, all of which must start on the target
  /// @param target the name of the node to move to
  /// @param seconds the timeout
  Run moveAndWait(String group, List<String> members, String target, int seconds);

  /// Puts a node in standby mode until {@link #online} is called.
  Run standby(String node);

  /// Takes a node out of standby mode.
  Run online(String node);

  /// Enables or disables maintenance mode.
  Run maintenance(boolean on);

  /// Waits until the cluster is idle.
  WaitFor waitUntilIdle();

  /// Reprobes a group that is stopped although the cluster is idle, because the cause might have
  /// been fixed since.
  List<Action> reprobeIfStopped(String group);

  /// Waits until the cluster is idle, then clears the resource's failed actions and reprobes it.
  List<Action> cleanup(String resource);

  /// Cleans up a resource whose dependents are unknown, without restarting anything that is
  /// running.
  default List<Action> cleanupFailed(String resource) {
    return cleanup(resource);
  }
}
