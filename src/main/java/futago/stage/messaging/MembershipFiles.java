package futago.stage.messaging;

import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.WriteFile;
import futago.spec.NodeSpec;
import futago.stage.CommonProbes;
import futago.stage.StepBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Writes the Corosync or Heartbeat configuration without overwriting that of another cluster.
///
/// A configuration that neither Futago nor the package wrote means that the node belongs to another
/// cluster. Replacing it requires a confirmation token; the old file is saved, and `futago remove`
/// restores it. The probe reads the file in the shell itself, so a missing tool cannot hide a
/// foreign cluster.
final class MembershipFiles {
  private MembershipFiles() {}

  /// Returns a step that writes the configuration. After confirmation, a foreign file is moved
  /// aside.
  ///
  /// @param foreign a probe that succeeds if the file is foreign, and prints what identifies its
  ///   cluster
  static StepBuilder configuration(
      String id, String file, Probe foreign, Function<NodeSpec, WriteFile> configuration) {
    return StepBuilder.of(id)
        .probing(foreign)
        .rule(context ->
            context.yes(foreign)
                ? context.refusedUnlessConfirmed(
                    file, "stage.conflict.cluster", file, context.text(foreign))
                : Optional.empty())
        .cleansUpWith(_ -> List.of(FileScripts.moveAside(file)))
        .runs(node -> List.of(configuration.apply(node)));
  }

  /// Checks for a foreign Corosync configuration, and prints what identifies its cluster.
  static Probe corosync(String file) {
    // Debian's packaged file names the cluster `debian` and lists no other host. Enterprise Linux
    // ships no file.
    return Probe.yesOrNo(
        "foreign-corosync",
        "(?s).*",
        "",
        CommonProbes.shell("foreign-corosync", Map.of("file", file)));
  }

  /// Checks for a foreign Heartbeat configuration. No package ships a default one.
  static Probe heartbeat(String file) {
    return Probe.yesOrNo(
        "foreign-heartbeat",
        "(?s).*",
        "",
        CommonProbes.shell("foreign-heartbeat", Map.of("file", file)));
  }

  /// Guards the write so that it never overwrites a foreign Corosync configuration.
  static WriteFile corosync(WriteFile file) {
    return guarded(
        file,
        "^[[:space:]]*(cluster_name|ring[0-9]_addr|bindnetaddr)[[:space:]]*:",
        ":[[:space:]]*(debian|127[.].*)[[:space:]]*$");
  }

  /// Guards the write so that it never overwrites a foreign Heartbeat configuration.
  static WriteFile heartbeat(WriteFile file) {
    return guarded(file, ".", "^$");
  }

  /// Repeats the check with grep(1) in the command that replaces the file, because minutes can pass
  /// after the probe.
  private static WriteFile guarded(WriteFile file, String names, String defaults) {
    return file.validatedBy(
        "sh",
        "-c",
        """
        [ -s %1$s ] || exit 0
        if grep -q . %1$s && ! grep -q '^# Written by Futago' %1$s && grep -E '%2$s' %1$s | grep -Evq '%3$s'; then
          echo "it is somebody else's by now"
          exit 1
        fi
        grep -q . %1$s\
        """
            .formatted(file.path(), names, defaults),
        "futago");
  }
}
