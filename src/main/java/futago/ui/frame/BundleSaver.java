package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.report.ReportFile;
import futago.report.bundle.Bundle;
import futago.spec.ClusterSpec;
import futago.text.FileErrors;
import futago.text.Message;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;

/// Prompts for a file, and saves the diagnostic bundle of a cluster while a dialog shows the state.
record BundleSaver(
    OpenCluster.Context shared, ClusterSpec spec, ClusterNodes nodes, NodeTime time) {
  void save() {
    Frame frame = shared.frame();
    var question =
        new FileDialogs.ChooserRequest(
            frame.language().format("ui.bundle.save"),
            Bundle.FILE_NAME,
            Optional.empty(),
            List.of());
    shared
        .context()
        .files()
        .save(question, frame.node().getScene().getWindow())
        .ifPresent(this::start);
  }

  private void start(Path file) {
    Language language = shared.frame().language();
    Label state = Widgets.wrappingLabel(language.format("ui.bundle.collecting"));
    shared.frame().dialogs().showContent(language.format("ui.bundle.title"), state);
    Thread.ofVirtual()
        .name("bundle")
        .start(() -> {
          try {
            Message result = write(file);
            shared.fxExecutor().execute(() -> state.setText(language.format(result)));
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private Message write(Path file) throws InterruptedException {
    // Simulated hosts have no logs.
    Optional<ClusterNodes> hosts = Optional.of(nodes).filter(_ -> time.simulation().isEmpty());
    try {
      ReportFile.write(file, Bundle.collect(spec, hosts, time.state(), time.clock()), true);
      return Message.of("report.bundle.written", file.toString());
    } catch (IOException e) {
      return Message.of("ui.report.failed", FileErrors.reason(e));
    }
  }
}
