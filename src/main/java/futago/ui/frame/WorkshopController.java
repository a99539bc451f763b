package futago.ui.frame;

import futago.cluster.client.ApplicationClient;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Tone;
import futago.command.Secret;
import futago.operation.drill.DrillEnvironment;
import futago.practice.workshop.DatabaseGuestBook;
import futago.practice.workshop.GuestBook;
import futago.practice.workshop.GuestBookState;
import futago.practice.workshop.Protection;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.cluster.SideTab;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import futago.ui.workshop.ExerciseView;
import futago.ui.workshop.GuestBookModel;
import futago.ui.workshop.SqlPanel;
import futago.ui.workshop.Workshop;
import futago.ui.workshop.WorkshopState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/// Owns the tabs next to the cluster diagram: the SQL panel and, on a practice cluster, the
/// exercises.
final class WorkshopController {
  private final ClusterController cluster;
  private final Language language;
  private final GuestBookModel guestBook;
  private final Optional<Workshop> workshop;
  private final SideTab sql;
  private final Optional<SideTab> exercises;
  private final Subscription lossLogging;

  /// @param password the password of the application's role, if it is known
  /// @param host adds protections to a practice cluster
  WorkshopController(
      DrillEnvironment environment,
      ClusterController cluster,
      Optional<Practice> practice,
      Optional<Secret> password,
      Workshop.Host host,
      Language language,
      Executor fxExecutor) {
    this.cluster = cluster;
    this.language = language;
    ClusterSpec spec = environment.spec();
    WorkshopState state = practice.map(Practice::state).orElseGet(WorkshopState::new);
    Optional<GuestBook> simulated = practice.flatMap(each -> each.hosts().simulatedGuestBook());
    var client = new ApplicationClient(spec, environment.nodes()::get, password);
    guestBook =
        new GuestBookModel(
            simulated.orElseGet(() -> new DatabaseGuestBook(client)),
            Optional.of(client).filter(_ -> simulated.isEmpty()),
            state.book(),
            environment.clock(),
            fxExecutor);
    workshop =
        practice.map(each ->
            new Workshop(
                spec,
                each.hosts(),
                state,
                guestBook,
                cluster.practiceControls().orElseThrow(),
                host));
    sql =
        new SideTab(
            "sql",
            "workshop.sql",
            new SqlPanel(guestBook, spec.postgresql().access(), language),
            "#book-message",
            new Value<>(""));
    exercises =
        workshop.map(each -> {
          var view = new ExerciseView(each, language);
          return new SideTab(
              "exercises", "workshop.exercises", view, "#predict-0", view.instruction());
        });
    cluster.view().setSideTabs(Stream.concat(Stream.of(sql), exercises.stream()).toList());

    cluster.diagram().follow(state.book());
    cluster.addStatusListener(this::update);
    guestBook.setOnLostConnection(cluster.model()::noteLostConnection);
    lossLogging = state.book().subscribe(this::logLostRows);
  }

  /// Logs a loss as soon as a read finds it, because the next exercise forgets the lost rows.
  private void logLostRows(GuestBookState before, GuestBookState now) {
    if (workshop.isPresent() && now.lost().size() > before.lost().size()) {
      cluster.model().addEvent(Message.of("workshop.book.lost", now.lost().size()), Tone.BAD);
    }
  }

  private void update(ClusterStatus status) {
    if (workshop.isPresent()) {
      workshop.get().update(status);
    } else if (sql.content().getScene() != null) {
      // The user's own database is queried only while the panel is shown.
      guestBook.refresh(status, () -> {});
    }
  }

  /// Selects the same tab as in the cluster that this one replaces.
  void continueFrom(WorkshopController earlier) {
    Optional<String> id = earlier.cluster.view().selectedTab().map(SideTab::id);
    Stream.concat(Stream.of(sql), exercises.stream())
        .filter(tab -> id.equals(Optional.of(tab.id())))
        .forEach(cluster.view()::select);
  }

  void selectExercises() {
    exercises.ifPresent(cluster.view()::select);
  }

  /// Reports a finished change of the protection, with the steps that it took.
  void announce(Protection.Change change, List<Message> steps) {
    cluster.model().addEvent(change.done(), Tone.GOOD);
    var list = new VBox(2, Widgets.label(language.bind("workshop.changed-steps"), "faint"));
    steps.forEach(step ->
        list.getChildren()
            .add(
                Widgets.wrappingLabel(
                    language.bindText(() -> "✓ " + language.format(step)), "remedy")));
    cluster.view().notice(language.bindText(() -> language.format(change.done())), list);
  }

  Optional<Workshop> workshop() {
    return workshop;
  }

  /// Creates the invitation that follows the build of a practice cluster.
  Optional<Node> invitation() {
    return exercises.map(tab -> {
      List<Button> buttons = new ArrayList<>();
      workshop.flatMap(this::witnessButton).ifPresent(buttons::add);
      buttons.add(
          Widgets.button(
              language.bind("workshop.invitation.row"),
              () -> cluster.view().select(sql),
              "#start-guest-book",
              "small"));
      buttons.add(
          Widgets.button(
              language.bind("workshop.invitation.exercises"),
              () -> cluster.view().select(tab),
              "#start-exercises",
              "small"));
      Widgets.styled(buttons.getFirst(), "primary");
      var box = new VBox(6, Widgets.wrappingLabel(language.bind("workshop.invitation")));
      box.getChildren().addAll(buttons);
      return box;
    });
  }

  private Optional<Button> witnessButton(Workshop practice) {
    return practice
        .recommendedProtection()
        .filter(_ -> practice.spec().witness().isEmpty())
        .map(witness -> {
          Button button =
              Widgets.button(
                  language.bind("workshop.invitation.witness"),
                  () -> practice.add(witness),
                  "#start-witness",
                  "small");
          button.disableProperty().bind(practice.canProtect().map(possible -> !possible));
          return button;
        });
  }

  void close() {
    lossLogging.unsubscribe();
    guestBook.close();
  }
}
