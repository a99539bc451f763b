package futago.stage;

import futago.command.Action;
import futago.command.Facts;
import futago.command.Inspection;
import futago.command.Probe;
import futago.command.WaitFor;
import futago.engine.Guard;
import futago.engine.OutputReader;
import futago.engine.Step;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.engine.Target;
import futago.platform.Firewall.RuleSet;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A fluent builder for a step that is also the resulting step. A definition reads like the slide:
/// ID, target nodes, probes, check rules, actions and postconditions. Do not modify it after it is
/// in a plan.
///
/// The check evaluates the rules in order, and the first rule that returns a state wins. If none
/// does, the step is satisfied if the files that its actions write or edit are up to date.
public final class StepBuilder implements Step {
  private final StepId id;
  private final List<Function<CheckContext, Optional<StepState>>> rules = new ArrayList<>();
  private Function<CheckContext, List<StepState>> objectConflicts = _ -> List.of();
  private Optional<Function<StepState.Conflict, List<Action>>> objectCleanup = Optional.empty();
  private boolean planned = true;
  private Target target = Target.BOTH;
  private Optional<NodeSpec> namedNode = Optional.empty();
  private final List<Guard> guards = new ArrayList<>();
  private OutputReader outputReader = OutputReader.PLAIN;
  private boolean runsAfterFailure;
  private boolean needsCancellation;
  private boolean involvesWitness;
  private boolean verifiesOnly;
  private boolean skippable;
  private boolean hasFinalRule;
  private Function<NodeSpec, List<Probe>> probes = _ -> List.of();
  private Function<NodeSpec, List<Action>> actions = _ -> List.of();
  private Function<NodeSpec, List<Action>> cleanup = _ -> List.of();
  private Function<NodeSpec, List<WaitFor>> waits = _ -> List.of();
  private Function<NodeSpec, List<Inspection>> inspections = _ -> List.of();

  private StepBuilder(String id) {
    this.id = StepId.of(id);
  }

  /// Starts a step with this ID. It targets both nodes by default.
  public static StepBuilder of(String id) {
    return new StepBuilder(id);
  }

  /// Starts a step that a plan repeats for each node. It runs on this node, whose name becomes part
  /// of its ID.
  public static StepBuilder of(String id, NodeSpec node) {
    return of(id + "@" + node.name()).on(node);
  }

  /// Returns the steps that are not excluded by {@link #plannedIf}, in order.
  public static List<Step> inOrder(StepBuilder... entries) {
    return Stream.of(entries).filter(entry -> entry.planned).<Step>map(entry -> entry).toList();
  }

  /// Starts an uninstall step. Each stage defines how its own work is undone.
  ///
  /// @param existsScript a script that exits with 0 if there is something to remove, and with 1 if
  ///   not
  public static StepBuilder removal(String id, String existsScript) {
    Probe exists = Probe.yesOrNo("there:" + id, existsScript);
    return of(id)
        .probing(exists)
        .missingIf(context -> context.yes(exists), "stage.missing.still-there")
        .orDone();
  }

  /// Starts a step that opens ports if a firewall is active.
  ///
  /// @param question the name of the probe, which must be unique on the host
  public static StepBuilder openPorts(PlanInput input, String id, String question, RuleSet ports) {
    Probe portsProbe = input.platform().firewall().isOpen(ports);
    var isOpen = new Probe(question, portsProbe.script(), portsProbe.format());
    return of(id)
        .probing(isOpen)
        .doneWhen(context -> context.yes(isOpen))
        .orMissing("stage.missing.ports", isOpen)
        .runs(input.platform().firewall().open(ports));
  }

  /// Omits the step from the plan unless the argument is true.
  public StepBuilder plannedIf(boolean needed) {
    planned = needed;
    return this;
  }

  /// Sets the hosts that the step runs on.
  public StepBuilder on(Target nodes) {
    target = nodes;
    namedNode = Optional.empty();
    involvesWitness = nodes == Target.WITNESS;
    return this;
  }

  /// See {@link Step#namedNode}.
  public StepBuilder on(NodeSpec node) {
    namedNode = Optional.of(node);
    return this;
  }

  /// Adds a guard. See {@link Step#guards}.
  public StepBuilder guardedBy(Guard guard) {
    guards.add(guard);
    return this;
  }

  /// See {@link Step#outputReader}.
  public StepBuilder readBy(OutputReader reader) {
    outputReader = reader;
    return this;
  }

  /// See {@link Step#runsAfterFailure}.
  public StepBuilder onlyAfterFailure() {
    runsAfterFailure = true;
    return this;
  }

  /// See {@link Step#needsCancellation}.
  public StepBuilder onlyAfterCancellation() {
    needsCancellation = true;
    return onlyAfterFailure();
  }

  /// See {@link Step#involvesWitness}.
  public StepBuilder probingWitness(boolean enabled) {
    involvesWitness = enabled;
    return this;
  }

  /// See {@link Step#verifiesOnly}.
  public StepBuilder verificationOnly() {
    verifiesOnly = true;
    return this;
  }

  /// See {@link Step#skippable}.
  public StepBuilder maySkip() {
    skippable = true;
    return this;
  }

  /// Sets the probes that the rules need.
  public StepBuilder probing(Probe... stepProbes) {
    return probing(_ -> List.of(stepProbes));
  }

  /// Sets the probes that the rules need, per node.
  public StepBuilder probing(Function<NodeSpec, List<Probe>> stepProbes) {
    probes = stepProbes;
    return this;
  }

  /// Adds a rule: the step is satisfied if the predicate holds.
  public StepBuilder doneWhen(Predicate<CheckContext> isDone) {
    return rule(
        context -> isDone.test(context) ? Optional.of(StepState.satisfied()) : Optional.empty());
  }

  /// Adds the final rule: the step is satisfied.
  public StepBuilder orDone() {
    return otherwise(_ -> StepState.satisfied());
  }

  /// Adds the final rule: the check has passed, and this is what it found.
  public StepBuilder orFound(Function<CheckContext, Message> found) {
    return otherwise(context -> new StepState.Satisfied(Optional.of(found.apply(context))));
  }

  /// Adds the final rule, which always decides. The step's files are then not compared.
  public StepBuilder otherwise(Function<CheckContext, StepState> state) {
    hasFinalRule = true;
    return rule(state.andThen(Optional::of));
  }

  /// Adds a rule: the step must be applied if the predicate holds.
  ///
  /// @param why the message key of the reason
  /// @param arguments the message arguments. In all rules, a {@link Probe} argument is replaced by
  ///   its output
  public StepBuilder missingIf(Predicate<CheckContext> isMissing, String why, Object... arguments) {
    return rule(context ->
        isMissing.test(context)
            ? Optional.of(StepState.missing(why, context.resolveArguments(arguments)))
            : Optional.empty());
  }

  /// Adds a rule: the step must be applied if the probe prints anything. The output is the argument
  /// of the message.
  public StepBuilder missingIfOutput(Probe question, String why) {
    return missingIf(context -> !context.text(question).isEmpty(), why, question);
  }

  /// Adds the final rule: the step must be applied, for the given reason.
  public StepBuilder orMissing(String why, Object... arguments) {
    return otherwise(context -> StepState.missing(why, context.resolveArguments(arguments)));
  }

  /// Adds the final rule: the step is applied whenever the run reaches it.
  public StepBuilder always() {
    return orMissing("operation.pending");
  }

  /// Adds the final rule: the step is in conflict. See {@link CheckContext#refused}.
  public StepBuilder orRefused(String found, Object... arguments) {
    return otherwise(context -> context.refused(found, arguments).orElseThrow());
  }

  /// Adds a custom rule, which returns a state, or empty to defer to the next rule.
  public StepBuilder rule(Function<CheckContext, Optional<StepState>> rule) {
    rules.add(rule);
    return this;
  }

  /// Sets the actions.
  public StepBuilder runs(Action... steps) {
    return runs(List.of(steps));
  }

  public StepBuilder runs(List<Action> steps) {
    return runs(_ -> steps);
  }

  /// Sets the actions, per node.
  public StepBuilder runs(Function<NodeSpec, List<Action>> steps) {
    actions = steps;
    return this;
  }

  /// See {@link Step#conflictCleanup}.
  public StepBuilder cleansUpWith(Function<NodeSpec, List<Action>> steps) {
    cleanup = steps;
    return this;
  }

  /// Reports a conflict for each of several objects on a node. The rules apply only if there is
  /// none.
  ///
  /// @param cleanupOfOne returns the actions that remove the object of one confirmed conflict
  public StepBuilder conflictsEach(
      Function<CheckContext, List<StepState>> conflicts,
      Function<StepState.Conflict, List<Action>> cleanupOfOne) {
    objectConflicts = conflicts;
    objectCleanup = Optional.of(cleanupOfOne);
    return this;
  }

  /// Sets the postconditions, which are checked on each node after all nodes have finished.
  public StepBuilder waitsFor(Function<NodeSpec, List<WaitFor>> conditions) {
    waits = conditions;
    return this;
  }

  /// Sets the command that shows the result on each of the step's nodes.
  public StepBuilder shows(Inspection inspection) {
    inspections = _ -> List.of(inspection);
    return this;
  }

  /// Sets the command that shows the result, for a result that is the same on all nodes.
  public StepBuilder showsOn(NodeSpec node, Inspection inspection) {
    inspections = each -> each.name().equals(node.name()) ? List.of(inspection) : List.of();
    return this;
  }

  @Override
  public List<Inspection> inspections(NodeSpec node) {
    return inspections.apply(node);
  }

  @Override
  public StepId id() {
    return id;
  }

  @Override
  public Target target() {
    return target;
  }

  @Override
  public Optional<NodeSpec> namedNode() {
    return namedNode;
  }

  @Override
  public List<Guard> guards() {
    return List.copyOf(guards);
  }

  @Override
  public OutputReader outputReader() {
    return outputReader;
  }

  @Override
  public boolean runsAfterFailure() {
    return runsAfterFailure;
  }

  @Override
  public boolean needsCancellation() {
    return needsCancellation;
  }

  @Override
  public boolean involvesWitness() {
    return involvesWitness;
  }

  @Override
  public boolean verifiesOnly() {
    return verifiesOnly;
  }

  @Override
  public boolean skippable() {
    return skippable;
  }

  @Override
  public boolean comparesFiles() {
    return !hasFinalRule;
  }

  @Override
  public List<Probe> probes(NodeSpec node) {
    return probes.apply(node);
  }

  @Override
  public List<Action> actions(NodeSpec node) {
    return actions.apply(node);
  }

  @Override
  public List<Action> conflictCleanup(NodeSpec node) {
    return cleanup.apply(node);
  }

  @Override
  public List<Action> conflictCleanup(NodeSpec node, StepState.Conflict conflict) {
    return objectCleanup.map(each -> each.apply(conflict)).orElseGet(() -> conflictCleanup(node));
  }

  @Override
  public List<WaitFor> verification(NodeSpec node) {
    return waits.apply(node);
  }

  @Override
  public StepState check(NodeSpec node, Facts facts, Map<String, Facts> all) {
    return checkEach(node, facts, all).getFirst();
  }

  @Override
  public List<StepState> checkEach(NodeSpec node, Facts facts, Map<String, Facts> all) {
    var context = new CheckContext(node, facts, all);
    List<StepState> conflicts = objectConflicts.apply(context);
    return conflicts.isEmpty() ? List.of(applyRules(context)) : conflicts;
  }

  private StepState applyRules(CheckContext context) {
    return rules.stream()
        .flatMap(rule -> rule.apply(context).stream())
        .findFirst()
        .orElseGet(() -> context.files(actions(context.node())));
  }
}
