package futago.operation.recover;

import futago.cluster.reading.NodeAccess;
import futago.local.PrivateFiles;
import futago.operation.PlanningException;
import futago.platform.program.BackupProgram;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.FieldAssembly;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.spec.SshSpec;
import futago.spec.WitnessSpec;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Recovers `cluster.json` through a login to one node.
///
/// @param access connects to a host, and prompts for its host key and passwords if necessary
public record SpecRecovery(Function<NodeSpec, NodeAccess> access) {
  /// The recovered spec.
  ///
  /// @param gaps what the spec lacks, so that `apply` would change the cluster
  public record Result(ClusterSpec spec, List<Message> gaps) {
    public Result {
      gaps = List.copyOf(gaps);
    }

    /// Writes a new file, and returns what the user must know about it.
    ///
    /// @throws FileAlreadyExistsException if the file exists, which is never replaced
    public List<Message> saveAs(Path file) throws IOException {
      PrivateFiles.writeNew(file, SpecWriter.write(spec));
      var lines = new ArrayList<Message>();
      lines.add(Message.of("recover.done", spec.name(), file.toString()));
      lines.addAll(gaps);
      lines.add(Message.of("recover.logins"));
      lines.add(Message.of("recover.secrets"));
      spec.backup()
          .ifPresent(_ ->
              lines.add(
                  Message.of("recover.backup-key", BackupProgram.SETTINGS + "/conf.d/key.conf")));
      lines.add(Message.of("recover.next", file.toString()));
      return lines;
    }
  }

  /// Reads the spec. If the node is the standby, its peer is tried with the same login, because
  /// only the active node has PostgreSQL's settings.
  ///
  /// @throws RemoteException if the login to this node fails
  /// @throws PlanningException if the node has no cluster that can be described
  public Result from(SshSpec login)
      throws PlanningException, RemoteException, InterruptedException {
    NodeConfiguration reached =
        read(new NodeSpec(login.host(), login.host(), "", login, Optional.empty()));
    if (!reached.hasCluster()) {
      throw unusable(Stream.of(Message.of("recover.no-cluster", login.host())));
    }
    ClusterSpec spec = specOf(reached, reached, login);
    if (reached.hasData()) {
      return new Result(spec, gaps(reached, spec).toList());
    }
    NodeSpec peer = reached.hasAddress(spec.firstNode()) ? spec.secondNode() : spec.firstNode();
    Message why;
    try {
      NodeConfiguration active = read(peer);
      if (active.hasData()
          && active.hasAddress(peer)
          && spec.name().equals(active.fields().get("name"))) {
        ClusterSpec complete = specOf(active, reached, login);
        return new Result(complete, gaps(active, complete).toList());
      }
      why = Message.of("recover.not-mounted", peer.name());
    } catch (RemoteException e) {
      why = e.userMessage();
    } catch (PlanningException e) {
      why = e.problems().getFirst();
    }
    return new Result(
        spec,
        Stream.concat(Stream.of(Message.of("recover.gap.settings", why)), gaps(reached, spec))
            .toList());
  }

  private NodeConfiguration read(NodeSpec host)
      throws PlanningException, RemoteException, InterruptedException {
    try (RemoteNode node = access.apply(host).open()) {
      return NodeConfiguration.read(node);
    }
  }

  /// @param reached the node that the login leads to; the other hosts get their cluster addresses
  private static ClusterSpec specOf(
      NodeConfiguration source, NodeConfiguration reached, SshSpec login) throws PlanningException {
    try {
      ClusterSpec spec = FieldAssembly.of(source.fields());
      List<NodeSpec> nodes =
          spec.nodes().stream()
              .map(node ->
                  new NodeSpec(
                      node.name(),
                      node.address(),
                      node.interfaceName(),
                      reached.hasAddress(node) ? login : login.at(node.address()),
                      node.disk(),
                      node.replication(),
                      node.fencing()))
              .toList();
      Optional<WitnessSpec> witness =
          spec.witness()
              .map(WitnessSpec::address)
              .map(address ->
                  new WitnessSpec(
                      address,
                      Optional.of(login.at(address)).filter(_ -> source.hasManagedWitness())));
      return SpecReader.parse(
          SpecWriter.write(
              spec.withHosts(nodes, witness)
                  .withChannels(RecoveredChannels.of(source.alertQueues()))));
    } catch (InvalidSpecException e) {
      throw unusable(
          Stream.concat(
              Stream.of(Message.of("recover.invalid", login.host())),
              e.locatedProblems().stream()));
    }
  }

  private static Stream<Message> gaps(NodeConfiguration source, ClusterSpec spec) {
    List<String> missing =
        source.sections().stream().filter(section -> lacks(spec, section)).toList();
    return Stream.concat(
        Stream.of(Message.of("recover.gap.no-record")).filter(_ -> !source.hasRecord()),
        Stream.of(Message.of("recover.gap.sections", String.join(", ", missing)))
            .filter(_ -> !missing.isEmpty()));
  }

  /// Even a complete record can lack a section, because a run writes it only near its end.
  private static boolean lacks(ClusterSpec spec, String section) {
    return switch (section) {
      case "nodes[].fencing" -> spec.firstNode().fencing().isEmpty();
      case "witness" -> spec.witness().isEmpty();
      case "backup" -> spec.backup().isEmpty();
      case "alerts" -> spec.alerts().channels().isEmpty();
      case "prometheus" -> spec.alerts().prometheus().isEmpty();
      default -> throw new IllegalArgumentException(section);
    };
  }

  static PlanningException unusable(Stream<Message> problems) {
    return new PlanningException(PlanningException.Kind.UNSUPPORTED_HOST, problems.toList());
  }
}
