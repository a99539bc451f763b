package futago.stage.install;

import futago.command.Action;
import futago.command.Facts;
import futago.command.Probe;
import futago.engine.Diagnosis;
import futago.engine.StepState;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs preflight checks with each host's own tools before anything is changed. This shows whether
/// an untested release would work. The tools write only to a temporary directory.
///
/// A check has three outcomes. It can pass; it can fail with the tool's message, which stops the
/// run before its first change; or it can be inconclusive, which is reported but does not block the
/// run.
///
/// @param checks the checks to run
record PreflightStep(PlanInput input, PreflightChecks checks) {
  /// Detects clouds whose networks do not follow a moving virtual IP. The probe uses only local
  /// information on the host.
  private static final Probe CLOUD =
      Probe.yesOrNo("cloud", "", "aws|azure|gce", CommonProbes.shell("rehearse-cloud", Map.of()));

  StepBuilder step() {
    return StepBuilder.of("install.rehearsal")
        .probing(node ->
            Stream.concat(
                    Stream.of(CLOUD, CommonProbes.resources()),
                    checks.of(node).stream().map(PreflightChecks.Check::probe))
                .toList())
        .rule(this::failures)
        .rule(context ->
            cloud(context)
                .flatMap(what ->
                    context.refusedUnlessConfirmed("virtual-ip", "stage.conflict.cloud", what)))
        .rule(this::inconclusive)
        .orFound(_ ->
            Message.of(
                "stage.found.packages",
                input.platform().title(),
                new RequiredPackages(input).all().size()))
        .runs(node -> checks.of(node).stream().<Action>map(PreflightChecks.Check::run).toList());
  }

  /// Reports all failed checks together.
  private Optional<StepState> failures(CheckContext context) {
    return checks.of(context.node()).stream()
        .map(PreflightChecks.Check::probe)
        .filter(probe -> context.facts().isAnswered(probe) && !context.yes(probe))
        .map(probe -> remedy(context.node().name(), context.text(probe).replace("\n", "; ")))
        .reduce(PreflightStep::and)
        .map(what -> cloud(context).map(first -> and(first, what)).orElse(what))
        .flatMap(what -> context.refused("stage.conflict.rehearsal", what));
  }

  private static Message and(Message one, Message other) {
    return Message.of("stage.rehearsal.and", one, other);
  }

  /// Explains why clients could not reach the virtual IP in this cloud, for one node only. Once
  /// Pacemaker manages the cluster, the user has already dealt with it.
  private Optional<Message> cloud(CheckContext context) {
    return context.node().equals(input.spec().firstNode())
            && context.facts().isAnswered(CLOUD)
            && !context.yes(CLOUD)
            && !context.managed()
        ? Optional.of(
            Message.of(
                "stage.rehearsal." + context.text(CLOUD), input.spec().virtualIp().address()))
        : Optional.empty();
  }

  private static Message remedy(String node, String output) {
    return Diagnosis.remedyForOutput(node, output)
        .orElseGet(() -> Message.of("stage.rehearsal.other", node, output));
  }

  private Optional<StepState> inconclusive(CheckContext context) {
    return checks.of(context.node()).stream()
        .map(PreflightChecks.Check::probe)
        .filter(probe -> !context.facts().isAnswered(probe))
        .map(probe -> lastErrorLine(context.facts().of(probe)))
        .reduce((one, other) -> one + "; " + other)
        .map(errors -> StepState.missing("stage.missing.rehearsal", errors));
  }

  /// Returns the last line of standard error, ignoring the shell's trace output.
  private static String lastErrorLine(Facts.Answer answer) {
    return answer
        .error()
        .lines()
        .filter(line -> !line.startsWith("+") && !line.isBlank())
        .reduce("exit status " + answer.status(), (_, line) -> line.strip());
  }
}
