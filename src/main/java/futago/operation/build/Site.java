package futago.operation.build;

import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.engine.Plan;
import futago.operation.ClusterContext;
import futago.operation.PlanningException;
import futago.platform.Platform;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.HostKeyPolicy;
import futago.remote.ssh.NodeConnector;
import futago.spec.Advice;
import futago.spec.ClusterSpec;
import futago.spec.FailureTimeouts;
import futago.spec.NodeSpec;
import futago.stage.AlertInput;
import futago.stage.Change;
import futago.stage.ChangeReview;
import futago.stage.CommonProbes;
import futago.stage.LargeDisk;
import futago.stage.PlanInput;
import futago.stage.backup.BackupInput;
import futago.stage.backup.ShareOwner;
import futago.stage.postgresql.Parameters;
import futago.text.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The connected and inspected hosts of a cluster, for which plans can be built.
///
/// @param nodes the connections by host name
/// @param survey the result of the initial inspection
/// @param platform the platform of both nodes
/// @param alerts the secrets that {@link AlertSecrets} resolved
public record Site(
    Map<String, RemoteNode> nodes, HostSurvey survey, Platform platform, Map<String, Secret> alerts)
    implements AutoCloseable {
  /// Returns a copy whose plans deploy these alert secrets to the nodes.
  public Site withAlerts(Map<String, Secret> secrets) {
    return new Site(nodes, survey, platform, secrets);
  }

  /// Connects to the hosts and inspects them.
  ///
  /// @param credentials supplies passwords; called from several threads
  /// @param hostKeys decides on unknown host keys; called from several threads
  /// @throws ConnectFailedException if a connection cannot be established
  /// @throws RemoteException if a connection breaks
  /// @throws PlanningException if this cluster cannot be built on the hosts
  public static Site open(
      NodeConnector connector, ClusterSpec spec, Credentials credentials, HostKeyPolicy hostKeys)
      throws ConnectFailedException, PlanningException, RemoteException, InterruptedException {
    var connections =
        new ClusterNodes(spec, host -> () -> connector.connect(host, credentials, hostKeys));
    try {
      List<RemoteException> failures = connections.connect(spec.hosts());
      if (!failures.isEmpty()) {
        throw new ConnectFailedException(failures);
      }
      var nodes = new LinkedHashMap<String, RemoteNode>();
      for (NodeSpec host : spec.hosts()) {
        nodes.put(host.name(), connections.get(host.name()));
      }
      return inspect(spec, nodes);
    } catch (Exception e) {
      connections.close();
      throw e;
    }
  }

  /// Inspects the hosts of an operation's cluster. The connections remain open if the site is
  /// closed.
  ///
  /// @throws RemoteException if a node cannot be reached
  /// @throws HostSurvey.UnsupportedHostException if no cluster can be built on the hosts
  /// @throws IncompatibleSpecException if the spec does not fit the hosts' platform
  public static Site of(ClusterContext cluster)
      throws RemoteException,
          InterruptedException,
          HostSurvey.UnsupportedHostException,
          IncompatibleSpecException {
    return inspect(cluster.spec(), cluster.hosts());
  }

  private static Site inspect(ClusterSpec spec, Map<String, RemoteNode> nodes)
      throws RemoteException,
          InterruptedException,
          HostSurvey.UnsupportedHostException,
          IncompatibleSpecException {
    HostSurvey survey = HostSurvey.take(spec, nodes);
    survey.requireNoDowngrade();
    Platform platform = survey.platform();
    IncompatibleSpecException.requireCompatible(spec, platform.name());
    return new Site(nodes, survey.withDisks(platform, nodes), platform, Map.of());
  }

  /// Returns the plan that builds the cluster on these hosts.
  public Plan installation(Secret postgres) {
    return installation(postgres, Map.of());
  }

  /// Returns the installation plan with new fence device passwords.
  public Plan installation(Secret postgres, Map<String, Secret> fenceSecrets) {
    return installation(postgres, fenceSecrets, BackupInput.unchecked(survey.spec()));
  }

  /// Returns the installation plan with the backup input that {@link BackupAccess} resolved. New
  /// hosts are prepared to read the backups that the repository already has.
  public Plan installation(Secret postgres, Map<String, Secret> fenceSecrets, BackupInput backups) {
    PlanInput input = input(PlanInput.Secrets.fresh(postgres).withFenceDevices(fenceSecrets));
    Optional<Plan> refusal = new ChangeReview(input).refusal();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    Plan plan = Plans.installation(input, backups);
    return survey.hasDataDirectory() ? plan : ShareOwner.before(plan, backups.repositoryCheck());
  }

  /// Returns the differences between `cluster.json` and the running cluster. Empty if there is no
  /// cluster, or if a node is to be replaced, which an installation does not do.
  public List<Change> changes() throws RemoteException, InterruptedException {
    PlanInput input = input(PlanInput.Secrets.fresh(PostgresPassword.UNKNOWN));
    if (input.replacesNode()) {
      return List.of();
    }
    var changes = new ArrayList<>(input.changes().all());
    changes.addAll(new Parameters(input).changesOn(nodes.get(input.act().name())));
    return List.copyOf(changes);
  }

  /// Returns what the cluster survives once the spec is applied to these hosts.
  public Advice advice() {
    PlanInput input = input(PlanInput.Secrets.fresh(PostgresPassword.UNKNOWN));
    return Advice.of(survey.spec(), platform.name(), input.watchdog());
  }

  /// Says that the file system of a new cluster will grow after the build, if it will.
  public Optional<Message> largeDiskNotice() {
    PlanInput input = input(PlanInput.Secrets.fresh(PostgresPassword.UNKNOWN));
    return LargeDisk.of(input)
        .filter(_ -> !CommonProbes.isManaged(survey.facts()))
        .map(LargeDisk::notice);
  }

  /// Proposes a longer tolerated pause if a node is a virtual machine and the spec sets none.
  public Optional<Message> pauseProposal() throws RemoteException, InterruptedException {
    ClusterSpec spec = survey.spec();
    if (!platform.name().hasCorosync() || spec.failover().toleratedPauseSeconds().isPresent()) {
      return Optional.empty();
    }
    for (NodeSpec node : spec.nodes()) {
      if (Virtualization.expectsPauses(
          ProbeRunner.runOrFail(List.of(Virtualization.PROBE), nodes.get(node.name())))) {
        return Optional.of(
            Message.of(
                "spec.advice.pause",
                node.name(),
                FailureTimeouts.DEFAULT.pauseSeconds(),
                FailureTimeouts.VIRTUAL_MACHINES.pauseSeconds()));
      }
    }
    return Optional.empty();
  }

  /// Returns the uninstall plan.
  public Plan removal(boolean eraseData) {
    return Plans.removal(input(PlanInput.Secrets.fresh(PostgresPassword.UNKNOWN)), eraseData);
  }

  /// Returns the input from which the steps for these hosts are built.
  public PlanInput input(PlanInput.Secrets secrets) {
    return new PlanInput(
        survey.spec(),
        survey.act(),
        platform,
        secrets,
        survey.fenced(),
        survey.witnessed(),
        survey.backedUp(),
        new AlertInput(alerts, survey.alerting(), survey.exporting()),
        survey.hostFacts());
  }

  @Override
  public void close() {
    nodes.values().forEach(RemoteNode::close);
  }
}
