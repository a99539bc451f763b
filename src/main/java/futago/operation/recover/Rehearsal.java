package futago.operation.recover;

import futago.cluster.reading.NodeAccess;
import futago.command.Secret;
import futago.operation.PlanningException;
import futago.operation.build.BackupAccess;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.Relocation;
import futago.spec.SshSpec;
import futago.spec.WitnessSpec;
import futago.stage.backup.BackupSecrets;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The configuration of a rehearsal of disaster recovery, derived from that of production.
///
/// @param secrets the login of the repository, by the name of its environment variable. The
///   encryption key is left out, so that the rehearsal tests the owner's paper
public record Rehearsal(ClusterSpec spec, Map<String, Secret> secrets) {
  /// Returns the name that is proposed for its file.
  public static String fileName(ClusterSpec spec) {
    return spec.name() + "-rehearsal.json";
  }

  /// Inspects the spare hosts, and reads the repository's login from a production node.
  public static Rehearsal of(
      ClusterSpec production, NewMachines spares, Function<NodeSpec, NodeAccess> access)
      throws PlanningException, RemoteException, InterruptedException {
    requireOthers(
        production,
        Stream.concat(
            Stream.of(spares.virtualIp()),
            spares.nodes().stream().filter(login -> login.port().isEmpty()).map(SshSpec::host)));
    Relocation moved = spares.inspect(access, production);
    return derived(production, moved, access);
  }

  /// Continues on the spare hosts of an earlier rehearsal. Nothing else is taken from its spec.
  public static Rehearsal resumed(
      ClusterSpec production, ClusterSpec earlier, Function<NodeSpec, NodeAccess> access)
      throws PlanningException, RemoteException, InterruptedException {
    List<NodeSpec> nodes =
        earlier.nodes().stream()
            .map(node ->
                new NodeSpec(
                    node.name(),
                    node.address(),
                    node.interfaceName(),
                    node.ssh(),
                    Optional.of(earlier.diskOf(node))))
            .toList();
    return derived(production, new Relocation(nodes, earlier.virtualIp()), access);
  }

  private static Rehearsal derived(
      ClusterSpec production, Relocation moved, Function<NodeSpec, NodeAccess> access)
      throws PlanningException, RemoteException, InterruptedException {
    requireOthers(
        production,
        Stream.concat(
            Stream.of(moved.virtualIp().address()), moved.nodes().stream().map(NodeSpec::address)));
    try {
      return new Rehearsal(moved.rehearsing(production), login(production, access));
    } catch (InvalidSpecException e) {
      throw SpecRecovery.unusable(
          Stream.concat(
              Stream.of(Message.of("recover.new.invalid")), e.locatedProblems().stream()));
    }
  }

  private static void requireOthers(ClusterSpec production, Stream<String> addresses)
      throws PlanningException {
    List<String> taken =
        Stream.of(
                Stream.of(production.virtualIp().address()),
                production.nodes().stream().flatMap(NodeSpec::addresses),
                production.witness().map(WitnessSpec::address).stream())
            .flatMap(each -> each)
            .toList();
    List<Message> problems =
        addresses
            .filter(taken::contains)
            .map(address -> Message.of("recover.rehearsal.production", address, production.name()))
            .toList();
    if (!problems.isEmpty()) {
      throw new PlanningException(PlanningException.Kind.INVALID_INPUT, problems);
    }
  }

  private static Map<String, Secret> login(
      ClusterSpec production, Function<NodeSpec, NodeAccess> access)
      throws RemoteException, InterruptedException {
    try {
      return loginOn(production, production.act(), access);
    } catch (RemoteException _) {
      return loginOn(production, production.sby(), access);
    }
  }

  private static Map<String, Secret> loginOn(
      ClusterSpec production, NodeSpec node, Function<NodeSpec, NodeAccess> access)
      throws RemoteException, InterruptedException {
    try (RemoteNode host = access.apply(node).open()) {
      Optional<BackupSecrets> held =
          BackupSecrets.on(host, production.backup().orElseThrow().repository());
      return held.map(secrets -> Map.of(BackupAccess.PASSWORD, secrets.login())).orElse(Map.of());
    }
  }
}
