package futago.ui.cluster;

import futago.cluster.health.FindingHelp;
import futago.cluster.health.Incident;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.FailedAction;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.cluster.model.OutageCause;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.NodeLog;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.theme.HelpRequest;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows the nodes' log lines around an incident.
///
/// @param dialog shows a view under a title
/// @param fxExecutor schedules a task on the JavaFX thread
public record IncidentLogs(
    ClusterSpec spec,
    ClusterNodes nodes,
    BiConsumer<String, Region> dialog,
    Language language,
    Executor fxExecutor) {

  /// Opens a dialog for an incident of the history.
  public void show(Incident incident) {
    // A node that lost its power has logged nothing about it.
    String node =
        incident.cause() == OutageCause.NODE_LOST
            ? incident.to().orElse(incident.from())
            : incident.from();
    dialog.accept(
        language.format("ui.cluster.log.title"),
        new VBox(
            10,
            Widgets.wrappingLabel(language.format(incident.describe()), "finding-what"),
            new IncidentLogView(this, node, NodeLog.time(incident.start()))));
  }

  /// Opens a dialog with the findings, their details and, if something is wrong, the log.
  void show(List<Finding> findings, Optional<ClusterStatus> troubled) {
    var all = new VBox(10);
    for (Finding finding : findings) {
      all.getChildren().add(Widgets.wrappingLabel(language.format(finding.what()), "finding-what"));
      all.getChildren().add(Widgets.wrappingLabel(language.format(finding.remedy())));
      for (Message detail : finding.details()) {
        all.getChildren()
            .add(Widgets.wrappingLabel(language.format("alerts.detail", detail), "faint"));
      }
      all.getChildren().add(HelpRequest.link(FindingHelp.of(finding), language));
    }
    troubled.ifPresent(status -> all.getChildren().add(logOf(status)));
    dialog.accept(language.format("ui.cluster.details"), all);
  }

  static Optional<FailedAction> failure(ClusterStatus status) {
    return status.currentView().flatMap(view -> view.failedActions().stream().findFirst());
  }

  private Region logOf(ClusterStatus status) {
    Optional<FailedAction> failure = failure(status);
    String node =
        failure
            .map(FailedAction::node)
            .filter(name -> status.report(name).isPresent())
            .or(() ->
                status.nodes().stream()
                    .filter(NodeReport::answered)
                    .map(NodeReport::node)
                    .findFirst())
            .orElse(spec.firstNode().name());
    return new IncidentLogView(
        this, node, failure.map(FailedAction::when).filter(when -> !when.isBlank()).orElse("now"));
  }
}
