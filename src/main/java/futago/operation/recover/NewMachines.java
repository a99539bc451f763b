package futago.operation.recover;

import futago.cluster.reading.NodeAccess;
import futago.operation.PlanningException;
import futago.operation.build.HostInspector;
import futago.operation.build.HostReport;
import futago.operation.build.VolumeGroup;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.Relocation;
import futago.spec.SshLogin;
import futago.spec.SshSpec;
import futago.spec.VirtualIp;
import futago.spec.WitnessSpec;
import futago.text.Message;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// The machines onto which a cluster is restored. The user names them, and the rest of their
/// description is read from them.
///
/// @param nodes the logins of the two nodes
/// @param virtualIp the new cluster's address
/// @param disk the data disk of both nodes; empty to use the empty disk of each
public record NewMachines(List<SshSpec> nodes, String virtualIp, Optional<String> disk) {
  public NewMachines {
    nodes = List.copyOf(nodes);
  }

  /// Reads what the user has typed.
  ///
  /// @param logins each as `[USER@]HOST[:PORT]`
  /// @throws PlanningException with all problems
  public static NewMachines parse(
      List<String> logins,
      Optional<String> identity,
      Optional<String> jump,
      String virtualIp,
      Optional<String> disk)
      throws PlanningException {
    var problems = new ArrayList<Message>();
    var nodes = new ArrayList<SshSpec>();
    for (String login : logins) {
      try {
        nodes.add(SshLogin.parse(login, identity, jump));
      } catch (InvalidSpecException e) {
        e.problems().forEach(problem -> problems.add(problem.message()));
      }
    }
    if (logins.size() != 2 || Set.copyOf(nodes).size() < nodes.size()) {
      problems.add(Message.of("recover.new.two"));
    }
    Optional<String> address = VirtualIp.parseAddress(virtualIp);
    if (address.isEmpty()) {
      problems.add(Message.of("recover.new.address", virtualIp));
    }
    if (!problems.isEmpty()) {
      throw new PlanningException(PlanningException.Kind.INVALID_INPUT, problems);
    }
    return new NewMachines(nodes, address.orElseThrow(), disk.map(String::strip));
  }

  /// Whether a spec has these machines.
  public boolean areThoseOf(ClusterSpec spec) {
    return spec.virtualIp().address().equals(virtualIp)
        && spec.nodes().stream().map(NodeSpec::ssh).toList().equals(nodes)
        && disk.stream().allMatch(spec.diskOf(spec.firstNode()).path()::equals);
  }

  /// Inspects both nodes.
  ///
  /// @param old the cluster that is restored
  /// @throws PlanningException with all problems of both nodes
  Relocation inspect(Function<NodeSpec, NodeAccess> access, ClusterSpec old)
      throws PlanningException, RemoteException, InterruptedException {
    var reports = new ArrayList<HostReport>();
    for (SshSpec login : nodes) {
      try (RemoteNode host = open(access, login)) {
        reports.add(HostInspector.inspect(host, InstantSource.system()));
      }
    }
    return describe(reports, old);
  }

  static RemoteNode open(Function<NodeSpec, NodeAccess> access, SshSpec login)
      throws RemoteException, InterruptedException {
    return access
        .apply(new NodeSpec(login.host(), login.host(), "", login, Optional.empty()))
        .open();
  }

  Relocation describe(List<HostReport> reports, ClusterSpec old) throws PlanningException {
    var problems = new ArrayList<Message>();
    var described = new ArrayList<NodeSpec>();
    List<String> names = names(reports);
    for (int index = 0; index < reports.size(); index++) {
      HostReport report = reports.get(index);
      Optional<HostReport.Interface> link = link(report, problems::add);
      Optional<DiskSpec> data = diskOf(report, old.diskOf(old.nodes().get(index)), problems::add);
      if (link.isPresent()) {
        described.add(
            new NodeSpec(
                names.get(index), link.get().address(), link.get().name(), nodes.get(index), data));
      }
    }
    if (!problems.isEmpty()) {
      throw new PlanningException(PlanningException.Kind.INVALID_INPUT, problems);
    }
    int prefix = link(reports.getFirst(), _ -> {}).orElseThrow().prefix();
    return new Relocation(described, new VirtualIp(virtualIp, prefix));
  }

  /// The build renames a host to its name in the spec. It must not take that of an old node, which
  /// a DHCP server might pass on to DNS.
  private static List<String> names(List<HostReport> reports) {
    List<String> own = reports.stream().map(HostReport::hostName).distinct().toList();
    return own.size() == reports.size() && own.stream().allMatch(Relocation::isNodeName)
        ? own
        : List.of("restored1", "restored2");
  }

  private Optional<HostReport.Interface> link(HostReport report, Consumer<Message> problems) {
    var address = new VirtualIp(virtualIp, 0);
    Optional<HostReport.Interface> link =
        report.interfaces().stream()
            .filter(each -> address.isInSubnetOf(each.address(), each.prefix()))
            .findFirst();
    if (link.isEmpty()) {
      List<String> all =
          report.interfaces().stream().map(each -> each.address() + "/" + each.prefix()).toList();
      problems.accept(
          Message.of("recover.new.network", report.node(), virtualIp, String.join(", ", all)));
    }
    return link;
  }

  /// Returns the third machine as a witness, at the address of its login if it has that one.
  static WitnessSpec witness(HostReport report, SshSpec login, VirtualIp virtualIp) {
    List<HostReport.Interface> all = report.interfaces();
    String address =
        Stream.concat(
                all.stream().filter(each -> virtualIp.isInSubnetOf(each.address(), each.prefix())),
                all.stream().filter(each -> each.address().equals(login.host())))
            .map(HostReport.Interface::address)
            .findFirst()
            .orElse(login.host());
    return new WitnessSpec(address, Optional.of(login));
  }

  private Optional<DiskSpec> diskOf(HostReport report, DiskSpec old, Consumer<Message> problems) {
    List<String> spare =
        report.disks().stream()
            .filter(HostReport.Disk::isSpare)
            .map(HostReport.Disk::path)
            .toList();
    Optional<DiskSpec> chosen =
        disk.or(() -> Optional.of(old.path()).filter(spare::contains))
            .or(() -> spare.stream().findFirst().filter(_ -> spare.size() == 1))
            .<DiskSpec>map(DiskSpec.Device::new)
            .or(() -> withoutDevice(report, old).filter(_ -> spare.isEmpty()));
    if (chosen.isEmpty()) {
      problems.accept(
          spare.isEmpty()
              ? Message.of("recover.new.no-disk", report.node())
              : Message.of("recover.new.disks", report.node(), String.join(", ", spare)));
    }
    return chosen;
  }

  /// Keeps a disk image or a logical volume, which the build creates.
  private static Optional<DiskSpec> withoutDevice(HostReport report, DiskSpec old) {
    return switch (old) {
      case DiskSpec.Device _ -> Optional.empty();
      case DiskSpec.Image _ -> Optional.of(old);
      case DiskSpec.Volume volume ->
          report.volumeGroups().stream()
              .filter(group -> group.freeBytes() >= volume.bytes())
              .max(Comparator.comparingLong(VolumeGroup::freeBytes))
              .map(group -> new DiskSpec.Volume(group.unusedPath(), volume.sizeGiB()));
    };
  }
}
