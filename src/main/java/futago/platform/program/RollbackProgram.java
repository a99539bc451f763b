package futago.platform.program;

import futago.command.Run;
import futago.spec.ClusterSpec;
import java.util.List;
import java.util.Map;

/// Files and invocation of `futago-rollback`, the node program that detects a data disk that has
/// gone back in time (`installer-resources/rollback`).
public record RollbackProgram(ClusterSpec spec) {
  public static final String SERVICE = "futago-rollback";
  public static final String PATH = "/usr/local/sbin/" + SERVICE;
  public static final String PARTS_DIRECTORY = "/usr/local/lib/" + SERVICE;
  public static final String RUN_DIRECTORY = "/run/" + SERVICE;
  public static final String STATE_DIRECTORY = "/var/lib/" + SERVICE;

  /// The library's files, which the main script loads first.
  public static final List<String> LIBRARY =
      List.of("cluster.sh", "clock.sh", "drbd.sh", "data-file.sh");

  /// The program's own files, which the main script loads next.
  public static final List<String> PARTS =
      List.of(
          "settings.sh",
          "node.sh",
          "stamp.sh",
          "metadata.sh",
          "copy.sh",
          "peer.sh",
          "gates.sh",
          "resolve.sh",
          "watch.sh");

  /// The text of one of the program's files.
  public String text(String file) {
    return NodeLibrary.render("rollback", file, spec, Map.of());
  }

  /// Lets Pacemaker promote a copy that a conflict has left Outdated.
  public static Run keepCopy() {
    return Run.asRoot(PATH, "keep");
  }

  /// Connects DRBD, which the service might be doing at the same moment.
  public static Run connect() {
    return Run.asRoot(PATH, "connect");
  }

  /// Makes a disconnected Secondary the target of a full resynchronization.
  public static Run discardCopy() {
    return Run.asRoot(PATH, "discard");
  }
}
