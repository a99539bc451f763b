package futago.operation.action;

import futago.cluster.health.ClusterHealth;
import futago.cluster.health.NodeHealth;
import futago.cluster.health.Replication;
import futago.cluster.health.StatusText;
import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.ClusterNodes;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest.Cleanup;
import futago.operation.action.ActionRequest.Maintenance;
import futago.operation.action.ActionRequest.Online;
import futago.operation.action.ActionRequest.Reconnect;
import futago.operation.action.ActionRequest.Repair;
import futago.operation.action.ActionRequest.ServeOldData;
import futago.operation.action.ActionRequest.Standby;
import futago.operation.action.ActionRequest.Switchover;
import futago.remote.ScriptedNode;
import futago.slide.SlideText;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.text.Texts;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Renders a cluster as text for golden files: `futago status`, the cluster diagram, and the
/// outcome of each action.
///
/// @param whole whether to show commands in full instead of abbreviated
record Telling(ClusterSpec spec, ClusterStatus status, boolean whole) {
  private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);

  /// The actions to plan, in CLI syntax.
  private static final List<String> ACTIONS =
      List.of(
          "switchover",
          "switchover --to alice",
          "switchover --to bob",
          "standby alice",
          "standby bob",
          "online alice",
          "online bob",
          "cleanup",
          "maintenance on",
          "maintenance off",
          "reconnect",
          "repair --discard alice",
          "repair --discard bob",
          "serve-old-data --on alice",
          "serve-old-data --on bob");

  /// Returns the output of `futago status` in the given language.
  List<String> status(Locale language) {
    return new StatusText(Texts.in(language)::format, ZoneOffset.UTC).lines(status);
  }

  /// Describes the cluster diagram of the GUI and the report.
  List<String> picture() {
    ClusterHealth health = ClusterHealth.of(status);
    var lines = new ArrayList<String>();
    for (NodeHealth node : health.nodes()) {
      lines.add(
          "%s %s: %s; data %s %s%s"
              .formatted(
                  node.name(),
                  node.tone(),
                  say(node.label()),
                  node.copy().tone(),
                  say(node.data()),
                  node.serves() ? "; serves" : ""));
    }
    Replication link = health.replication();
    lines.add(
        "DRBD %s: %s, to %s, behind %s KiB, %s %%, %s left"
            .formatted(
                link.state(),
                say(link.label()),
                link.direction(),
                link.behindKib().map(Object::toString).orElse("?"),
                link.percent().map(Object::toString).orElse("-"),
                link.remaining().map(Object::toString).orElse("-")));
    lines.add(
        "%s %s: %s"
            .formatted(
                health.address().address(),
                health.address().tone(),
                say(health.address().label())));
    lines.add(health.healthy() ? "a failure may come" : "no failure may come now");
    return lines;
  }

  /// Plans each action for the current status, grouping actions with the same outcome.
  ///
  /// @param more actions to add to the default list
  List<String> actions(List<String> more) {
    return together(more, words -> describe(request(words)));
  }

  private List<String> describe(ActionRequest request) {
    var nodes = new ClusterNodes(spec, node -> () -> new ScriptedNode(node.name()));
    var cluster = new ClusterContext(spec, nodes, InstantSource.system(), 1);
    return switch (new ActionOperation(request).propose(cluster, status)) {
      case Proposal.NothingToDo nothing -> List.of("nothing to do: " + say(nothing.message()));
      case Proposal.Refused refused ->
          List.of(
              (refused.retryable() ? "refused for now: " : "refused: ") + say(refused.why().what()),
              say(refused.why().remedy()));
      case Proposal.Overridable overridable -> describe(overridable.anyway());
      case Proposal.Ready ready -> describe(ready);
    };
  }

  private List<String> describe(Proposal.Ready ready) {
    var lines = new ArrayList<>(List.of(say(ready.announcement().getFirst())));
    List<Step> steps = ready.plan().steps();
    for (Step step : steps.subList(0, steps.size() - 1)) {
      NodeSpec node = step.namedNode().orElseThrow();
      lines.add("on " + node.name() + ":");
      lines.addAll(new SlideText(ENGLISH, whole).work(step.actions(node)));
    }
    var outcome = (OutcomeGuard) steps.getLast().guards().getFirst();
    lines.add("the database will be on " + outcome.verdict().groupWillBeOn().orElse("?"));
    return lines;
  }

  /// Returns each action's verdict, assuming that the action produced the current status.
  /// Successful actions share one line.
  List<String> verdicts() {
    return together(
        List.of(),
        words -> {
          ActionRequest request = request(words);
          var verdict = new ActionVerdict(request, whereTo(request));
          String done = whole ? say(verdict.summary(status)) : "done";
          return List.of(
              verdict
                  .unmetPostcondition(status)
                  .map(why -> "failed: " + say(why.what()))
                  .orElse(done));
        });
  }

  private static List<String> together(List<String> more, Function<String, List<String>> answer) {
    var said = new LinkedHashMap<List<String>, String>();
    Stream.concat(ACTIONS.stream(), more.stream())
        .forEach(words -> said.merge(answer.apply(words), words, (all, one) -> all + "; " + one));
    var lines = new ArrayList<String>();
    said.forEach((answers, words) -> {
      lines.add(words);
      answers.forEach(line -> lines.add("  " + line));
    });
    return lines;
  }

  private static Optional<String> whereTo(ActionRequest request) {
    return switch (request) {
      case Switchover switchover -> switchover.to();
      case Repair repair -> Optional.of(repair.victim().equals("alice") ? "bob" : "alice");
      default -> Optional.empty();
    };
  }

  private static ActionRequest request(String line) {
    String[] words = line.split(" ", -1);
    Optional<String> last =
        words.length == 1 ? Optional.empty() : Optional.of(words[words.length - 1]);
    return switch (words[0]) {
      case "switchover" -> new Switchover(last);
      case "standby" -> new Standby(last.orElseThrow());
      case "online" -> new Online(last.orElseThrow());
      case "cleanup" -> new Cleanup(last);
      case "maintenance" -> new Maintenance(last.equals(Optional.of("on")));
      case "reconnect" -> new Reconnect();
      case "repair" -> new Repair(last.orElseThrow());
      case "serve-old-data" -> new ServeOldData(last.orElseThrow());
      default -> throw new AssertionError("no action: " + line);
    };
  }

  private static String say(Message message) {
    return ENGLISH.format(message);
  }
}
