package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.local.FutagoVersion;
import futago.report.Report;
import futago.report.ReportFile;
import futago.report.ReportSource;
import futago.report.SessionSection;
import futago.spec.ClusterSpec;
import futago.text.FileErrors;
import futago.text.Message;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Language;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.stage.FileChooser;
import javafx.stage.Window;

/// Saves a cluster report as Markdown if the file name ends in `.md`. Otherwise saves it as HTML
/// and opens it.
///
/// @param time the nodes' clock
/// @param files prompts for the file
record ReportSaver(
    ClusterSpec spec,
    ClusterNodes nodes,
    NodeTime time,
    FileDialogs files,
    Language language,
    Executor fxExecutor) {
  private static final String MARKDOWN = ".md";

  /// Prompts for the file; empty if the user cancels.
  Optional<Path> choose(Window owner) {
    var question =
        new FileDialogs.ChooserRequest(
            language.format("ui.report.save"),
            spec.name() + ".html",
            Optional.empty(),
            List.of(
                new FileChooser.ExtensionFilter(language.format("ui.report.html"), "*.html"),
                new FileChooser.ExtensionFilter(
                    language.format("ui.report.markdown"), "*" + MARKDOWN)));
    return files.save(question, owner);
  }

  /// Generates and writes the report on a background thread.
  ///
  /// @param file the destination; the user has already agreed to overwrite it
  /// @param events what the GUI has observed
  /// @param done receives the result message on the JavaFX thread
  void save(Path file, List<Map.Entry<Instant, Message>> events, Consumer<Message> done) {
    Thread.ofVirtual().name("report").start(() -> write(file, events, done));
  }

  private void write(Path file, List<Map.Entry<Instant, Message>> events, Consumer<Message> done) {
    try {
      ReportSource source =
          ReportSource.live(spec, nodes, time.state(), time.clock(), FutagoVersion.text());
      Report report =
          Report.of(source, language.texts(), time.clock().getZone())
              .withSession(
                  new SessionSection(time.simulation().isPresent(), events),
                  language.texts(),
                  time.clock().getZone());
      boolean markdown = file.toString().toLowerCase(Locale.ROOT).endsWith(MARKDOWN);
      ReportFile.write(file, markdown ? report.markdown() : report.html(), true);
      if (!markdown) {
        fxExecutor.execute(() -> files.show(file));
      }
      notifyDone(done, Message.of("ui.report.written", file.toString()));
    } catch (IOException e) {
      notifyDone(done, Message.of("ui.report.failed", FileErrors.reason(e)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void notifyDone(Consumer<Message> done, Message message) {
    fxExecutor.execute(() -> done.accept(message));
  }
}
