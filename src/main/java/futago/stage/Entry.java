package futago.stage;

import futago.command.Action;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.WaitFor;
import futago.engine.Step;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.engine.Target;
import futago.platform.Firewall.Opening;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A step as an entry of the plan, to be read like its slide: its name, on which nodes, what it
/// asks, when it is done, what it does, what it waits for. It is put together once, and only read
/// from then on.
///
/// Whether it is done on a node its rules say, in their order: the first one that has an answer
/// decides. Where none has, it is done if the files among its actions are as they should be.
public final class Entry implements Step {
  private final StepId id;
  private final List<Function<Seen, Optional<StepState>>> rules = new ArrayList<>();
  private boolean planned = true;
  private Target target = Target.BOTH;
  private boolean concernsWitness;
  private boolean provesOnly;
  private boolean skippable;
  private Function<NodeSpec, List<Probe>> questions = _ -> List.of();
  private Function<NodeSpec, List<Action>> actions = _ -> List.of();
  private Function<NodeSpec, List<Action>> clearing = _ -> List.of();
  private Function<NodeSpec, List<WaitFor>> waits = _ -> List.of();

  private Entry(String id) {
    this.id = StepId.of(id);
  }

  /// The entry of that name, for both nodes until it says otherwise.
  public static Entry of(String id) {
    return new Entry(id);
  }

  /// Those of the entries that are planned.
  public static List<Step> inOrder(Entry... entries) {
    return Stream.of(entries).filter(entry -> entry.planned).<Step>map(entry -> entry).toList();
  }

  /// One that takes something down again. Each stage says itself how its work is undone.
  ///
  /// @param somethingThere shell that succeeds if there is something to take down, and ends with 1
  ///   if there is nothing
  public static Entry removal(String id, String somethingThere) {
    Probe isThere = Probe.yesOrNo("there:" + id, somethingThere);
    return of(id)
        .asks(isThere)
        .missingIf(seen -> seen.yes(isThere), "stage.missing.still-there")
        .orDone();
  }

  /// One that opens ports where a firewall is active.
  ///
  /// @param question what it asks by, which no other one on that host may
  public static Entry opening(PlanInput input, String id, String question, Opening ports) {
    Probe asked = input.platform().firewall().isOpen(ports);
    var isOpen = new Probe(question, asked.script(), asked.form());
    return of(id)
        .asks(isOpen)
        .doneWhen(seen -> seen.yes(isOpen))
        .orMissing("stage.missing.ports", isOpen)
        .runs(input.platform().firewall().open(ports));
  }

  /// Leaves it out of the plan unless this holds.
  public Entry plannedIf(boolean needed) {
    planned = needed;
    return this;
  }

  /// On which nodes.
  public Entry on(Target nodes) {
    target = nodes;
    concernsWitness = nodes == Target.WITNESS;
    return this;
  }

  /// See {@link Step#concernsWitness}.
  public Entry asksWitnessToo(boolean tooThere) {
    concernsWitness = tooThere;
    return this;
  }

  /// See {@link Step#provesOnly}.
  public Entry onlyProves() {
    provesOnly = true;
    return this;
  }

  /// See {@link Step#skippable}.
  public Entry maySkip() {
    skippable = true;
    return this;
  }

  /// What its rules must know.
  public Entry asks(Probe... probes) {
    return asks(_ -> List.of(probes));
  }

  /// The same, by node.
  public Entry asks(Function<NodeSpec, List<Probe>> probes) {
    questions = probes;
    return this;
  }

  /// A rule: nothing is to be done where this holds.
  public Entry doneWhen(Predicate<Seen> isDone) {
    return judged(
        seen -> isDone.test(seen) ? Optional.of(StepState.satisfied()) : Optional.empty());
  }

  /// The last rule: nothing is to be done.
  public Entry orDone() {
    return doneWhen(_ -> true);
  }

  /// A rule: it is to be done where this holds, and that is why.
  ///
  /// @param arguments of the text; a question stands for its answer, here and in what follows
  public Entry missingIf(Predicate<Seen> isMissing, String why, Object... arguments) {
    return judged(
        seen ->
            isMissing.test(seen)
                ? Optional.of(StepState.missing(why, seen.told(arguments)))
                : Optional.empty());
  }

  /// A rule: it is to be done where the answer to this has words, which say why.
  public Entry missingIfSaid(Probe question, String why) {
    return missingIf(seen -> !seen.text(question).isEmpty(), why, question);
  }

  /// The last rule: it is to be done, and that is why.
  public Entry orMissing(String why, Object... arguments) {
    return missingIf(_ -> true, why, arguments);
  }

  /// The last rule: that is in the way, see {@link Seen#refused}.
  public Entry orRefused(String found, Object... arguments) {
    return judged(seen -> seen.refused(found, arguments));
  }

  /// A rule with an answer of its own, or none.
  public Entry judged(Function<Seen, Optional<StepState>> rule) {
    rules.add(rule);
    return this;
  }

  /// What it does.
  public Entry runs(Action... steps) {
    return runs(List.of(steps));
  }

  /// The same as a list.
  public Entry runs(List<Action> steps) {
    return runs(_ -> steps);
  }

  /// The same, by node.
  public Entry runs(Function<NodeSpec, List<Action>> steps) {
    actions = steps;
    return this;
  }

  /// See {@link Step#clearAway}.
  public Entry clearsAwayBy(Function<NodeSpec, List<Action>> steps) {
    clearing = steps;
    return this;
  }

  /// What must hold on each node when all are through.
  public Entry waitsFor(Function<NodeSpec, List<WaitFor>> conditions) {
    waits = conditions;
    return this;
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
  public boolean concernsWitness() {
    return concernsWitness;
  }

  @Override
  public boolean provesOnly() {
    return provesOnly;
  }

  @Override
  public boolean skippable() {
    return skippable;
  }

  @Override
  public List<Probe> probes(NodeSpec node) {
    return questions.apply(node);
  }

  @Override
  public List<Action> actions(NodeSpec node) {
    return actions.apply(node);
  }

  @Override
  public List<Action> clearAway(NodeSpec node) {
    return clearing.apply(node);
  }

  @Override
  public List<WaitFor> verification(NodeSpec node) {
    return waits.apply(node);
  }

  @Override
  public StepState check(NodeSpec node, Facts facts, Map<String, Facts> all) {
    var seen = new Seen(node, facts, all);
    return rules.stream()
        .flatMap(rule -> rule.apply(seen).stream())
        .findFirst()
        .orElseGet(() -> seen.files(actions(node)));
  }
}
