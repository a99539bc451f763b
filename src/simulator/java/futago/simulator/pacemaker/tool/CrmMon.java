package futago.simulator.pacemaker.tool;

import futago.simulator.machine.Call;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import futago.simulator.machine.Tool;
import futago.simulator.pacemaker.Pacemaker;

/// Simulates crm_mon(8) in one-shot mode (`-1`). Version 1.0 has no XML output. For 2.1, only the
/// full resource list (`-r`) is modeled.
record CrmMon(Pacemaker pacemaker) implements Tool {
  @Override
  public int run(Call call) {
    boolean old = pacemaker.version.old();
    if (old && call.arguments().getLast().endsWith("xml")) {
      return call.fail(1, "unrecognized option '" + call.arguments().getLast() + "'");
    }
    Options options = Options.of(call, "1rAX:", "output-as=X");
    boolean xml = options.value('X').filter("xml"::equals).isPresent();
    if (!options.has('1')) {
      throw new NotModelledException();
    }
    synchronized (pacemaker.timeline) {
      return old ? old(call, options) : xml ? xml(call) : text(call, options);
    }
  }

  private int old(Call call, Options options) {
    if (!pacemaker.answers()) {
      call.out().println("\nConnection to cluster failed: connection failed");
      return ClusterTool.NOT_CONNECTED_OLD;
    }
    ShownCluster view = ShownCluster.of(pacemaker);
    call.out().print(MonText10.screen(view, options.has('r'), options.has('A')));
    return 0;
  }

  private int text(Call call, Options options) {
    if (!pacemaker.answers()) {
      call.err().println("crm_mon: Connection to cluster failed: Connection refused");
      return pacemaker.isRunning() ? 0 : ClusterTool.NOT_CONNECTED;
    }
    call.out().print(MonText2.screen(ShownCluster.of(pacemaker), options.has('A')));
    return 0;
  }

  private int xml(Call call) {
    String request = "crm_mon " + String.join(" ", call.arguments());
    if (pacemaker.answers()) {
      call.out().print(MonXml.screen(ShownCluster.of(pacemaker), request).text());
      return 0;
    }
    boolean starts = pacemaker.isRunning();
    call.out()
        .print(
            (starts
                    ? MonXml.noCibYet(request, pacemaker.timeline.now())
                    : MonXml.notConnected(request))
                .text());
    return starts ? 0 : ClusterTool.NOT_CONNECTED;
  }
}
