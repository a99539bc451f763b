package futago.operation.replace;

import futago.cluster.model.Finding;
import futago.command.Probe;
import futago.command.Template;
import futago.platform.DiskProgram;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.PlanInput;
import futago.stage.Replacement;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The state of the node that stays.
///
/// @param serving whether it has the latest data, and the database accepts connections
/// @param hasPeer whether another node is in its Corosync membership
/// @param witnessVotes whether a witness votes for it
/// @param divergence how its data is known to differ from its peer's
/// @param uid the UID of `postgres`
/// @param gid the GID of `postgres`
/// @param diskBytes the size that its peer's backing disk needs
record Survivor(
    boolean serving,
    boolean hasPeer,
    boolean witnessVotes,
    Divergence divergence,
    String uid,
    String gid,
    long diskBytes) {
  enum Divergence {
    NONE,
    SPLIT_BRAIN,
    /// The last verification found differing blocks.
    BLOCKS
  }

  private static final String FORMAT =
      "(serving\\n)?members (\\d+)\\n(witness-votes\\n)?(split-brain\\n|disks-differ\\n|)"
          + "uid (\\d+)\\ngid (\\d+)\\ndisk (\\d{1,18})(?:\\ndevice (\\d{1,18}))?";

  /// Returns the probe that reads the state on a node.
  static Probe probe(PlanInput input, NodeSpec node) {
    ClusterSpec spec = input.spec();
    return Probe.text(
        "survivor",
        FORMAT,
        DiskProgram.locate(spec.diskOf(node).backing())
            + Template.render(
                "replace/survivor.sh",
                Map.of(
                    "device", spec.drbd().device(),
                    "mount", spec.drbd().mount(),
                    "resource", spec.drbd().resource(),
                    "pgIsReady", input.postgresql("pg_isready"),
                    "virtualIp", spec.virtualIp().address(),
                    "port", spec.postgresql().port(),
                    "disk", DiskProgram.LOCATED)));
  }

  /// Reads the answer to [#probe].
  static Survivor parse(String answer) {
    MatchResult fields =
        Pattern.compile(FORMAT).matcher(answer).results().findFirst().orElseThrow();
    return new Survivor(
        fields.group(1) != null,
        !fields.group(2).equals("1"),
        fields.group(3) != null,
        switch (fields.group(4).strip()) {
          case "split-brain" -> Divergence.SPLIT_BRAIN;
          case "disks-differ" -> Divergence.BLOCKS;
          default -> Divergence.NONE;
        },
        fields.group(5),
        fields.group(6),
        neededBytes(
            Long.parseLong(fields.group(7)),
            Optional.ofNullable(fields.group(8)).map(Long::valueOf)));
  }

  /// DRBD uses the smaller of the two disks, so the device can be much smaller than this node's.
  private static long neededBytes(long disk, Optional<Long> device) {
    return Math.min(
        disk, device.filter(bytes -> bytes > 0).map(Survivor::withMetadata).orElse(disk));
  }

  /// Internal metadata takes 36 KiB, and 4 KiB for each started 128 MiB of the whole disk.
  private static long withMetadata(long device) {
    long disk = device;
    while (true) {
      long needed = device + (36 << 10) + Math.ceilDiv(disk, 128L << 20) * (4 << 10);
      if (needed == disk) {
        return disk;
      }
      disk = needed;
    }
  }

  /// Returns what the old node's disk might have that this node lacks.
  Optional<Finding> divergenceFrom(Replacement replacement) {
    String name = replacement.survivor().name();
    String old = replacement.old().name();
    return switch (divergence) {
      case NONE -> Optional.empty();
      case SPLIT_BRAIN -> Optional.of(Finding.of("replacement.split-brain", name, old));
      case BLOCKS -> Optional.of(Finding.of("replacement.disks-differ", name, old));
    };
  }

  /// Returns why the old node must not leave the cluster now.
  Optional<Finding> obstacleToLeaving(ClusterSpec spec, Replacement replacement) {
    String name = replacement.survivor().name();
    String old = replacement.old().name();
    if (!serving) {
      return Optional.of(
          Finding.of(hasPeer ? "replacement.old-is-active" : "replacement.not-serving", name, old));
    }
    // A survivor that is alone has no quorum to lose, and the plan gets it the vote.
    return spec.witness()
        .filter(_ -> hasPeer && !witnessVotes)
        .map(witness -> Finding.of("replacement.no-witness-vote", name, witness.address(), old));
  }

  /// Returns why the old node must not be deleted from the configuration now. A running node that
  /// is cut off would consider itself the only survivor.
  Optional<Finding> obstacleToDetaching(ClusterSpec spec, Replacement replacement) {
    return obstacleToLeaving(spec, replacement)
        .or(() ->
            Optional.of(Finding.of("replacement.old-is-back", replacement.old().name()))
                .filter(_ -> hasPeer));
  }
}
