package futago.operation.replace;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WaitFor;
import futago.engine.Target;
import futago.platform.ResourceNames;
import futago.spec.NodeSpec;
import futago.spec.SshSpec;
import futago.stage.FenceDevice;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.Replacement;
import futago.stage.StepBuilder;
import futago.stage.WatchdogSteps;
import futago.stage.Witness;
import futago.stage.pacemaker.PacemakerSteps;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The steps that take the old node out of the cluster.
record OldNodeSteps(PlanInput input, Replacement replacement) {
  /// Returns the old node as a host to log in to. `cluster.json` no longer has its SSH settings, so
  /// these are the survivor's.
  static NodeSpec host(Replacement replacement) {
    NodeSpec survivor = replacement.survivor();
    Replacement.Member old = replacement.old();
    SshSpec ssh = survivor.ssh();
    return new NodeSpec(
        old.name().equals(replacement.newcomer().name()) ? old.name() + "-old" : old.name(),
        old.address(),
        survivor.interfaceName(),
        new SshSpec(old.address(), ssh.port(), ssh.user(), ssh.identity(), ssh.jump(), ssh.sudo()),
        Optional.empty());
  }

  /// Stops an old node that is still running. Its disk stays as it is.
  StepBuilder retire() {
    return StepBuilder.of("replace.retire")
        .on(host(replacement))
        .always()
        .runs(
            Run.script(
                    Template.render(
                        "replace/retire.sh", Map.of("fenceSecrets", FenceDevice.SECRETS)),
                    oldName(),
                    replacement.survivor().name(),
                    input.spec().drbd().mount())
                .withBrief(
                    Message.of("replacement.brief.retire"),
                    "systemctl disable --now pacemaker corosync"));
  }

  /// Waits until the survivor is the witness's only client in this cluster. An old node that is cut
  /// off only from its peer is still connected, and the survivor would lose the witness's vote as
  /// soon as their node lists differ.
  StepBuilder awaitLeavingWitness() {
    String cluster = input.spec().name();
    Run onlyOneClient =
        Run.script(
                """
                seen=$(corosync-qnetd-tool -l -c "$1") || exit; echo "$seen"
                [ "$(echo "$seen" | grep -c 'Client address:')" -le 1 ]
                """,
                cluster)
            .withBrief(
                Message.of("replacement.brief.witness-clients"),
                "corosync-qnetd-tool -l -c " + cluster);
    return StepBuilder.of("replace.witness-clients")
        .plannedIf(input.setsUpWitness() && !replacement.hasReached(Replacement.Progress.DETACHED))
        .on(Target.WITNESS)
        .always()
        .runs(
            WaitFor.until(
                Message.of("replacement.wait.witness-clients", oldName()),
                onlyOneClient,
                Duration.ofMinutes(2)));
  }

  /// Revokes the old node's certificate. The witness withholds its vote for as long as two clients
  /// of one cluster disagree about the node list, so a returning node could block a failover.
  StepBuilder revokeCertificate() {
    String certificate = Witness.stateDirectory(input.spec()) + "/" + oldName() + ".crt";
    return StepBuilder.removal("replace.revoke", "[ -e " + Shell.quote(certificate) + " ]")
        .plannedIf(input.setsUpWitness() && !replacement.hasReached(Replacement.Progress.DETACHED))
        .on(Target.WITNESS)
        .runs(
            Run.script(
                    Template.render("replace/revoke.sh", Map.of()),
                    Witness.CERTIFICATES,
                    certificate)
                .withBrief(
                    Message.of("replacement.brief.revoke"),
                    "crlutil -G -d " + Witness.CERTIFICATES + " -n 'QNet CA'"));
  }

  /// Deletes the old node from Corosync and Pacemaker, which leaves a cluster of one node.
  StepBuilder detach() {
    var actions = new ArrayList<Action>();
    if (input.fenced()) {
      actions.addAll(suspendFencing());
    }
    actions.add(
        Run.script(
                Template.render("replace/forget.sh", Map.of()),
                oldName(),
                replacement.survivor().name())
            .withBrief(
                Message.of("replacement.brief.forget"),
                "corosync-cfgtool -R",
                "crm_node --force --remove " + oldName()));
    actions.add(
        Run.script("echo \"$1\" >> \"$2\" && sync", Replacement.DETACHED_LINE, Replacement.NOTE));
    return StepBuilder.of("replace.detach")
        .plannedIf(!replacement.hasReached(Replacement.Progress.DETACHED))
        .on(replacement.survivor())
        .always()
        .runs(actions);
  }

  /// Disables fencing until the configuration is loaded again, when both nodes are online. The old
  /// node's fence device might be gone with it, and Pacemaker would fence the new node as soon as
  /// it knew of it. With only one copy of the data, there is no split brain to prevent.
  private List<Action> suspendFencing() {
    String device = ResourceNames.fenceDevice(oldName());
    var actions = new ArrayList<Action>();
    actions.add(Run.asRoot("rm", "-f", NodePaths.loadedResources(input.platform())));
    actions.add(PacemakerSteps.disableFencingCommand());
    if (input.hosts().watchdogSeconds().isPresent()) {
      actions.add(WatchdogSteps.removeLevelCommand());
    }
    actions.add(
        new OnlyIf(
            Message.of("replacement.condition.has-device", device),
            Run.script(
                "resources=$(cibadmin --query --scope resources) || exit 2; echo \"$resources\" |"
                    + " grep -qF \"$1\"",
                " id=\"" + device + "\""),
            List.of(input.platform().shell().removeFenceDevices(List.of(device)))));
    if (!oldName().equals(replacement.newcomer().name())) {
      actions.add(Run.asRoot("rm", "-rf", FenceDevice.SECRETS + device));
    }
    return actions;
  }

  private String oldName() {
    return replacement.old().name();
  }
}
