package futago.simulator.pacemaker.tool;

import futago.simulator.machine.Call;
import futago.simulator.machine.NotModelledException;
import futago.simulator.membership.DaemonLog;
import futago.simulator.pacemaker.Pacemaker;
import futago.simulator.pacemaker.cib.Cib;
import futago.simulator.pacemaker.cib.CrmCheck;
import futago.simulator.pacemaker.cib.CrmReader;
import futago.simulator.pacemaker.cib.Element;
import futago.simulator.pacemaker.cib.Model;
import java.util.List;

/// Simulates `crm configure`. For an invalid configuration, the old shell prints errors and commits
/// nothing, but exits with status 0. It fails only on a parse error or if it cannot erase the CIB.
record CrmConfigure(Pacemaker pacemaker) {
  int run(Call call, List<String> words) {
    synchronized (pacemaker.timeline) {
      if (!pacemaker.answers()) {
        return call.fail(1, "ERROR: No CIB!");
      }
      return switch (words.getFirst()) {
        case "load" -> load(call, words.get(1).equals("replace"), words.get(2));
        case "delete" -> delete(words.subList(1, words.size()));
        case "property", "primitive" -> commit(call, pacemaker.cib(), String.join(" ", words));
        default -> throw new NotModelledException();
      };
    }
  }

  /// Deletes resources and their constraints. The real `--force` stops running resources first;
  /// that is modeled only for resources that the cluster stops automatically.
  private int delete(List<String> ids) {
    pacemaker.keptCib.change(
        "cibadmin",
        cib ->
            cib.change(all ->
                all.without(each -> ids.contains(each.id()) || ids.contains(each.get("rsc")))));
    return 0;
  }

  /// The IDs of the running primitives.
  private List<String> running() {
    ShownCluster view = ShownCluster.of(pacemaker);
    return view.model().primitives().stream()
        .filter(each -> !view.on(each).isEmpty())
        .map(Model.Primitive::id)
        .toList();
  }

  /// Loads a file. `replace` replaces everything except the nodes and their attributes.
  private int load(Call call, boolean replace, String file) {
    String text =
        call.machine().files().text(call.path(file)).orElseThrow(NotModelledException::new);
    if (!replace) {
      return commit(call, pacemaker.cib(), text);
    }
    List<String> running = running();
    running.forEach(
        id -> call.err().println("WARNING: resource " + id + " is running, can't delete it"));
    if (!running.isEmpty()) {
      call.err().println("ERROR: CIB erase aborted (nothing was deleted)");
      return 1;
    }
    Cib now = pacemaker.cib();
    Element nodes = now.section("nodes");
    int status =
        commit(
            call,
            new Cib(
                now.adminEpoch(),
                now.epoch(),
                Cib.empty().change("nodes", _ -> nodes).configuration()),
            text);
    pacemaker.keptCib.writeStackAgain();
    return status;
  }

  private int commit(Call call, Cib from, String text) {
    boolean old = pacemaker.version.old();
    Cib changed;
    try {
      changed = from.change(all -> CrmReader.update(old, all, text));
    } catch (IllegalArgumentException e) {
      call.err().println("ERROR: " + e.getMessage());
      return 1;
    }
    if (old && changed.property("startup-fencing").filter("false"::equals).isPresent()) {
      new DaemonLog(call, "crm_verify")
          .line("WARN: unpack_nodes: Blind faith: not fencing unseen nodes");
    }
    List<String> errors = CrmCheck.of(old, changed);
    errors.forEach(call.err()::println);
    if (!errors.isEmpty()) {
      // On a terminal, the old shell would prompt. Without one, it aborts and exits with status 0.
      return old ? 0 : 1;
    }
    pacemaker.keptCib.change("cibadmin", _ -> changed);
    return 0;
  }
}
