package futago.operation.replace;

import futago.command.Action;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.platform.DiskProgram;
import futago.platform.MembershipLayer;
import futago.platform.ResourceNames;
import futago.platform.Services;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.Replacement;
import futago.stage.StepBuilder;
import java.util.List;
import java.util.Optional;

/// The steps that a new host needs in addition to the installation's.
record NewNodeSteps(PlanInput input, Replacement replacement) {
  /// Prints the interface in the virtual IP's resource, if it has one.
  private static final Probe INTERFACE =
      Probe.text(
          "virtual-ip-interface",
          "\\S*",
          """
          resource=$(cibadmin --query --xpath "//primitive[@id='%s']") || exit 2
          echo "$resource" | sed -n '/ name="nic"/s/.* value="\\([^"]*\\)".*/\\1/p'
          """
              .formatted(ResourceNames.ADDRESS));

  private static final Probe LEFTOVER_CIB =
      Probe.yesOrNo(
          "leftover-cib",
          Services.RUNS
              + "! runs pacemaker && [ -e "
              + MembershipLayer.COROSYNC.cibDirectory()
              + "/cib.xml ]");

  /// Writes the note from which a later run resumes.
  StepBuilder begin() {
    Action note = WriteFile.text(Replacement.NOTE, replacement.note());
    // The record of a removed cluster would make its data count as this cluster's.
    Action disownDisk = Run.asRoot("rm", "-f", NodePaths.STATE + "/disk", DiskProgram.RECORD);
    return StepBuilder.of("replace.begin")
        .plannedIf(!replacement.hasReached(Replacement.Progress.BEGUN))
        .runs(node -> input.isNewcomer(node) ? List.of(disownDisk, note) : List.of(note));
  }

  /// Creates `postgres` with the survivor's IDs, before Debian's package picks the next free ones.
  /// Red Hat's packages always use the same IDs.
  StepBuilder postgresUser(String uid, String gid) {
    Probe owners =
        Probe.text(
            "postgres-id-owners",
            "(?s).*",
            """
            ! grep -q '^postgres:' /etc/passwd || { echo exists; exit; }
            owners=$(getent passwd %s; getent group %s)
            echo "$owners" | sed '/^postgres:/d; s/:.*//'
            """
                .formatted(uid, gid));
    return StepBuilder.of("replace.postgres-user")
        .plannedIf(input.platform().repositories().isEmpty())
        .on(replacement.newcomer())
        .probing(owners)
        .doneWhen(context -> context.text(owners).equals("exists"))
        .missingIf(context -> context.text(owners).isEmpty(), "replacement.missing.user")
        .orRefused("replacement.conflict.ids-taken", uid, gid, owners)
        .runs(
            Run.script("getent group postgres >/dev/null || groupadd -r -g \"$1\" postgres", gid),
            Run.script(
                "useradd -r -u \"$1\" -g postgres -d /var/lib/postgresql -s /bin/bash postgres",
                uid));
  }

  /// Deletes the CIB that Pacemaker wrote when its package was installed. When two nodes meet, the
  /// CIB with the higher version number wins, whatever it contains.
  StepBuilder clearCib() {
    return StepBuilder.of("replace.clear-cib")
        .on(replacement.newcomer())
        .probing(LEFTOVER_CIB)
        .missingIf(context -> context.yes(LEFTOVER_CIB), "stage.missing.still-there")
        .runs(Run.script("rm -f " + MembershipLayer.COROSYNC.cibDirectory() + "/cib*"));
  }

  /// Adapts the virtual IP to the new node's interface name. This must precede the join, because a
  /// missing interface is a fatal error that would stop the database on both nodes.
  StepBuilder addressInterface() {
    Optional<String> wanted = input.virtualIpInterface();
    return StepBuilder.of("replace.interface")
        .on(replacement.survivor())
        .probing(node -> input.isNewcomer(node) ? List.of() : List.of(INTERFACE))
        .doneWhen(context -> context.text(INTERFACE).equals(wanted.orElse("")))
        .always()
        .runs(input.platform().shell().setAddressInterface(wanted));
  }

  /// Deletes the notes. Only the survivor's note marks the replacement as unfinished, so it goes
  /// first.
  List<Step> finish() {
    Run delete = Run.asRoot("rm", "-f", Replacement.NOTE);
    return StepBuilder.inOrder(
        StepBuilder.of("replace.finish").on(replacement.survivor()).always().runs(delete),
        StepBuilder.of("replace.tidy-up").on(replacement.newcomer()).always().runs(delete));
  }
}
