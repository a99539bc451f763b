package futago.ui.frame;

import java.util.List;

/// The pages of an open cluster, in the order of the top bar.
enum ClusterPage {
  /// The status and the cluster diagram.
  CLUSTER("ui.side.cluster"),
  /// Databases, logins, connection strings and activity.
  DATABASES("databases.tab.databases"),
  /// Operations: connections, backups, alerts and settings.
  CARE("ui.side.care"),
  /// Failover drills.
  DRILLS("ui.side.drills"),
  /// The installation steps.
  BUILD("ui.side.build");

  private final String title;

  ClusterPage(String title) {
    this.title = title;
  }

  /// The message key of the page's title.
  String title() {
    return title;
  }

  /// Returns the next or previous page in presentation order, or this page at either end.
  ClusterPage adjacent(boolean forward) {
    List<ClusterPage> talk = List.of(BUILD, CLUSTER, DRILLS, CARE, DATABASES);
    return talk.get(Math.clamp(talk.indexOf(this) + (forward ? 1L : -1L), 0, talk.size() - 1));
  }
}
