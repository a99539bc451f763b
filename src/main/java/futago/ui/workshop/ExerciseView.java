package futago.ui.workshop;

import futago.practice.workshop.Attempt;
import futago.practice.workshop.Exercise;
import futago.practice.workshop.ExerciseTask;
import futago.practice.workshop.NetworkCut;
import futago.practice.workshop.Protection;
import futago.practice.workshop.WrongMoves;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.ui.cluster.PracticeControls;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.beans.value.WeakChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The Exercises tab next to the cluster diagram: the current exercise, with the guest book below.
public final class ExerciseView extends VBox {
  private static final List<Exercise> ALL = List.of(Exercise.values());

  private final Workshop workshop;
  private final Language language;
  private final VBox card = Widgets.styled(new VBox(6), "#exercise");

  private final Value<String> instruction = new Value<>("");
  private final ObservableValue<Optional<Message>> wayBack;

  /// A strong reference to the listener, which the workshop's state holds only weakly.
  private final ChangeListener<Object> onChange = (_, _, _) -> draw();

  public ExerciseView(Workshop workshop, Language language) {
    this.workshop = workshop;
    this.language = language;
    var all =
        new VBox(
            10,
            card,
            Widgets.styled(new Region(), "rule"),
            new GuestBookView(workshop.guestBook(), language));
    Widgets.setChildren(
        Widgets.styled(this, "card", "cluster-side"),
        Widgets.growHeight(Widgets.readingPane(all, language.bind("workshop.exercises"))));
    setMinSize(0, 0);
    workshop.state().exercise.addListener(new WeakChangeListener<>(onChange));
    workshop.state().attempt.addListener(new WeakChangeListener<>(onChange));
    workshop.state().showsRecap.addListener(new WeakChangeListener<>(onChange));
    workshop.state().goal.addListener(new WeakChangeListener<>(onChange));
    wayBack = workshop.situation().map(now -> now.flatMap(WrongMoves::wayBack));
    language.observe(
        this::draw,
        workshop.built(),
        wayBack,
        workshop.recovery().activity(),
        workshop.recovery().failure());
  }

  /// What the user has to do now; empty outside a task.
  public ObservableValue<String> instruction() {
    return instruction;
  }

  private void draw() {
    Exercise exercise = workshop.state().exercise.get();
    if (card.isFocusWithin()) {
      // Otherwise the focus would jump to the top bar when its button is removed.
      card.requestFocus();
    }
    if (workshop.state().showsRecap.get()) {
      instruction.set("");
      Widgets.setChildren(card, new RecapView(workshop, language));
      return;
    }
    Widgets.setChildren(
        card, header(exercise), text(exercise.title(), "#exercise-title", "section-title"));
    Optional<Attempt> attempt = workshop.state().attempt.get();
    Optional<Message> obstacle = workshop.obstacle();
    instruction.set("");
    if (obstacle.isPresent()) {
      add(text(obstacle.get(), "#exercise-obstacle"));
      if (exercise == Exercise.PROTECTION) {
        add(
            Widgets.button(
                language.bind("workshop.todays-stack"),
                () -> workshop.host().openOnTodaysStack(exercise, workshop.finished()),
                "#exercise-todays-stack",
                "small"),
            recapButton());
      } else {
        offer(Recovery.Goal.UNPROTECTED, "workshop.remove", "#exercise-unprotect");
      }
    } else if (attempt.isEmpty()) {
      prediction(exercise);
    } else {
      attempt
          .get()
          .task()
          .ifPresentOrElse(task -> task(attempt.get(), task), () -> result(attempt.get()));
    }
  }

  private Node header(Exercise exercise) {
    return Widgets.row(
        2,
        Widgets.label(
            language.format("workshop.exercise-number", ALL.indexOf(exercise) + 1, ALL.size()),
            "faint"),
        Widgets.spacer(),
        Widgets.iconOnly(
            Icon.RETRY,
            language.bind("workshop.restart"),
            () -> workshop.select(exercise),
            "#exercise-restart"),
        turn(exercise, -1, Icon.PREVIOUS, "workshop.previous", "#exercise-previous"),
        turn(exercise, 1, Icon.NEXT, "workshop.next", "#exercise-skip"));
  }

  private Button turn(Exercise from, int step, Icon icon, String name, String id) {
    int to = ALL.indexOf(from) + step;
    Button button =
        Widgets.iconOnly(icon, language.bind(name), () -> workshop.select(ALL.get(to)), id);
    button.setDisable(to < 0 || to >= ALL.size());
    return button;
  }

  private void prediction(Exercise exercise) {
    add(text(exercise.goal(), "remedy"), text(exercise.question(), "finding-what"));
    for (int index = 0; index < Exercise.CHOICES; index++) {
      int choice = index;
      Button button =
          Widgets.button(
              new SimpleStringProperty(language.format(exercise.choice(choice))),
              () -> workshop.predict(choice),
              "#predict-" + choice,
              "small",
              "prediction");
      button.setWrapText(true);
      button.setMinSize(0, USE_PREF_SIZE);
      button.setMaxWidth(Double.MAX_VALUE);
      add(button);
    }
  }

  private void task(Attempt attempt, ExerciseTask task) {
    ClusterSpec spec = workshop.spec();
    NodeSpec active =
        attempt.firstServer().filter(spec.secondNode().name()::equals).isPresent()
            ? spec.secondNode()
            : spec.firstNode();
    attempt
        .mistake()
        .ifPresent(mistake ->
            add(text(Message.of("workshop.mistake", mistake), "#exercise-mistake", "check-warn")));
    boolean needsHealthFirst = task == ExerciseTask.HEALTHY || task == ExerciseTask.PROTECT;
    Message next =
        wayBack
            .getValue()
            .filter(_ -> needsHealthFirst)
            .orElse(task.text(active.name(), spec.peerOf(active).name()));
    instruction.set(language.format(next));
    add(
        Widgets.label(language.format(position(attempt.exercise(), task)), "faint"),
        text(next, "#exercise-task", "finding-what"));
    PracticeControls controls = workshop.controls();
    switch (task) {
      case KILL ->
          add(
              Widgets.button(
                  language.bind("ui.power.kill"), controls::kill, "#exercise-do", "small"));
      case SPLIT, CUT_PROTECTED ->
          add(
              Widgets.button(
                  language.bind("workshop.cut-all"),
                  () -> controls.cut(NetworkCut.ALL),
                  "#exercise-do",
                  "small"));
      case PROTECT ->
          add(
              new ProtectionButtons(
                  workshop,
                  workshop.missingProtections().stream()
                      .filter(Protection::preventsSplitBrain)
                      .toList(),
                  language));
      default -> {}
    }
    if (task.awaitsRecovery() && (task != ExerciseTask.PROTECT || wayBack.getValue().isPresent())) {
      offer(Recovery.Goal.HEALTHY, "workshop.restore", "#exercise-restore");
    }
  }

  private static Message position(Exercise exercise, ExerciseTask task) {
    List<ExerciseTask> steps =
        exercise.tasks().stream().filter(each -> !each.isPreparation()).toList();
    return task.isPreparation()
        ? Message.of("workshop.preparation")
        : Message.of("workshop.task-number", steps.indexOf(task) + 1, steps.size());
  }

  /// Adds a button that restores the cluster, or the progress of that.
  private void offer(Recovery.Goal goal, String label, String id) {
    Recovery recovery = workshop.recovery();
    recovery.failure().get().ifPresent(why -> add(text(why, "field-problem")));
    add(
        recovery.isPending()
            ? text(recovery.activity().get(), "#exercise-restoring", "faint")
            : Widgets.button(language.bind(label), () -> recovery.request(goal), id, "small"));
  }

  private void result(Attempt attempt) {
    add(
        text(
            attempt.verdict(),
            "#exercise-result",
            "finding-what",
            attempt.wasPredicted() ? "good" : "check-warn"),
        text(attempt.explanation(), "#exercise-explanation"));
    int next = ALL.indexOf(attempt.exercise()) + 1;
    add(
        next < ALL.size()
            ? Widgets.button(
                language.bind("workshop.next"),
                () -> workshop.select(ALL.get(next)),
                "#exercise-next",
                "small")
            : recapButton());
  }

  private Button recapButton() {
    return Widgets.button(
        language.bind("workshop.recap.show"),
        () -> workshop.state().showsRecap.set(true),
        "#exercise-finished",
        "small");
  }

  private Label text(Message message, String... names) {
    return Widgets.wrappingLabel(language.format(message), names);
  }

  private void add(Node... parts) {
    card.getChildren().addAll(parts);
  }
}
