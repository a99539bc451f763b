package futago.endtoend;

import futago.practice.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The split-brain protections that a test can combine.
enum LabProtection {
  /// A dedicated replication network.
  NETWORK,
  /// Fence devices (STONITH).
  FENCING,
  /// A quorum device on the third machine.
  WITNESS;

  /// Writes a `cluster.json` with exactly the given protections.
  static Path spec(Lab lab, List<LabProtection> wanted, Path directory) throws IOException {
    ObjectNode spec = read(lab.files().protectedJson());
    for (var node : spec.withArray("nodes")) {
      if (!wanted.contains(NETWORK)) {
        ((ObjectNode) node).remove("replication");
      }
      if (!wanted.contains(FENCING)) {
        ((ObjectNode) node).remove("fencing");
      }
    }
    if (!wanted.contains(FENCING)) {
      spec.putObject("pacemaker").put("fencing", "none");
    }
    if (wanted.contains(WITNESS)) {
      spec.set("witness", read(lab.files().directory().resolve("witness.json")).get("witness"));
    }
    Path file = directory.resolve("cluster-" + wanted.toString().replaceAll("\\W+", "-") + ".json");
    return Files.writeString(file, spec.toPrettyString());
  }

  private static ObjectNode read(Path file) throws IOException {
    return (ObjectNode) JsonMapper.shared().readTree(Files.readString(file));
  }
}
