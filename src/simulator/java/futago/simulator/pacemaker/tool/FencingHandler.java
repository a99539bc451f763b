package futago.simulator.pacemaker.tool;

import futago.simulator.drbd.DrbdResource;
import futago.simulator.machine.Call;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Options;
import futago.simulator.machine.Program;
import futago.simulator.machine.Tool;
import futago.simulator.pacemaker.Pacemaker;
import futago.simulator.pacemaker.cib.Element;
import futago.simulator.pacemaker.cib.Model;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Simulates `crm-fence-peer.sh` and `crm-unfence-peer.sh` of drbd-utils, and their DRBD 9
/// variants. They add and remove a constraint that forbids promotion on any other node. Exit status
/// 4 tells DRBD that the peer is fenced, and 5 that it is unreachable.
record FencingHandler(Pacemaker pacemaker) {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);
  private static final int FAILED = 1;
  private static final int FENCED = 4;
  private static final int UNREACHABLE = 5;

  static void installOn(Machine machine, Pacemaker pacemaker) {
    var handler = new FencingHandler(pacemaker);
    Program fence = ((Tool) handler::fence).program();
    Program unfence = ((Tool) handler::unfence).program();
    for (String series : new String[] {".sh", ".9.sh"}) {
      machine.install("/usr/lib/drbd/crm-fence-peer" + series, fence);
      machine.install("/usr/lib/drbd/crm-unfence-peer" + series, unfence);
    }
  }

  private static String resource(Call call) {
    return Options.of(call, "r:t:", "resource=r", "timeout=t")
        .value('r')
        .orElseGet(() -> call.environment("DRBD_RESOURCE"));
  }

  private static String disks(Call call) {
    return new DrbdResource(call.machine(), resource(call)).disks();
  }

  private void change(UnaryOperator<Element> change) {
    pacemaker.keptCib.change("cibadmin", cib -> cib.change("constraints", change));
  }

  /// Waits until the peer's membership state has settled, then adds the constraint.
  private int fence(Call call) throws InterruptedException {
    Instant end = pacemaker.timeline.now().plus(TIMEOUT);
    while (pacemaker.answers()) {
      synchronized (pacemaker.timeline) {
        String peer =
            pacemaker.cib().nodes().stream()
                .filter(each -> !each.equals(pacemaker.name()))
                .findFirst()
                .orElse("");
        boolean reachable = pacemaker.reaches(peer);
        boolean settled =
            (reachable || !pacemaker.online().contains(peer))
                && !pacemaker.fencing.lost().contains(peer);
        boolean late = !pacemaker.timeline.now().isBefore(end);
        if (!pacemaker.controllerName().isEmpty() && (settled || late)) {
          return fence(call, reachable);
        }
        if (late) {
          return FAILED;
        }
      }
      pacemaker.timeline.sleep(BETWEEN_LOOKS);
    }
    return FAILED;
  }

  private int fence(Call call, boolean reachable) {
    Optional<Element> wanted = constraint(resource(call));
    if (wanted.isEmpty()) {
      return FAILED;
    }
    Optional<Element> there = pacemaker.cib().section("constraints").find(wanted.get().id());
    if (there.isPresent()) {
      return there.equals(wanted) ? FENCED : FAILED;
    }
    String disks = disks(call);
    if (disks.endsWith("/UpToDate") || !pacemaker.quorate()) {
      return FAILED;
    }
    if (!disks.startsWith("UpToDate/") && !(reachable && disks.startsWith("Consistent/"))) {
      return UNREACHABLE;
    }
    change(section -> section.plus(wanted.get()));
    return reachable ? FENCED : UNREACHABLE;
  }

  private int unfence(Call call) {
    synchronized (pacemaker.timeline) {
      Optional<Element> ours =
          constraint(resource(call))
              .filter(each -> pacemaker.cib().section("constraints").find(each.id()).isPresent());
      if (!pacemaker.answers()) {
        return FAILED;
      }
      if (ours.isEmpty()) {
        call.out().println("No constraint in place, nothing to do.");
        return 0;
      }
      if (!disks(call).equals("UpToDate/UpToDate")) {
        return FAILED;
      }
      change(section -> section.without(ours.get()::is));
      return 0;
    }
  }

  /// The constraint that forbids promotion on all other nodes. Empty if the cluster does not manage
  /// the DRBD resource.
  private Optional<Element> constraint(String resource) {
    return Model.of(pacemaker.cib()).resources().stream()
        .filter(each -> each instanceof Model.Clone clone && clone.promotable())
        .filter(each -> resource.equals(each.primitives().getFirst().params().get("drbd_resource")))
        .map(each -> constraint("drbd-fence-by-handler-" + resource, each.id()))
        .findFirst();
  }

  private Element constraint(String prefix, String master) {
    Element expression =
        Element.of(
            "expression attribute=#uname operation=ne value={} id={}",
            pacemaker.name(),
            prefix + "-expr-" + master);
    Element rule = Element.of("rule role=Master score=-INFINITY id={}", prefix + "-rule-" + master);
    return Element.of("rsc_location rsc={} id={}", master, prefix + "-" + master)
        .plus(rule.plus(expression));
  }
}
