package futago.ui.cluster;

import futago.cluster.action.ActionPlan;
import futago.cluster.model.Finding;
import futago.operation.OperationResult;
import futago.spec.ClusterSpec;
import futago.ui.step.CodeBlock;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows the selected action: its plan, then its progress, then its result. The panel is next to
/// the cluster diagram so that the diagram stays visible.
final class ActionPanel extends VBox {
  private static final double LINES = 150;

  private final HBox buttons = Widgets.row(8);
  private final ActionModel model;
  private final Language language;
  private final InstantSource clock;
  private final ClusterSpec spec;
  private final Label elapsed = Widgets.noShrink(Widgets.label("", "faint"));
  private final Label output = Widgets.wrappingLabel("", "action-lines");

  ActionPanel(ActionModel model, ClusterSpec spec, Language language, InstantSource clock) {
    super(10);
    this.model = model;
    this.spec = spec;
    this.language = language;
    this.clock = clock;
    setId("action-panel");
    buttons.setAlignment(Pos.CENTER_RIGHT);
    model
        .output()
        .addListener(
            (_, _, lines) -> {
              output.setText(String.join("\n", lines));
              Widgets.toggleStyle(output, "placeholder", false);
            });
    language.observe(this::update, model.state());
  }

  /// Whether an action is selected.
  boolean isOpen() {
    return model.state().get().isPresent();
  }

  /// Whether the panel needs the entire side column.
  boolean needsFullHeight() {
    return switch (model.state().get().orElse(null)) {
      case ActionState.AwaitingNodeName _ -> true;
      case ActionState.Ended(_, OperationResult.Done done) -> !done.report().isEmpty();
      case null, default -> false;
    };
  }

  /// Closes the panel, unless an action is running.
  void dismiss() {
    model.dismiss();
  }

  /// Updates the elapsed time.
  void tick() {
    if (model.state().get().orElse(null) instanceof ActionState.Running running) {
      elapsed.setText(language.since(running.since(), clock.instant()));
    }
  }

  private void update() {
    Optional<ActionState> state = model.state().get();
    Widgets.setShown(this, state.isPresent());
    getChildren().clear();
    getStyleClass().setAll("card", "action-panel");
    state.ifPresent(this::show);
    // Keep the buttons at the bottom, whatever is above them.
    if (getChildren().stream().allMatch(part -> getVgrow(part) == null)) {
      getChildren().add(Widgets.spacer());
    }
    buttons.toFront();
  }

  private void show(ActionState state) {
    switch (state) {
      case ActionState.Impossible impossible -> {
        Button close = close();
        head(Icon.WARNING, language.format(impossible.offer().label()), close);
        impossible.offer().obstacle().forEach(line -> addText(language.format(line)));
        close.requestFocus();
      }
      case ActionState.Confirming asking -> {
        Button yes = button("ui.cluster.action.go", model::confirm, "#action-yes", "primary");
        Button no = button("ui.cancel", model::dismiss, "#action-no");
        head(Icon.NEXT, language.format(asking.offer().label()), no, yes);
        addText(language.format(asking.plan().expectation()));
        pane(commands(asking.plan()), "ui.cluster.action.details", "block", true);
        yes.requestFocus();
      }
      case ActionState.AwaitingNodeName naming -> {
        var name = new NodeNamePrompt(model, naming.offer(), language, this::commands);
        Button no = button("ui.cancel", model::dismiss, "#action-no");
        head(Icon.WARNING, language.format(naming.offer().label()), no, name.yes());
        getChildren().add(Widgets.growHeight(name));
        name.focus();
      }
      case ActionState.Running running -> {
        String title = language.format("ui.cluster.action.running", running.offer().label());
        Button stop = button("ui.cluster.action.stop", model::stop, "#action-stop");
        head(Icon.PLAY, title, elapsed, stop);
        if (model.output().get().isEmpty()) {
          output.setText(language.format("ui.cluster.action.no-output"));
          Widgets.toggleStyle(output, "placeholder", true);
        }
        pane(output, "ui.cluster.action.output", "action-log", false);
        tick();
      }
      case ActionState.Ended ended -> ended(ended);
    }
  }

  private Region commands(ActionPlan.Ready plan) {
    var all = new VBox(8);
    all.setMinWidth(0);
    String above = "";
    for (ActionPlan.Work work : plan.work()) {
      // Consecutive commands for the same node share a heading.
      if (!work.node().equals(above)) {
        above = work.node();
        all.getChildren()
            .add(
                Widgets.wrappingLabel(
                    language.format("ui.cluster.action.commands", above), "cure"));
      }
      all.getChildren().add(CodeBlock.of(work.commands(), spec, language.texts()));
    }
    return all;
  }

  private void notDone(ActionState.Ended ended, Finding why, String took, Node... buttons) {
    getStyleClass().addAll("notice", "failure");
    head(
        Icon.FAILED,
        language.format("ui.cluster.action.failed", ended.offer().label(), took),
        buttons);
    addText(language.format(why.what()));
    getChildren()
        .add(Widgets.wrappingLabel(language.format("ui.failure.cure", why.cure()), "cure"));
  }

  private void ended(ActionState.Ended ended) {
    String took = language.format(ended.result().took());
    Button close = close();
    switch (ended.result()) {
      case OperationResult.Done done -> {
        getStyleClass().addAll("notice", "good");
        head(Icon.CHECK, language.format("ui.cluster.action.done", done.message(), took), close);
        if (!done.report().isEmpty()) {
          String report =
              done.report().stream().map(language::format).collect(Collectors.joining("\n"));
          pane(
              Widgets.wrappingLabel(report, "#action-report"),
              "ui.cluster.action.output",
              "action-log",
              true);
        }
      }
      case OperationResult.Refused refused when refused.stale() -> {
        Button take = button("ui.cluster.action.take-over", model::breakLock, "#action-take-over");
        notDone(ended, refused.why(), took, take, close);
      }
      case OperationResult.Refused refused -> notDone(ended, refused.why(), took, close);
      case OperationResult.Failed failed -> notDone(ended, failed.why(), took, close);
    }
    if (!model.output().get().isEmpty()) {
      pane(output, "ui.cluster.action.output", "action-log", false);
    }
    close.requestFocus();
  }

  private Button close() {
    return button("ui.close", model::dismiss, "#action-close");
  }

  private Button button(String key, Runnable action, String... names) {
    return Widgets.button(language.bind(key), action, names);
  }

  private void head(Icon icon, String title, Node... beside) {
    Label titleLabel = Widgets.growWidth(Widgets.wrappingLabel(title, "notice-title"));
    titleLabel.setMaxWidth(Double.MAX_VALUE);
    getChildren().add(Widgets.row(8, icon.of(18), titleLabel));
    Widgets.setChildren(buttons, beside);
    getChildren().add(buttons);
  }

  private void addText(String text) {
    getChildren().add(Widgets.wrappingLabel(text));
  }

  /// @param name the message key of the accessible name
  /// @param complete whether the text is complete; growing output scrolls to its end instead
  private void pane(Region lines, String name, String style, boolean complete) {
    ScrollPane pane = Widgets.styled(Widgets.readingPane(lines, language.bind(name)), style);
    pane.setMinHeight(56);
    pane.setPrefHeight(LINES);
    if (!complete) {
      lines.heightProperty().addListener((_, _, _) -> pane.setVvalue(1));
    }
    getChildren().add(Widgets.growHeight(pane));
  }

  /// Stops the running action, or closes the panel.
  ///
  /// @return whether the panel was open
  boolean cancel() {
    boolean wasOpen = isOpen();
    model.stop();
    model.dismiss();
    return wasOpen;
  }
}
