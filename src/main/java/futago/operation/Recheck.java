package futago.operation;

import futago.cluster.model.Finding;
import futago.engine.Plan;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Compares a confirmed proposal with a new one, because the cluster can change while a prompt is
/// open.
public final class Recheck {
  private Recheck() {}

  /// The arguments of the announcement are left out, because figures such as the free space change
  /// all the time.
  private record Effect(List<String> steps, List<String> announcement, List<Object> assumptions) {
    static Effect of(Proposal.Ready proposal) {
      return new Effect(
          proposal.plan().steps().stream().map(step -> step.id().title().key()).toList(),
          proposal.announcement().stream().map(Message::key).toList(),
          proposal.assumptions());
    }
  }

  /// What the user has agreed to.
  private record Outline(Effect effect, String active, List<String> steps, List<String> typed) {
    static Outline of(Proposal.Ready proposal) {
      Plan plan = proposal.plan();
      return new Outline(
          Effect.of(proposal),
          plan.act().name(),
          plan.steps().stream().map(step -> step.id() + " " + plan.nodesOf(step)).toList(),
          proposal.confirmations().stream().map(TypedConfirmation::expected).toList());
    }
  }

  /// Whether two proposals do the same, even if through different nodes.
  public static boolean hasSameEffect(Proposal.Ready confirmed, Proposal.Ready current) {
    return Effect.of(confirmed).equals(Effect.of(current));
  }

  /// Returns why the confirmed proposal must not run; empty if the current one is the same.
  public static Optional<Finding> obstacle(Proposal.Ready confirmed, Proposal current) {
    return switch (current) {
      case Proposal.Refused refused -> Optional.of(refused.why());
      case Proposal.Overridable refused -> obstacle(confirmed, refused.anyway());
      case Proposal.Ready ready when Outline.of(ready).equals(Outline.of(confirmed)) ->
          Optional.empty();
      case Proposal.Ready _, Proposal.NothingToDo _ -> Optional.of(Finding.of("operation.changed"));
    };
  }
}
