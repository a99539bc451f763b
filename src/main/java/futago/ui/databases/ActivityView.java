package futago.ui.databases;

import futago.cluster.catalog.Activity;
import futago.cluster.catalog.Session;
import futago.operation.database.StopSession;
import futago.text.Message;
import futago.ui.plan.OperationState;
import futago.ui.theme.EqualColumns;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;

/// "Why is it slow?": the node's load, the sessions, and the statements that took the most time. It
/// polls only while it is on the screen.
final class ActivityView extends VBox {
  private static final int POLL_SECONDS = 3;
  private static final int MOST_SESSIONS = 30;

  private final DatabasesModel model;
  private final Parts parts;
  private int seconds;

  ActivityView(DatabasesModel model, Parts parts) {
    super(8);
    this.model = model;
    this.parts = parts;
    Reading<Activity> activity = model.activity();
    ObservableValue<Boolean> isKnown = activity.value().map(Optional::isPresent);
    ObservableValue<Boolean> hasStatistics =
        activity
            .value()
            .map(now -> now.filter(each -> each.missingStatistics().isEmpty()).isPresent());
    var statements =
        new VBox(
            parts.list(
                activity,
                "#statistics",
                now -> now.missingStatistics().stream().map(parts::note).toList()),
            Widgets.showWhen(
                parts.list(model.slowest(), "#slowest", this::statements), hasStatistics));
    Widgets.setChildren(
        this,
        parts.card("databases.tab.activity", parts.list(activity, "#load", this::summary)),
        Widgets.showWhen(
            parts.card("activity.sessions", parts.list(activity, "#sessions", this::sessions)),
            isKnown),
        Widgets.showWhen(parts.card("activity.slowest", statements), isKnown));
    activity
        .value()
        .subscribe((before, now) -> {
          boolean isFirst = before.filter(each -> each.missingStatistics().isEmpty()).isEmpty();
          if (isFirst && now.filter(each -> each.missingStatistics().isEmpty()).isPresent()) {
            model.readSlowest();
          }
        });
    model
        .operation()
        .state()
        .subscribe(state -> {
          if (getScene() != null && state.orElse(null) instanceof OperationState.Ended) {
            model.readActivity();
          }
        });
    Widgets.everySecond(this, this::tick);
  }

  /// Reads everything. The statistics are read only here, because that writes to the catalog.
  void refresh() {
    model.readActivity();
    if (model
        .activity()
        .value()
        .get()
        .filter(each -> each.missingStatistics().isEmpty())
        .isPresent()) {
      model.readSlowest();
    }
  }

  /// A redrawn list would take the focus from a user who is choosing a button with the keyboard.
  private void tick() {
    boolean isMinimized = getScene().getWindow() instanceof Stage stage && stage.isIconified();
    boolean isChoosing = isFocusWithin() && getScene().getFocusOwner().isFocusVisible();
    if (++seconds % POLL_SECONDS == 0 && !isMinimized && !isChoosing) {
      model.readActivity();
    }
  }

  private List<Node> summary(Activity activity) {
    Language language = parts.language();
    var gauges =
        new EqualColumns(
            12,
            activity.gauges().stream()
                .map(each -> Widgets.wrappingLabel(language.format(each), "gauge"))
                .toArray(Node[]::new));
    return List.of(
        new VBox(
            8, Widgets.wrappingLabel(language.format(activity.verdict()), "#verdict"), gauges));
  }

  private List<Node> sessions(Activity activity) {
    var rows = new ArrayList<Node>();
    activity.sessions().stream()
        .limit(MOST_SESSIONS)
        .forEach(each -> rows.add(row(activity, each)));
    int more = activity.sessions().size() - rows.size();
    if (rows.isEmpty() || more > 0) {
      rows.add(
          parts.note(
              more > 0
                  ? Message.of("activity.sessions.more", more)
                  : Message.of("activity.sessions.none")));
    }
    return rows;
  }

  private Node row(Activity activity, Session session) {
    Button cancel =
        parts.button(
            "activity.cancel-button",
            () -> stop("step.database.cancel.title", session, false),
            "session-cancel");
    Button end =
        parts.button(
            "activity.terminate-button",
            () -> stop("step.database.terminate.title", session, true),
            "session-end");
    cancel.setDisable(!session.isClient() || !session.runsStatement());
    end.setDisable(!session.isClient());
    return parts.statementRow(
        Integer.toString(session.pid()),
        Message.of(
            "activity.session",
            session.pid(),
            activity.describe(session),
            duration(session.millis()),
            session.who()),
        session.statement(),
        cancel,
        end);
  }

  private void stop(String title, Session session, boolean terminate) {
    model.propose(title, new StopSession(session.pid(), terminate, Optional.of(session)));
  }

  private List<? extends Node> statements(List<Activity.Statement> slowest) {
    if (slowest.isEmpty()) {
      return List.of(parts.note(Message.of("activity.slowest.none")));
    }
    return slowest.stream()
        .map(each ->
            parts.statementRow(
                each.text(),
                Message.of(
                    "activity.statement",
                    duration(each.millis()),
                    each.calls(),
                    Message.of("activity.who", each.login(), each.database())),
                each.text()))
        .toList();
  }

  private String duration(long millis) {
    return parts.language().format(Duration.ofMillis(millis));
  }
}
