package futago.stage.drbd;

import futago.command.Facts;
import futago.command.Probe;
import futago.engine.StepState;
import futago.platform.DataHistory;
import futago.platform.DiskProgram;
import futago.platform.DrbdGenerations;
import futago.platform.DrbdSeries;
import futago.spec.NodeSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.text.Message;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Compares the nodes' DRBD metadata to determine which has the latest data. If one side's data is
/// an ancestor of the other's, DRBD resyncs in the correct direction when the nodes connect. If
/// both sides have changed (split brain), the user must choose.
final class SplitBrainCheck {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  private final PlanInput input;

  SplitBrainCheck(PlanInput input) {
    this.input = input;
  }

  /// Returns the probes needed to choose a side.
  List<Probe> probes(NodeSpec node) {
    return List.of(
        generations(node),
        DataHistory.disconnectTime(input.spec().drbd().resource()),
        DataHistory.lastWriteTime(input.spec().diskOf(node).path()));
  }

  /// Queries a node's generation identifiers, and prints nothing if there is no metadata. While
  /// DRBD is down, it reads the disk directly, because `futago remove` deletes the resource file.
  private Probe generations(NodeSpec node) {
    boolean nine = input.platform().drbd().series() == DrbdSeries.NINE;
    String options =
        nine
            ? "--node-id=%d ".formatted(ResourceFile.nodeId(input, input.spec().peerOf(node)))
            : "";
    Probe up = DataHistory.generations(input.spec().drbd().resource());
    // Without metadata, drbdmeta prints nothing and exits with 1, or with 255 since 9.32.
    return Probe.text(
        up.name(),
        "(?s)([0-9A-F]{16}:.*)?",
        DiskProgram.locate(input.spec().diskOf(node).backing())
            + CommonProbes.shell(
                "drbd-generations",
                Map.of(
                    "asked",
                    up.script(),
                    "disk",
                    DiskProgram.LOCATED,
                    "minor",
                    input.spec().drbd().minor(),
                    "format",
                    nine ? "v09" : "v08",
                    "options",
                    options)));
  }

  boolean hasMetadata(CheckContext context) {
    return of(context.node(), context.facts()).isPresent();
  }

  /// Returns whether either node has ever held valid data.
  boolean anyData(CheckContext context) {
    return input.spec().nodes().stream()
        .flatMap(node -> of(node, context.all().get(node.name())).stream())
        .anyMatch(DrbdGenerations::hasData);
  }

  /// Returns whether both nodes have writes that the peer has not received (split brain).
  boolean isSplitBrain(CheckContext context) {
    return DrbdGenerations.isSplitBrain(
        of(input.act(), context.all().get(input.act().name())),
        of(input.sby(), context.all().get(input.sby().name())));
  }

  /// Returns a conflict that describes the node's data, with the confirmation token that discards
  /// its changes. There is no token if Pacemaker manages the database, because an installation must
  /// not stop it.
  StepState choice(CheckContext context) {
    String node = context.node().name();
    List<Probe> probes = probes(context.node());
    boolean managed = context.managed();
    Message found =
        Message.of(
            managed ? "stage.conflict.split-brain" : "stage.conflict.parted",
            node,
            input.spec().peerOf(context.node()).name(),
            time(context.text(probes.get(2))),
            time(context.text(probes.get(1))),
            context.text(probes.get(0)),
            StepState.Conflict.sideOf(node));
    return managed ? new StepState.Conflict(found, "") : StepState.Conflict.ofSide(found, node);
  }

  private static Object time(String output) {
    return DataHistory.time(output)
        .<Object>map(time -> TIME.format(time.atZone(ZoneId.systemDefault())))
        .orElseGet(() -> Message.of("stage.unknown-time"));
  }

  private Optional<DrbdGenerations> of(NodeSpec node, Facts facts) {
    return DrbdGenerations.parse(facts.text(generations(node)));
  }
}
