package futago.ui.frame;

import futago.spec.ClusterSpec;
import futago.ui.build.WorkModel;
import futago.ui.cluster.UnattendedActions;
import futago.ui.workshop.Workshop;

/// Lets the workshop build and operate the open practice cluster.
///
/// @param actions runs cluster actions without confirmation
record PracticeHost(OpenCluster.Context shared, OpenCluster cluster, UnattendedActions actions)
    implements Workshop.Host {
  @Override
  public boolean isBusy() {
    return work().isBusy() || cluster.controller().isOperating();
  }

  @Override
  public boolean isBuilt() {
    return work().run().next().isEmpty();
  }

  @Override
  public void build() {
    work().runAll();
  }

  @Override
  public void rebuild(ClusterSpec changed, Runnable failed) {
    Frame frame = shared.frame();
    if (frame.shown().isPresent()
        && !frame.presentation().isTalking()
        && frame.currentPage() == ClusterPage.CARE) {
      frame.showPage(ClusterPage.CLUSTER);
    }
    shared.connectTask().rebuild(cluster.practice().orElseThrow(), changed, failed);
  }

  @Override
  public void forgetHistory() {
    actions.dismiss();
    cluster.controller().probe().forget();
    cluster.controller().model().forgetEvents();
  }

  private WorkModel work() {
    return cluster.work().orElseThrow();
  }
}
