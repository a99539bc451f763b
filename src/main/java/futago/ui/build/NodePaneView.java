package futago.ui.build;

import futago.engine.StepId;
import futago.slide.Badge;
import futago.slide.RunEventFormatter;
import futago.ui.theme.Language;
import futago.ui.theme.Terminal;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// One host's pane: its role, its progress, and the selected step's output or the full log.
final class NodePaneView extends VBox {
  private static final double WIDTH_FOR_ADDRESS = 350;

  private final NodePaneModel model;
  private final WorkModel work;
  private final Language language;
  private final PaneFormatter formatter;
  private final Optional<NodeShell> shell;
  private final Terminal output = new Terminal(0.8);
  private final ProgressBar progress = Widgets.styled(new ProgressBar(0), "pane-progress");
  private final BooleanProperty showsLog = new SimpleBooleanProperty();

  NodePaneView(NodePaneModel model, WorkModel work, Language language, WorkView.Context context) {
    this.model = model;
    this.work = work;
    this.language = language;
    formatter = new PaneFormatter(language, work.slides()::titleOf);
    boolean isNode = work.slides().plan().spec().nodes().contains(model.node());
    shell = context.shells().filter(_ -> isNode).map(shells -> new NodeShell(model, shells));
    String node = model.node().name();
    ObservableValue<Boolean> notPresenting = context.presenting().map(shown -> !shown);
    LogView log = Widgets.styled(new LogView(model, formatter), "#log-" + node);
    log.accessibleTextProperty().bind(language.bind("ui.pane.log", node));
    progress.setMaxWidth(Double.MAX_VALUE);
    progress.setFocusTraversable(false);
    var tools = new PaneTools(model, log, language, context.files());
    var layers =
        new StackPane(
            Widgets.showWhen(Widgets.styled(output, "#output-" + node), showsLog.not()),
            Widgets.showWhen(log, showsLog));
    Widgets.setChildren(
        this,
        head(notPresenting),
        progress,
        Widgets.growHeight(Widgets.styled(layers, "pane-log")),
        Widgets.showWhen(
            new VBox(tools.search(), Widgets.showWhen(tools, notPresenting)), showsLog));
    shell.ifPresent(each -> addPrompt(each, notPresenting));
    Widgets.styled(this, "#pane-" + node, "pane").setMinSize(0, 96);
    language.observe(this::showOutput, model.end(), work.slides().current(), work.run().changes());
    addEventHandler(KeyEvent.KEY_PRESSED, event -> key(event, tools));
  }

  private void addPrompt(NodeShell each, ObservableValue<Boolean> notPresenting) {
    var prompt = new PromptView(each, model.node().name(), work.slides().plan(), language);
    getChildren().add(Widgets.showWhen(prompt, notPresenting));
    each.shown().addListener((_, _, _) -> showOutput());
    work.slides().index().addListener((_, _, _) -> each.clear());
    work.run().phase().addListener((_, _, _) -> each.clear());
  }

  private void key(KeyEvent event, PaneTools tools) {
    if (new KeyCodeCombination(KeyCode.F, KeyCombination.SHORTCUT_DOWN).match(event)) {
      showsLog.set(true);
      tools.openSearch();
      event.consume();
    } else if (new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN).match(event)) {
      tools.copy();
      event.consume();
    }
  }

  private void showOutput() {
    StepId step = work.slides().current().get().id();
    List<PaneLine> lines =
        shell
            .map(each -> each.shown().get())
            .filter(typed -> !typed.isEmpty())
            .orElseGet(() -> work.run().outputs().at(step, model.node().name()).excerpt());
    output.show(
        (lines.isEmpty() ? List.of(placeholder(step)) : lines)
            .stream()
                .map(line -> new Terminal.Line(formatter.of(line), List.of(line.style())))
                .toList());
  }

  private PaneLine placeholder(StepId step) {
    String key =
        work.nodesOf(step).contains(model.node().name()) ? "ui.pane.empty" : "ui.pane.elsewhere";
    return PaneLine.of("pane-empty", language.format(key, model.node().name()));
  }

  private HBox head(ObservableValue<Boolean> notPresenting) {
    var badge = new StackPane();
    Label address = Widgets.label("", "faint");
    address.setMinWidth(0);
    language.observe(
        () -> {
          Badge.Role role =
              Badge.of(work.slides().plan(), model.node())
                  .withActive(work.slides().activeNode().get())
                  .role();
          Widgets.setChildren(badge, Widgets.badge(role));
          address.setText(
              switch (role) {
                case ACT -> language.format("ui.pane.active", model.node().address());
                case SBY -> language.format("ui.pane.standby", model.node().address());
                case WITNESS, OTHER -> model.node().address();
              });
        },
        work.slides().activeNode());
    Label activity = Widgets.label("", "pane-activity");
    activity.setMinWidth(0);
    Widgets.showWhen(
        address,
        activity.textProperty().isEmpty().and(widthProperty().greaterThan(WIDTH_FOR_ADDRESS)));
    language.observe(() -> show(activity, model.activity().get()), model.activity());
    Button toggle =
        Widgets.button(
            language.bindKey(
                () -> showsLog.get() ? "ui.pane.this-step" : "ui.pane.full-log", showsLog),
            () -> showsLog.set(!showsLog.get()),
            "#full-log-" + model.node().name(),
            "link");
    return Widgets.styled(
        Widgets.row(
            8,
            Widgets.noShrink(badge),
            Widgets.noShrink(Widgets.label(model.node().name(), "pane-name")),
            address,
            activity,
            Widgets.spacer(),
            Widgets.showWhen(Widgets.noShrink(toggle), notPresenting)),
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
