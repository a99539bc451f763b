package futago.ui.build;

import futago.engine.StepId;
import futago.slide.Badge;
import futago.slide.RunEventFormatter;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// One node's pane: name, progress, output and toolbar.
public final class NodePaneView extends VBox {
  private final NodePaneModel model;
  private final Language language;
  private final ProgressBar progress = Widgets.styled(new ProgressBar(0), "pane-progress");

  /// @param files prompts for the file to save the output to
  /// @param showTools whether the toolbar is shown
  /// @param titles returns the localized title of a step
  public NodePaneView(
      NodePaneModel model,
      Language language,
      FileDialogs files,
      ObservableValue<Boolean> showTools,
      Function<StepId, String> titles) {
    this.model = model;
    this.language = language;
    String node = model.node().name();
    var log = new LogView(model, new PaneFormatter(language, titles));
    log.setId("log-" + node);
    log.accessibleTextProperty().bind(language.bind("ui.pane.log", node));
    Label empty = Widgets.label(language.bind("ui.pane.empty", node), "pane-empty");
    empty.setWrapText(true);
    Widgets.showWhen(empty, model.end().isEqualTo(0));
    empty.setMouseTransparent(true);
    progress.setMaxWidth(Double.MAX_VALUE);
    progress.setFocusTraversable(false);
    var tools = new PaneTools(model, log, language, files);
    Widgets.setChildren(
        this,
        head(),
        progress,
        Widgets.growHeight(Widgets.styled(new StackPane(log, empty), "pane-log")),
        tools.search(),
        Widgets.showWhen(tools, showTools));
    Widgets.styled(this, "pane").setMinSize(0, 96);
    addEventHandler(
        KeyEvent.KEY_PRESSED,
        event -> {
          if (new KeyCodeCombination(KeyCode.F, KeyCombination.SHORTCUT_DOWN).match(event)) {
            tools.openSearch();
            event.consume();
          } else if (new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN).match(event)) {
            tools.copy();
            event.consume();
          }
        });
  }

  private HBox head() {
    Label address =
        Widgets.label(
            language.bind(
                model.role() == Badge.Role.ACT ? "ui.pane.active" : "ui.pane.standby",
                model.node().address()),
            "faint");
    address.setMinWidth(0);
    Label activity = Widgets.noShrink(Widgets.label("", "pane-activity"));
    Widgets.showWhen(address, activity.textProperty().isEmpty());
    language.observe(() -> show(activity, model.activity().get()), model.activity());
    return Widgets.styled(
        Widgets.row(
            8,
            Widgets.badge(model.role()),
            Widgets.noShrink(Widgets.label(model.node().name(), "pane-name")),
            address,
            Widgets.spacer(),
            activity),
        "pane-head");
  }

  private void show(Label label, NodePaneModel.Activity activity) {
    // An indeterminate progress bar would distract from the slide.
    progress.setProgress(activity.percent().orElse(0.0) / 100);
    label.setText(
        switch (activity.kind()) {
          case IDLE -> "";
          case CHECKING -> language.format("ui.pane.checking");
          case WORKING ->
              activity
                  .percent()
                  .map(percent ->
                      new RunEventFormatter(language.texts()).progress(percent, activity.left()))
                  .orElseGet(() -> language.format("ui.pane.working"));
          case FAILED -> language.format("ui.pane.failed");
        });
    Widgets.toggleStyle(label, "bad", activity.kind() == NodePaneModel.Activity.Kind.FAILED);
  }
}
