package futago.ui.frame;

import java.util.List;

/// The pages of a cluster that is open, as they stand in the top bar.
enum ClusterPage {
  /// How it runs.
  CLUSTER("ui.side.cluster"),
  /// What it needs.
  CARE("ui.side.care"),
  /// How it takes failures.
  DRILLS("ui.side.drills"),
  /// How it is built, slide by slide.
  BUILD("ui.side.build");

  private final String title;

  ClusterPage(String title) {
    this.title = title;
  }

  /// What it is called, a text key.
  String title() {
    return title;
  }

  /// The next page of a talk, or the one before; at both ends the same one.
  ClusterPage beside(boolean forward) {
    List<ClusterPage> talk = List.of(BUILD, CLUSTER, DRILLS, CARE);
    return talk.get(Math.clamp(talk.indexOf(this) + (forward ? 1L : -1L), 0, talk.size() - 1));
  }
}
