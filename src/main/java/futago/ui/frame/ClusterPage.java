package futago.ui.frame;

import futago.manual.ManualSection;
import java.util.List;

/// The pages of an open cluster, in the order of the top bar.
enum ClusterPage {
  /// The status and the cluster diagram.
  CLUSTER("ui.side.cluster", ManualSection.CLUSTER_PAGE),
  /// Databases, logins, connection strings and activity.
  DATABASES("databases.tab.databases", ManualSection.DATABASES_PAGE),
  /// Operations: connections, backups, alerts and settings.
  OPERATIONS("ui.side.operations", ManualSection.OPERATIONS_PAGE),
  /// Failover drills.
  DRILLS("ui.side.drills", ManualSection.DRILLS_PAGE),
  /// The installation steps.
  BUILD("ui.side.build", ManualSection.BUILD_PAGE);

  private final String title;
  private final ManualSection help;

  ClusterPage(String title, ManualSection help) {
    this.title = title;
    this.help = help;
  }

  ManualSection help() {
    return help;
  }

  /// The message key of the page's title.
  String title() {
    return title;
  }

  /// Returns the next or previous page in presentation order, or this page at either end.
  ClusterPage adjacent(boolean forward) {
    List<ClusterPage> talk = List.of(BUILD, CLUSTER, DRILLS, OPERATIONS, DATABASES);
    return talk.get(Math.clamp(talk.indexOf(this) + (forward ? 1L : -1L), 0, talk.size() - 1));
  }
}
