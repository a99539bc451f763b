package futago.ui.frame;

import futago.ui.cluster.SwitchModel;
import futago.ui.work.WorkModel;
import futago.ui.work.WorkView;
import java.util.Optional;

/// The two keys with which a talk is given: through the slides, the cluster, each drill and its
/// care.
record Clicker(Frame frame, OpenCluster cluster) {

  /// To the next page or the one before. Nothing is run.
  void turn(boolean forward) {
    ClusterPage page = frame.side();
    Optional<WorkModel> work =
        cluster.work().filter(each -> page == ClusterPage.BUILD && !(forward && each.isAtTheEnd()));
    if (work.isPresent()) {
      work.get().turn(forward);
    } else if (page != ClusterPage.DRILLS || !cluster.place().drillView().turn(forward)) {
      frame.turnTo(page.beside(forward));
    }
  }

  /// On a projector: shows what is left of this page before it turns. Only where no machine can be
  /// harmed does it also run the step, and cut the power.
  void goOn() {
    boolean stays =
        switch (frame.side()) {
          case BUILD -> cluster.slides().filter(WorkView::scrollOn).isPresent() || run();
          case CLUSTER -> cluster.place().switches().filter(SwitchModel::showNext).isPresent();
          case DRILLS, CARE -> false;
        };
    if (!stays) {
      turn(true);
    }
  }

  private boolean run() {
    Optional<WorkModel> due =
        cluster.work().filter(work -> cluster.isSimulated() && (work.isBusy() || work.isDue()));
    due.ifPresent(WorkModel::runChoice);
    return due.isPresent();
  }
}
