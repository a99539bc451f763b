package futago.simulator.pacemaker.policy;

import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.cib.Scores;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The input to the scheduler.
///
/// @param model the configuration
/// @param nodes the configured nodes, ordered by name
/// @param quorum whether the partition has quorum
/// @param now the current time, used to expire failures
public record Situation(Model model, List<NodeView> nodes, boolean quorum, Instant now) {
  public Situation {
    nodes = List.copyOf(nodes);
  }

  /// Whether `no-quorum-policy` allows a role on a node.
  ///
  /// @param hasIt whether the resource already has that role there
  private boolean quorumAllows(boolean hasIt) {
    String policy = model.property("no-quorum-policy", "stop");
    return quorum || policy.equals("ignore") || (policy.equals("freeze") && hasIt);
  }

  /// The fail count of a primitive on a node, or 0 if it has expired.
  public int failCount(Model.Primitive primitive, NodeView node) {
    Instant last = node.lastFailures().get(primitive.id());
    Duration timeout =
        Model.duration(model.meta(primitive, "failure-timeout").orElse("0"), Duration.ZERO);
    boolean expired =
        last != null && !timeout.isZero() && Duration.between(last, now).compareTo(timeout) > 0;
    boolean blocked = node.state(primitive).blocked();
    return expired && !blocked ? 0 : node.failCounts().getOrDefault(primitive.id(), 0);
  }

  /// Whether a primitive has reached its migration threshold on a node, or is not installed there.
  boolean isBanned(Model.Primitive primitive, NodeView node) {
    int threshold =
        model
            .meta(primitive, "migration-threshold")
            .map(Scores::parse)
            .filter(each -> each > 0)
            .orElse(Scores.INFINITY);
    return failCount(primitive, node) >= threshold || node.state(primitive).notInstalled();
  }

  /// The location score of a resource on a node. A constraint on a group or clone applies to its
  /// members.
  int locationScore(Model.Resource resource, NodeView node) {
    boolean active = resource.primitives().stream().anyMatch(each -> node.state(each).active());
    int score = node.mayRun() && quorumAllows(active) ? 0 : -Scores.INFINITY;
    for (Model.Location location : model.locations()) {
      boolean ours =
          location.resource().equals(resource.id())
              || resource.primitives().stream()
                  .anyMatch(each -> each.id().equals(location.resource()));
      if (ours && !location.master() && location.isAbout(node.name())) {
        score = Scores.add(score, location.score());
      }
    }
    return score;
  }

  /// Whether a constraint or the lack of quorum forbids promoting the clone on a node.
  boolean mustNotPromote(Model.Clone clone, NodeView node) {
    return !quorumAllows(node.state(clone.child()).role() == ResourceRole.MASTER)
        || model.locations().stream()
            .filter(each -> each.master() && each.resource().equals(clone.id()))
            .anyMatch(each -> each.isAbout(node.name()) && each.score() <= -Scores.INFINITY);
  }

  /// Whether the resource's `target-role` allows it to run.
  boolean isWanted(Model.Resource resource) {
    return !model.meta(resource, "target-role").orElse("Started").equalsIgnoreCase("Stopped");
  }
}
