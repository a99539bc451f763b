package futago.simulator.pacemaker.tool;

import futago.simulator.machine.Call;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import futago.simulator.machine.Program;
import futago.simulator.machine.Tool;
import futago.simulator.machine.UsageException;
import futago.simulator.pacemaker.Pacemaker;
import futago.simulator.pacemaker.cib.Element;
import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.policy.NodeView;
import futago.simulator.pacemaker.policy.ResourceRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Simulates crm_resource(8) of both versions: locates, moves and cleans up resources.
final class CrmResource {
  private static final String LETTERS = "r:N:T:g:MUWCfBRw";
  private static final String NAMES =
      "resource=r node=N force=f move=M locate=W cleanup=C ban=B clear=U refresh=R wait=w"
          + " timeout=T get-parameter=g";
  private static final int NO_SUCH_OLD = 234;
  private static final int NO_SUCH = 105;
  private static final int EXISTS = 108;
  private static final int TIMED_OUT = 124;

  private final Pacemaker pacemaker;
  private final boolean old;

  private CrmResource(Pacemaker pacemaker) {
    this.pacemaker = pacemaker;
    this.old = pacemaker.version.old();
  }

  static Program program(Pacemaker pacemaker) {
    var tool = new CrmResource(pacemaker);
    Program atOnce = ClusterTool.program(pacemaker, LETTERS, NAMES, tool::now);
    Program later = ((Tool) tool::untilIdle).program();
    return call -> (call.arguments().contains("--wait") ? later : atOnce).run(call);
  }

  private int now(Call call, Options options) {
    Model model = ShownCluster.of(pacemaker).model();
    if (old && (options.has('B') || options.has('R'))) {
      throw new NotModelledException();
    }
    Optional<String> id = options.value('r');
    if (id.isEmpty() && (options.has('R') || options.has('C'))) {
      return forget(call, model.primitives(), options);
    }
    Model.Resource found =
        model
            .find(id.orElseThrow(NotModelledException::new))
            .orElseThrow(() -> new UsageException(old ? NO_SUCH_OLD : NO_SUCH, "No such object"));
    List<Model.Primitive> meant =
        found.id().equals(id.get())
            ? found.primitives()
            : found.primitives().stream().filter(each -> each.id().equals(id.get())).toList();
    if (options.has('g')) {
      Optional<String> value = options.value('g').map(meant.getFirst().params()::get);
      value.ifPresent(call.out()::println);
      return value.isPresent() ? 0 : NO_SUCH;
    }
    if (options.has('W')) {
      return locate(call, id.get(), meant.getFirst());
    }
    if (options.has('M') || options.has('B')) {
      return move(call, id.get(), meant.getFirst(), options);
    }
    if (options.has('U')) {
      return clear(call, id.get());
    }
    if (options.has('C') || options.has('R')) {
      return forget(call, meant, options);
    }
    throw new NotModelledException();
  }

  /// The nodes on which a primitive is running. Versions after 1.0 include a node with a pending
  /// start.
  private List<NodeView> places(Model.Primitive first) {
    ShownCluster view = ShownCluster.of(pacemaker);
    return view.nodes().stream()
        .filter(node ->
            node.state(first).active()
                || (!old && view.pending(first, node).filter("start"::equals).isPresent()))
        .toList();
  }

  private int locate(Call call, String id, Model.Primitive first) {
    List<NodeView> places = places(first);
    if (places.isEmpty()) {
      (old ? call.err() : call.out()).println("resource " + id + " is NOT running");
    }
    for (NodeView node : places) {
      boolean master = node.state(first).role() == ResourceRole.MASTER;
      String role = master ? (old ? "Master" : "Promoted") : "";
      call.out().printf("resource %s is running on: %s %s\n", id, node.name(), role);
    }
    return 0;
  }

  /// Moves or bans a resource. With `--force` or without a target node, the current node is banned.
  private int move(Call call, String id, Model.Primitive first, Options options) {
    boolean ban = options.has('B');
    Optional<String> to = ban ? Optional.empty() : options.value('N');
    Optional<String> here = places(first).stream().map(NodeView::name).findFirst();
    if (to.isPresent() && to.equals(here)) {
      throw new UsageException(
          old ? NO_SUCH_OLD : EXISTS, id + " is already active on " + to.get());
    }
    Optional<String> from =
        to.isPresent() && !options.has('f')
            ? Optional.empty()
            : options.value('N').filter(_ -> ban).or(() -> here);
    if (to.isEmpty() && from.isEmpty()) {
      throw new UsageException(
          old ? NO_SUCH_OLD : NO_SUCH, "Resource '" + id + "' not moved: not active anywhere");
    }
    var constraints = new MoveConstraints(old, id);
    from.ifPresent(node -> call.err().print(constraints.warning(node)));
    pacemaker.keptCib.change(
        "crm_resource",
        cib -> cib.change("constraints", section -> constraints.move(section, to, from)));
    return 0;
  }

  private int clear(Call call, String id) {
    var constraints = new MoveConstraints(old, id);
    if (!old) {
      pacemaker.cib().section("constraints").children().stream()
          .filter(constraints::isOurs)
          .map(Element::id)
          .forEach(each -> call.out().println("Removing constraint: " + each));
    }
    pacemaker.keptCib.change(
        "crm_resource",
        cib -> cib.change("constraints", section -> section.without(constraints::isOurs)));
    return 0;
  }

  /// Clears the failures or the entire history, and triggers new probes. Version 1.0 always clears
  /// the entire history.
  private int forget(Call call, List<Model.Primitive> primitives, Options options) {
    Set<String> nodes = new TreeSet<>(pacemaker.online());
    options.value('N').ifPresent(node -> nodes.retainAll(Set.of(node)));
    int replies = 0;
    for (Model.Primitive primitive : primitives) {
      for (String node : nodes) {
        // A dead node that is still listed as online does not reply.
        Optional<Pacemaker> there = pacemaker.other(node);
        if (there.isPresent()
            && there.get().failures.forget(primitive.id(), old || options.has('R'))) {
          replies++;
          call.out().printf("Clean%s up %s on %s\n", old ? "ing" : "ed", primitive.id(), node);
        }
      }
    }
    if (replies > 0) {
      String who = old ? "replies from the CRMd" : "replies from the controller";
      call.out().println("Waiting for " + replies + " " + who);
    }
    return 0;
  }

  /// Implements `--wait`. It times out while a resource is blocked, because the dependent actions
  /// stay pending.
  private int untilIdle(Call call) throws InterruptedException {
    if (old) {
      throw new NotModelledException();
    }
    Duration timeout =
        Options.of(call, LETTERS, NAMES.split(" "))
            .value('T')
            .map(text -> Model.duration(text, Duration.ofHours(1)))
            .orElse(Duration.ofHours(1));
    Instant end = pacemaker.timeline.now().plus(timeout);
    while (true) {
      pacemaker.timeline.sleep(Duration.ofSeconds(1));
      synchronized (pacemaker.timeline) {
        if (pacemaker.isIdle() && ShownCluster.of(pacemaker).blocked() == 0) {
          return 0;
        }
      }
      if (pacemaker.timeline.now().isAfter(end)) {
        return call.fail(TIMED_OUT, "Error performing operation: Timer expired");
      }
    }
  }
}
