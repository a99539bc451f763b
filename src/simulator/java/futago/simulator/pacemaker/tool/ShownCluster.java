package futago.simulator.pacemaker.tool;

import futago.simulator.pacemaker.Pacemaker;
import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.policy.History;
import futago.simulator.pacemaker.policy.NodeView;
import futago.simulator.pacemaker.policy.Outcome;
import futago.simulator.pacemaker.policy.ResourceState;
import futago.simulator.pacemaker.policy.Situation;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A snapshot of the cluster as one node sees it. Create it with the timeline's monitor held.
record ShownCluster(Pacemaker seenFrom, Situation situation) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  static ShownCluster of(Pacemaker seenFrom) {
    return new ShownCluster(seenFrom, seenFrom.situation(false));
  }

  Model model() {
    return situation.model();
  }

  List<NodeView> nodes() {
    return situation.nodes();
  }

  /// Formats a time like ctime(3).
  static String time(Instant time) {
    return TIME.format(time);
  }

  String now() {
    return time(situation.now());
  }

  /// The nodes on which a primitive is active, even if it has failed.
  List<NodeView> on(Model.Primitive primitive) {
    return nodes().stream().filter(node -> node.state(primitive).active()).toList();
  }

  /// The pending operation of a primitive on an online node.
  Optional<String> pending(Model.Primitive primitive, NodeView node) {
    return Optional.ofNullable(node.histories().get(primitive.id()))
        .filter(_ -> node.online())
        .flatMap(History::pending);
  }

  /// A recorded operation failure.
  record Failure(NodeView node, Model.Primitive resource, Outcome outcome) {}

  List<Failure> failures() {
    var failures = new ArrayList<Failure>();
    for (NodeView node : nodes()) {
      for (Model.Primitive primitive : model().primitives()) {
        History history = node.histories().get(primitive.id());
        if (history != null && node.online()) {
          history
              .failures()
              .forEach(outcome -> failures.add(new Failure(node, primitive, outcome)));
        }
      }
    }
    return failures;
  }

  Optional<Model.Clone> cloneOf(Model.Primitive primitive) {
    return model()
        .find(primitive.id())
        .filter(Model.Clone.class::isInstance)
        .map(Model.Clone.class::cast);
  }

  String idOf(NodeView node) {
    return seenFrom.cib().nodeId(node.name());
  }

  boolean hasController() {
    return !seenFrom.controllerName().isEmpty();
  }

  /// How many instances of a resource there are.
  int instances(Model.Resource resource) {
    return resource instanceof Model.Clone ? nodes().size() : resource.primitives().size();
  }

  /// The number of blocked resource instances.
  long blocked() {
    return model().primitives().stream()
        .flatMap(each -> nodes().stream().map(node -> node.state(each)))
        .filter(ResourceState::blocked)
        .count();
  }

  /// The text that Pacemaker 2.1 prints for an agent's exit status.
  static String words(int rc) {
    return switch (rc) {
      case 0 -> "ok";
      case 1 -> "error";
      case 5 -> "not installed";
      case 6 -> "not configured";
      case 7 -> "not running";
      case 8 -> "promoted";
      case 9 -> "promoted (failed)";
      default -> "unknown";
    };
  }
}
