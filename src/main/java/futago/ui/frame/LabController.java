package futago.ui.frame;

import futago.practice.workshop.LabHosts;
import futago.practice.workshop.PracticeLab;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.text.FileErrors;
import futago.text.Message;
import futago.ui.ask.LoginDialogs;
import futago.ui.workshop.LabModel;
import futago.ui.workshop.LabView;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;

/// Starts the practice lab and opens its cluster.
final class LabController {
  private final Frame frame;
  private final ConnectTask connectTask;
  private final LoginDialogs dialogs;
  private final LabModel model;
  private Optional<LabView> view = Optional.empty();

  LabController(Frame frame, ConnectTask connectTask, LoginDialogs dialogs) {
    this.frame = frame;
    this.connectTask = connectTask;
    this.dialogs = dialogs;
    model = new LabModel(new PracticeLab(frame.context().environment()), connectTask.fxExecutor());
    model.state().addListener((_, _, _) -> connectTask.fxExecutor().execute(this::openIfRunning));
  }

  /// Shows the lab's cluster, starting the lab first if necessary.
  void start() {
    if (isOpen()) {
      frame.showPage(frame.currentPage());
      return;
    }
    frame.confirmReplacing(() -> {
      show();
      model.start(frame.language().locale().get());
      openIfRunning();
    });
  }

  private boolean isOpen() {
    return frame.opened().get().filter(OpenCluster::isLab).isPresent();
  }

  boolean canDelete() {
    return model.canDelete();
  }

  /// Deletes the lab after a confirmation.
  void delete() {
    frame
        .dialogs()
        .confirm(
            "workshop.lab.delete",
            frame.language().format("workshop.lab.delete.text"),
            "workshop.lab.delete",
            true,
            () -> {
              if (isOpen()) {
                frame.closeCluster();
              }
              close();
              show();
              model.delete(frame.language().locale().get());
            });
  }

  private void show() {
    if (view.isEmpty()) {
      view = Optional.of(new LabView(model, frame.language(), frame::home));
    }
    frame.show(view.get());
  }

  /// Does nothing if the user has left the lab's page. The next [#start] then opens the cluster.
  private void openIfRunning() {
    if (view.map(Node::getScene).isPresent()) {
      model.take().ifPresent(hosts -> connectTask.lab(_ -> open(hosts)));
    }
  }

  private PlannedCluster open(LabHosts hosts)
      throws ClusterConnector.NotOpenedException, InterruptedException {
    WindowContext own = frame.context();
    var connector =
        new ClusterConnector(
            new WindowContext(
                hosts.secrets(),
                own.locale(),
                own.clock(),
                own.home(),
                hosts.connector(),
                own.files()),
            dialogs);
    try {
      return new Practice(hosts, spec -> plan(hosts, connector, spec), () -> {})
          .plan(hosts.currentSpec());
    } catch (InvalidSpecException e) {
      hosts.close();
      throw new ClusterConnector.NotOpenedException(e.locatedProblems());
    }
  }

  private PlannedCluster plan(LabHosts hosts, ClusterConnector connector, ClusterSpec spec)
      throws ClusterConnector.NotOpenedException, InterruptedException {
    PlannedCluster planned;
    try {
      hosts.save(spec);
      planned = connector.open(spec, Optional.empty());
    } catch (IOException e) {
      throw new ClusterConnector.NotOpenedException(
          List.of(Message.of("workshop.lab.failed", FileErrors.reason(e))));
    } catch (ClusterConnector.NotOpenedException e) {
      // Drop the offer to monitor one node, which would not use the lab's connections.
      throw new ClusterConnector.NotOpenedException(e.messages());
    }
    var time = new NodeTime(frame.context().clock(), 1, hosts.stateDirectory(), Optional.empty());
    return new PlannedCluster(
        planned.plan(),
        planned.nodes(),
        planned.secrets(),
        planned.file(),
        planned.close(),
        Optional.of(time));
  }

  /// Shuts down a lab that is starting, or whose cluster was never opened.
  void close() {
    model.shutDown();
  }
}
