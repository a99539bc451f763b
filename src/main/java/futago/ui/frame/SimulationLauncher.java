package futago.ui.frame;

import futago.command.Secret;
import futago.engine.RunOptions;
import futago.operation.build.Apply;
import futago.operation.build.BuildSecrets;
import futago.operation.build.Site;
import futago.practice.simulation.SimulatedHosts;
import futago.practice.simulation.SimulationAccess;
import futago.practice.workshop.Protection;
import futago.practice.workshop.SimulatedPracticeHosts;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.ui.talk.TalkProgress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Opens a cluster of two simulated nodes without any prompts.
final class SimulationLauncher {
  /// The nodes' seconds per real second, so that a ten-minute installation takes one minute.
  private static final double SPEED = 10;

  /// The speed once the cluster runs, slow enough to read each message of a failover.
  private static final double WATCHED = 3;

  private final SimulatedHosts simulation;
  private final SimulatedPracticeHosts hosts;
  private final SimulationAccess access;
  private final NodeTime time;

  private SimulationLauncher(SimulatedHosts simulation, double watched) {
    this.simulation = simulation;
    hosts = new SimulatedPracticeHosts(simulation, watched);
    try {
      access = new SimulationAccess(simulation);
    } catch (IOException e) {
      simulation.close();
      throw new UncheckedIOException(e);
    }
    time =
        new NodeTime(
            simulation.clock(),
            simulation.speed(),
            access.directory(),
            Optional.of(new NodeTime.Simulated(simulation, watched)));
  }

  /// Starts simulated nodes and connects to them. Closing the result shuts them down.
  ///
  /// @param platform the platform to simulate
  static PlannedCluster open(PlatformName platform)
      throws ClusterConnector.NotOpenedException, InterruptedException {
    return open(
        SimulatedHosts.start(SimulatedPracticeHosts.equippedExample(platform), platform, SPEED),
        WATCHED);
  }

  /// Connects to simulated nodes that are already running, and plans an unprotected cluster.
  static PlannedCluster open(SimulatedHosts simulation, double watched)
      throws ClusterConnector.NotOpenedException, InterruptedException {
    return open(simulation, watched, new TalkProgress());
  }

  private static PlannedCluster open(SimulatedHosts simulation, double watched, TalkProgress talk)
      throws ClusterConnector.NotOpenedException, InterruptedException {
    var launcher = new SimulationLauncher(simulation, watched);
    PlatformName platform = simulation.spec().platform().orElseThrow();
    double speed = simulation.speed();
    ConnectTask.Operation renewal =
        _ ->
            open(
                SimulatedHosts.start(
                    SimulatedPracticeHosts.equippedExample(platform), platform, speed),
                watched,
                talk);
    return new Practice(
            launcher.hosts, launcher::plan, launcher.access::close, talk, Optional.of(renewal))
        .plan(Protection.only(simulation.spec(), Set.of()));
  }

  private PlannedCluster plan(ClusterSpec spec)
      throws ClusterConnector.NotOpenedException, InterruptedException {
    Site site = ClusterConnector.site(() -> access.open(spec), spec);

    Map<String, Secret> fenceDevices =
        Map.of(
            spec.firstNode().name(),
            simulation.password(),
            spec.secondNode().name(),
            simulation.password());
    var apply =
        new Apply(
            RunOptions.defaults(), BuildSecrets.of(spec, hosts.databasePassword(), fenceDevices));
    try {
      return PlannedCluster.of(apply.propose(site), site, Optional.empty(), Optional.of(time));
    } catch (RemoteException e) {
      site.close();
      throw new ClusterConnector.NotOpenedException(List.of(e.userMessage(), e.remedy()));
    }
  }
}
