package futago.operation.recover;

import futago.cluster.reading.NodeAccess;
import futago.command.Secret;
import futago.operation.PlanningException;
import futago.operation.build.BackupAccess;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.SshKeys;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.Relocation;
import futago.spec.SshSpec;
import futago.spec.WitnessRepository;
import futago.spec.WitnessSpec;
import futago.stage.backup.BackupSecrets;
import futago.stage.backup.WitnessAccount;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The configuration of a rehearsal of disaster recovery, derived from that of production.
///
/// @param access opens the machines of both clusters
public record Rehearsal(
    ClusterSpec production, ClusterSpec spec, Function<NodeSpec, NodeAccess> access) {
  /// Returns the name that is proposed for its file.
  public static String fileName(ClusterSpec spec) {
    return spec.name() + "-rehearsal.json";
  }

  /// Inspects the spare hosts.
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
      throws PlanningException {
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
      throws PlanningException {
    requireOthers(
        production,
        Stream.concat(
            Stream.of(moved.virtualIp().address()), moved.nodes().stream().map(NodeSpec::address)));
    try {
      return new Rehearsal(production, moved.rehearsing(production), access);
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

  /// Whether [#obtainLogin] changes the witness of production.
  public boolean needsOwnKey() {
    return WitnessRepository.isUsedBy(production);
  }

  /// Returns the repository's login, by the name of its environment variable. The encryption key is
  /// left out, so that the rehearsal tests the owner's paper.
  public Map<String, Secret> obtainLogin()
      throws PlanningException, RemoteException, InterruptedException {
    if (needsOwnKey()) {
      return Map.of(BackupAccess.PASSWORD, admitOwnKey());
    }
    Optional<Secret> login;
    try {
      login = loginOn(production.firstNode());
    } catch (RemoteException _) {
      login = loginOn(production.secondNode());
    }
    return login.map(secret -> Map.of(BackupAccess.PASSWORD, secret)).orElse(Map.of());
  }

  /// The nodes' key works only from the nodes. Spare hosts that have a key from an earlier attempt
  /// keep it.
  private Secret admitOwnKey() throws PlanningException, RemoteException, InterruptedException {
    Optional<Secret> earlier = Optional.empty();
    for (NodeSpec spare : spec.nodes().reversed()) {
      Optional<Secret> held = loginOn(spare).filter(key -> SshKeys.publicKeyOf(key).isPresent());
      earlier = held.isPresent() ? held : earlier;
    }
    var secrets = new BackupSecrets(BackupSecrets.NONE.key(), earlier.orElseGet(SshKeys::generate));
    List<String> addresses = spec.nodes().stream().map(NodeSpec::address).toList();
    NodeSpec witness = production.witness().flatMap(WitnessSpec::host).orElseThrow();
    try (RemoteNode host = access.apply(witness).open()) {
      CommandResult result =
          host.run(new WitnessAccount(production, secrets).admitRehearsal(addresses));
      if (!result.succeeded()) {
        throw SpecRecovery.unusable(
            Stream.of(Message.of("recover.rehearsal.not-admitted", result.error().strip())));
      }
    }
    return secrets.login();
  }

  private Optional<Secret> loginOn(NodeSpec node) throws RemoteException, InterruptedException {
    try (RemoteNode host = access.apply(node).open()) {
      return BackupSecrets.on(host, production.backup().orElseThrow().repository())
          .map(BackupSecrets::login);
    }
  }
}
