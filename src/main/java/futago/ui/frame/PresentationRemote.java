package futago.ui.frame;

import futago.ui.build.WorkModel;
import futago.ui.build.WorkView;
import java.util.Optional;

/// Handles the two keys of a presentation remote outside the talk, where they step through the
/// slides, the cluster, each drill and the Operations page without running anything.
record PresentationRemote(Frame frame, OpenCluster cluster) {
  /// Goes to the next or previous page.
  void turn(boolean forward) {
    ClusterPage page = frame.currentPage();
    Optional<WorkModel> work =
        cluster.work().filter(each -> page == ClusterPage.BUILD && !(forward && each.isAtTheEnd()));
    if (work.isPresent()) {
      work.get().turn(forward);
    } else if (page != ClusterPage.DRILLS || !cluster.controller().drillView().turn(forward)) {
      frame.showPage(page.adjacent(forward));
    }
  }

  /// Shows the rest of a long slide, or else turns the page.
  void advance() {
    if (frame.currentPage() != ClusterPage.BUILD
        || cluster.slides().filter(WorkView::pageDown).isEmpty()) {
      turn(true);
    }
  }
}
