package futago.stage.drbd;

import futago.command.Probe;
import futago.command.Shell;
import futago.platform.DiskProgram;
import futago.platform.Disks;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.stage.CommonProbes;
import futago.stage.NodePaths;
import java.util.Map;

/// Finds out what a node's data disk contains.
public final class DiskContents {
  private DiskContents() {}

  /// Inspects the disk without changing it. Prints one of:
  /// - `ours …`: DRBD already uses the disk for this resource, or a disk of any name has the
  ///   recorded identity. Without that record, DRBD metadata and a marker file that names the disk
  ///   suffice.
  /// - `ambiguous DISKS`: several disks have the recorded identity
  /// - `maybe-elsewhere DISKS`: the disk is blank, but one of these might be the data disk
  /// - `blank`: the disk has no signature and is not in use
  /// - `no-image`: the image or its loop device does not exist yet
  /// - anything else: a description of what was found.
  ///
  /// The disk is reported as blank only if every check has given an answer.
  public static Probe probe(ClusterSpec spec, Disks disks, NodeSpec node) {
    String device = spec.diskOf(node).backing();
    String image = spec.diskOf(node) instanceof DiskSpec.Image disk ? disk.image() : "";
    return Probe.text(
        "disk:" + device.replaceAll("[^A-Za-z0-9_./:+-]", "_"),
        "(?s).+",
        CommonProbes.shell(
            "disk",
            Map.of(
                "device", Shell.quote(device),
                "search", DiskProgram.search(device),
                "minor", spec.drbd().minor(),
                "resource", Shell.quote(spec.drbd().resource()),
                "image", image.isEmpty() ? "''" : Shell.quote(image),
                "notes", NodePaths.STATE,
                "behind", disks.backingFile(DiskSpec.LOOP),
                "users", disks.users(),
                "signatures", disks.signatures())));
  }

  /// Whether an answer to [#probe] says that the disk belongs to this cluster.
  public static boolean isOurs(String answer) {
    return answer.startsWith("ours");
  }
}
