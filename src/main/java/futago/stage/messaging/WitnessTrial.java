package futago.stage.messaging;

import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.platform.Services;
import futago.spec.WitnessSpec;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import futago.text.Message;
import java.util.Map;

/// Lets a running cluster try a new witness, or new settings for it. A witness counts as soon as
/// Corosync knows it, so one that does not vote would take failover away. The nodes therefore keep
/// their previous quorum settings until the vote is there, and return to them if the run fails.
record WitnessTrial(PlanInput input) {
  private boolean applies() {
    return input.spec().witness().isPresent()
        && input.hosts().hasDatabase()
        && !input.replacesNode();
  }

  /// Whether an existing cluster gets its first witness.
  boolean addsWitness() {
    return applies() && !input.witnessed();
  }

  private String kept() {
    return Witness.previousSettings(input.spec());
  }

  private String isKept() {
    return "[ -d %s ]".formatted(Shell.quote(kept()));
  }

  private Run script(String name) {
    return Run.script(
        CommonProbes.shell(name, Map.of()),
        kept(),
        CorosyncSteps.FILE,
        WitnessVote.optionsFile(input),
        Certificates.OF_NODE,
        Certificates.acceptedAuthority(input));
  }

  StepBuilder begin() {
    Probe changes =
        Probe.yesOrNo(
            "witness-changes",
            Services.RUNS
                + """
                %1$s && exit 1
                runs corosync || exit 1
                [ -e %2$s ] || exit 0
                settings=$(cat %3$s %2$s) || exit 2
                case $settings in *' host: '%4$s'
                '*' tls: %5$s'*%6$s*) exit 1 ;; esac
                """
                    .formatted(
                        isKept(),
                        WitnessVote.optionsFile(input),
                        CorosyncSteps.FILE,
                        Shell.quote(input.spec().witness().map(WitnessSpec::address).orElse("")),
                        CorosyncSteps.tls(input),
                        Shell.quote(WitnessVote.options(input))));
    return StepBuilder.of("messaging.witness-keep")
        .plannedIf(applies())
        .probing(changes)
        .missingIf(context -> context.yes(changes), "qnetd.missing.kept")
        .orDone()
        .runs(
            script("witness-keep")
                .withBrief(
                    Message.of("qnetd.brief.keep", kept()),
                    "sed -n '/^quorum {/,/^}/p' " + CorosyncSteps.FILE));
  }

  StepBuilder accept() {
    return StepBuilder.removal("messaging.witness-accept", isKept())
        .plannedIf(applies())
        .runs(Run.asRoot("rm", "-rf", kept()));
  }

  StepBuilder undo() {
    return StepBuilder.removal("messaging.witness-undo", isKept())
        .plannedIf(applies())
        .onlyAfterFailure()
        .runs(
            WitnessVote.BOTH_ARE_MEMBERS,
            script("witness-undo")
                .withBrief(Message.of("qnetd.brief.undo", kept()), "corosync-cfgtool -R"));
  }
}
