package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.reading.ClusterNodes;
import futago.command.Content;
import futago.command.Run;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.platform.program.StorageProgram;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The steps of comparing the two disks and of repairing the standby's. Each step checks on the
/// node that the roles are still the same, because hours can pass between two steps.
///
/// @param active the node that runs the database
/// @param standby its peer
public record DiskVerification(ClusterNodes nodes, String active, String standby) {
  /// A terabyte takes 7 hours at the default rate.
  private static final Duration DEADLINE = Duration.ofDays(7);

  /// The result of comparing the disks.
  ///
  /// @param kib the amount that DRBD has marked as out of sync
  /// @param areas the areas that differed in this run; empty if the kernel log could not be read
  public record Differences(long kib, Optional<List<Area>> areas) {
    /// The amount that can be saved before a repair. DRBD does not always log every area.
    public long locatedKib() {
      return areas.orElse(List.of()).stream().mapToLong(Area::sectors).sum() / 2;
    }
  }

  /// A part of the disk, in sectors of 512 bytes.
  ///
  /// @param start its first sector
  /// @param sectors its length
  public record Area(long start, long sectors) {}

  /// What PostgreSQL's data checksums say about the active node's copy.
  public sealed interface Checksums {
    /// Every page of every table and index is valid.
    record Good() implements Checksums {}

    /// The cluster has no data checksums.
    record Off() implements Checksums {}

    /// Some pages have a wrong checksum.
    ///
    /// @param pages how many are damaged
    /// @param example the file and block of one of them
    record Bad(long pages, String example) implements Checksums {}
  }

  /// Creates the verification for the current node roles.
  ///
  /// @throws DiskVerificationException if the disks cannot be compared now
  public static DiskVerification of(ClusterSpec spec, ClusterNodes nodes, ClusterStatus status)
      throws DiskVerificationException {
    var preconditions = new Preconditions(spec, status);
    try {
      String active = preconditions.requireActiveNode(preconditions.requireRunning());
      if (!status.isManagedWithCorosync()) {
        throw new ActionRefusedException("storage.refused.unsupported");
      }
      return new DiskVerification(nodes, active, preconditions.peerOf(active));
    } catch (ActionRefusedException e) {
      throw new DiskVerificationException(e.refused().why());
    }
  }

  /// Compares every block, and records the result on the data disk.
  public Differences verify() throws DiskVerificationException, InterruptedException {
    StorageOutput output = run(active, StorageProgram.call("verify"));
    List<String> result = expect(output.first("verified", "\\d+\t\\d{1,18}"), active);
    List<Area> areas =
        output.all("range", "\\d{1,15}\t\\d{1,15}").stream()
            .map(range -> new Area(Long.parseLong(range.get(0)), Long.parseLong(range.get(1))))
            .toList();
    return new Differences(
        Long.parseLong(result.get(1)),
        output.lines().contains("ranges-unknown") ? Optional.empty() : Optional.of(areas));
  }

  /// Reads every table and index from the active node's disk.
  public Checksums checkActiveCopy() throws DiskVerificationException, InterruptedException {
    StorageOutput output = run(active, StorageProgram.call("check-checksums"));
    List<String> result =
        expect(output.first("checksums", "(good|off|bad\t\\d{1,18}\t.+)"), active);
    return switch (result.getFirst()) {
      case "good" -> new Checksums.Good();
      case "off" -> new Checksums.Off();
      default -> new Checksums.Bad(Long.parseLong(result.get(1)), result.get(2));
    };
  }

  /// Saves the standby's version of the differing blocks.
  ///
  /// @return their directory on the standby; empty if the kernel log named no blocks
  public Optional<String> saveStandbyBlocks(Differences differences)
      throws DiskVerificationException, InterruptedException {
    String lines =
        differences.areas().orElse(List.of()).stream()
            .map(area -> area.start() + " " + area.sectors() + "\n")
            .collect(Collectors.joining());
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    Run save = StorageProgram.call("save-blocks").withInput(new Content.Text(lines));
    return Optional.of(expect(run(standby, save).first("saved", "\\d+\t/.+"), standby).get(1));
  }

  /// Returns the plan that overwrites the standby's differing blocks. It fails if more blocks
  /// differ than the user has confirmed.
  public Proposal.Ready overwriteStandby(ClusterContext cluster, Differences confirmed) {
    NodeSpec source = cluster.node(active);
    Step overwrite =
        StepBuilder.of("action.overwrite", cluster.node(standby))
            .on(source)
            .always()
            .runs(StorageProgram.call("resync", Long.toString(confirmed.kib())).within(DEADLINE))
            .readBy(new StorageFailures());
    List<Stage> stages = List.of(new Stage("action", List.of(overwrite)));
    return Proposal.ready(new Plan(cluster.spec(), source, stages, List.of(source)), List.of());
  }

  private StorageOutput run(String node, Run run)
      throws DiskVerificationException, InterruptedException {
    try {
      CommandResult result = nodes.get(node).run(run.within(DEADLINE));
      var output = new StorageOutput(result.output().lines().toList());
      if (!result.succeeded()) {
        throw output
            .failure(node)
            .map(DiskVerificationException::new)
            .orElseGet(() -> failed(node, result));
      }
      return output;
    } catch (RemoteException e) {
      throw new DiskVerificationException(new Finding(e.userMessage(), e.remedy()));
    }
  }

  private static DiskVerificationException failed(String node, CommandResult result) {
    return new DiskVerificationException(
        Finding.of("cluster.failed.command", node, result.status(), result.error().strip()));
  }

  private static List<String> expect(Optional<List<String>> result, String node)
      throws DiskVerificationException {
    return result.orElseThrow(
        () -> new DiskVerificationException(Finding.of("cluster.unreadable-answer", node)));
  }
}
