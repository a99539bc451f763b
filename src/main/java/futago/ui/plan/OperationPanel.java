package futago.ui.plan;

import futago.cluster.model.Finding;
import futago.manual.ManualSection;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.text.Message;
import futago.ui.theme.HelpRequest;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Scrolling;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows any operation: its announcement and steps, the confirmation, the progress and the result.
public class OperationPanel extends VBox {
  private static final double PANE_HEIGHT = 150;

  private final String name;
  private final Detail detail;
  private final OperationModel model;
  private final OperationWorker worker;
  private final Language language;
  private final HBox buttons = Widgets.row(8);
  private final Label elapsed = Widgets.noShrink(Widgets.label("", "faint"));
  private final Label output = Widgets.wrappingLabel("", "action-lines");
  private final ProgressBar bar;
  private final Label step;
  private final Label notices = Widgets.wrappingLabel("", "finding-what");
  private final Button stop;
  private Optional<OperationState> shown = Optional.empty();

  /// How much of a plan the panel shows.
  public enum Detail {
    /// The commands and their output, for an operation that takes seconds.
    COMMANDS,
    /// The steps and their progress. The commands and their output appear on request.
    STEPS,
    /// Like [#STEPS], but the confirmation of a single stage shows its commands, which are short.
    STATEMENTS
  }

  /// Creates a panel that is hidden until {@link #show} is called.
  ///
  /// @param name the prefix of the controls' IDs
  protected OperationPanel(String name, Detail detail, OperationModel model, Language language) {
    super(10);
    this.name = name;
    this.detail = detail;
    this.model = model;
    this.worker = model.worker();
    this.language = language;
    this.bar = Widgets.styled(new ProgressBar(), id("progress"), "operation-progress");
    this.step = Widgets.wrappingLabel("", id("step"));
    this.stop =
        Widgets.button(
            language.bindKey(this::stopKey, worker.stopping()),
            detail == Detail.COMMANDS ? model::abort : model::stop,
            id("stop"));
    bar.accessibleTextProperty().bind(step.textProperty());
    buttons.setAlignment(Pos.CENTER_RIGHT);
  }

  /// Creates a panel that follows a model, for use inside a card.
  public static OperationPanel of(String name, OperationModel model, Language language) {
    return of(name, Detail.STEPS, model, language);
  }

  public static OperationPanel of(
      String name, Detail detail, OperationModel model, Language language) {
    var panel = new OperationPanel(name, detail, model, language);
    panel.follow(() -> panel.show(model.state().get()), model.state());
    Widgets.everySecond(panel, panel::tick);
    return panel;
  }

  /// Keeps the panel up to date.
  ///
  /// @param redraw shows the current state
  protected final void follow(Runnable redraw, ObservableValue<?>... sources) {
    setId(name + "-panel");
    language.observe(redraw, sources);
    language.observe(this::updateProgress, worker.output(), worker.notices(), worker.current());
  }

  /// Updates the elapsed time.
  public final void tick() {
    if (shown.orElse(null) instanceof OperationState.Running running) {
      elapsed.setText(language.since(running.since(), worker.cluster().clock().instant()));
    }
  }

  /// Shows a state, or hides the panel.
  protected final void show(Optional<OperationState> state) {
    shown = state;
    reset(state.isPresent());
    state.ifPresent(this::draw);
    finish();
    if (detail != Detail.COMMANDS
        && getScene() != null
        && state.orElse(null) instanceof OperationState.Confirming) {
      Scrolling.to(this);
    }
  }

  /// Shows a confirmation that has its own form instead of a state.
  protected final void showForm(Message title, Region form, Button yes, Runnable cancel) {
    shown = Optional.empty();
    reset(true);
    head(Icon.WARNING, language.format(title), cancelButton(cancel), yes);
    getChildren().add(Widgets.growHeight(form));
    finish();
  }

  private void reset(boolean visible) {
    Widgets.setShown(this, visible);
    getChildren().clear();
    buttons.getChildren().clear();
    getStyleClass().setAll("card", "action-panel");
  }

  /// Keeps the buttons at the bottom, whatever is above them.
  private void finish() {
    if (detail == Detail.COMMANDS
        && getChildren().stream().allMatch(part -> getVgrow(part) == null)) {
      getChildren().add(Widgets.spacer());
    }
    buttons.toFront();
    updateProgress();
  }

  private void draw(OperationState state) {
    String title = language.format(state.title());
    switch (state) {
      case OperationState.Preparing _ -> {
        head(Icon.SEARCH, title, button("ui.cancel", model::stop, id("stop")));
        getChildren()
            .add(Widgets.row(10, Widgets.spinner(18), text(Message.of("operation.preparing"))));
      }
      case OperationState.Informing informing -> {
        headWithClose(Icon.REPORT, title);
        results(informing.lines());
        if (!informing.details().isEmpty()) {
          getChildren()
              .add(
                  pane(
                      Widgets.wrappingLabel(lines(informing.details()), id("details"), "mono"),
                      "operation.details",
                      "block"));
        }
      }
      case OperationState.Impossible impossible -> {
        headWithClose(Icon.WARNING, title);
        results(impossible.lines());
      }
      case OperationState.Confirming confirming ->
          confirming(title, confirming.proposal(), confirming.typed());
      case OperationState.Running _ -> running(state.title());
      case OperationState.Stopped stopped -> {
        headWithClose(Icon.WARNING, title);
        results(
            Stream.concat(Stream.of(Message.of("operation.stopped")), stopped.advice().stream())
                .toList());
      }
      case OperationState.Ended ended -> ended(ended);
    }
  }

  private void confirming(
      String title, Proposal.Ready proposal, Optional<TypedConfirmation> confirmation) {
    boolean typed = confirmation.isPresent();
    Button yes =
        button("ui.cluster.action.go", model::confirm, id("yes"), typed ? "danger" : "primary");
    Button cancel = cancelButton(model::dismiss);
    head(typed ? Icon.WARNING : Icon.NEXT, title, cancel, yes);
    Stream.concat(proposal.warnings().stream(), proposal.announcement().stream())
        .forEach(line -> getChildren().add(text(line)));
    Supplier<Region> commands =
        () ->
            pane(
                PlanViews.commands(proposal.plan(), language),
                "ui.cluster.action.details",
                "block");
    if (detail == Detail.STEPS
        || (detail == Detail.STATEMENTS && proposal.plan().stages().size() > 1)) {
      getChildren()
          .add(pane(PlanViews.steps(proposal.plan(), language), "operation.steps", "block"));
      addOnRequest("ui.cluster.action.details", commands);
    } else {
      getChildren().add(commands.get());
    }
    Button focused = runsOnEnter() ? yes : cancel;
    confirmation.ifPresentOrElse(question -> requireTyping(question, yes), focused::requestFocus);
  }

  /// Whether a confirmation focuses "Run". A second Enter must not disconnect real clients.
  protected boolean runsOnEnter() {
    return false;
  }

  private void requireTyping(TypedConfirmation confirmation, Button yes) {
    TextField field = Widgets.styled(new TextField(), id("typed"));
    field.setAccessibleText(language.format(confirmation.question()));
    field.setOnAction(_ -> yes.fire());
    yes.disableProperty().bind(field.textProperty().map(typed -> !confirmation.accepts(typed)));
    getChildren().addAll(text(confirmation.question()), field);
    field.requestFocus();
  }

  private void running(Message title) {
    head(Icon.PLAY, language.format("ui.cluster.action.running", title), elapsed, stop);
    if (detail != Detail.COMMANDS) {
      getChildren().addAll(step, bar, notices);
    }
    addDetail("ui.cluster.action.output", this::log);
    tick();
  }

  private void ended(OperationState.Ended ended) {
    String took = language.formatUnbroken(ended.result().took());
    switch (ended.result()) {
      case OperationResult.Done done -> {
        getStyleClass().addAll("notice", "good");
        headWithClose(Icon.CHECK, language.format("ui.cluster.action.done", done.message(), took));
        if (detail != Detail.COMMANDS) {
          results(done.report());
        } else if (!done.report().isEmpty()) {
          getChildren()
              .add(
                  pane(
                      Widgets.wrappingLabel(lines(done.report()), id("report")),
                      "operation.details",
                      "block"));
        }
      }
      case OperationResult.Refused refused -> {
        notDone(ended.title(), took, refused.why(), List.of());
        if (refused.stale() || !refused.conflicts().isEmpty()) {
          String key = refused.stale() ? "ui.cluster.action.take-over" : "operation.overwrite";
          buttons.getChildren().addFirst(button(key, model::override, id("take-over")));
        }
      }
      case OperationResult.Failed failed ->
          notDone(ended.title(), took, failed.why(), ended.advice());
    }
    if (worker.output().get().isEmpty()) {
      return;
    }
    if (ended.result() instanceof OperationResult.Done) {
      addOnRequest("ui.cluster.action.output", this::log);
    } else {
      addDetail("ui.cluster.action.output", this::log);
    }
  }

  private void notDone(Message title, String took, Finding why, List<Message> advice) {
    getStyleClass().addAll("notice", "failure");
    headWithClose(Icon.FAILED, language.format("ui.cluster.action.failed", title, took));
    results(List.of(why.what()));
    getChildren()
        .add(
            Widgets.wrappingLabel(
                language.format("ui.failure.cure", why.remedy()), id("remedy"), "remedy"));
    advice.forEach(
        line -> getChildren().add(Widgets.wrappingLabel(language.format(line), "remedy")));
    getChildren().add(HelpRequest.link(ManualSection.about(why.what()), language));
  }

  /// Adds the final messages, after the notices of the run if the panel shows them.
  private void results(List<Message> last) {
    var all =
        new ArrayList<Message>(detail != Detail.COMMANDS ? worker.notices().get() : List.of());
    all.addAll(last);
    if (!all.isEmpty()) {
      getChildren().add(Widgets.wrappingLabel(lines(all), id("results")));
    }
  }

  /// Adds commands or their output. If the panel shows steps, they are created on request.
  private void addDetail(String key, Supplier<Region> content) {
    if (detail == Detail.COMMANDS) {
      getChildren().add(content.get());
    } else {
      addOnRequest(key, content);
    }
  }

  private void addOnRequest(String key, Supplier<Region> content) {
    var holder = new VBox();
    ToggleButton toggle = Widgets.sectionToggle(language.bind(key), id("more"));
    toggle
        .selectedProperty()
        .addListener(
            (_, _, open) -> holder.getChildren().setAll(open ? List.of(content.get()) : List.of()));
    getChildren().addAll(new HBox(toggle), Widgets.showWhen(holder, toggle.selectedProperty()));
  }

  private void updateProgress() {
    List<String> printed = worker.output().get();
    output.setText(
        printed.isEmpty()
            ? language.format("ui.cluster.action.no-output")
            : String.join("\n", printed));
    Widgets.toggleStyle(output, "placeholder", printed.isEmpty());
    notices.setText(lines(worker.notices().get()));
    Widgets.setShown(notices, !notices.getText().isEmpty());
    Optional<OperationWorker.CurrentStep> current = worker.current().get();
    bar.setProgress(current.map(OperationWorker.CurrentStep::fraction).orElse(-1.0));
    if (shown.orElse(null) instanceof OperationState.Running running) {
      step.setText(
          lines(
              current.stream()
                  .flatMap(now ->
                      Stream.concat(
                          Stream.of(PlanViews.position(running.plan(), now.step())),
                          now.delay().stream()))
                  .toList()));
    }
  }

  private String stopKey() {
    if (detail == Detail.COMMANDS) {
      return "ui.cluster.action.stop";
    }
    return worker.stopping().get() ? "operation.stop-now" : "operation.stop";
  }

  private Region log() {
    ScrollPane pane = pane(output, "ui.cluster.action.output", "action-log");
    output.heightProperty().addListener((_, _, _) -> pane.setVvalue(1));
    return pane;
  }

  /// @param key the message key of the accessible name
  private ScrollPane pane(Region content, String key, String style) {
    ScrollPane pane = Widgets.styled(Widgets.readingPane(content, language.bind(key)), style);
    pane.setMinHeight(detail == Detail.COMMANDS ? 56 : PANE_HEIGHT);
    pane.setPrefHeight(PANE_HEIGHT);
    return Widgets.growHeight(pane);
  }

  private void headWithClose(Icon icon, String title) {
    Button close = button("ui.close", model::dismiss, id("close"));
    head(icon, title, close);
    close.requestFocus();
  }

  private void head(Icon icon, String title, Node... beside) {
    Label label = Widgets.growWidth(Widgets.wrappingLabel(title, "notice-title"));
    label.setMaxWidth(Double.MAX_VALUE);
    Widgets.setChildren(buttons, beside);
    getChildren().addAll(Widgets.row(8, icon.of(18), label), buttons);
  }

  private Button cancelButton(Runnable action) {
    return button("ui.cancel", action, id("no"));
  }

  private Button button(String key, Runnable action, String... names) {
    return Widgets.button(language.bind(key), action, names);
  }

  private Label text(Message message) {
    return Widgets.wrappingLabel(language.format(message));
  }

  private String lines(List<Message> messages) {
    return messages.stream().map(language::format).collect(Collectors.joining("\n"));
  }

  private String id(String part) {
    return "#" + name + "-" + part;
  }
}
