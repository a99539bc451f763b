package futago.ui.operations;

import futago.cluster.health.AlertMessages;
import futago.spec.Advice;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The Operations page, with a card each for client connections, backups, alerts, split-brain
/// protection and settings.
public final class OperationsView extends StackPane {

  private final Language language;
  private final VBox all;
  private final int afterAlerts;

  /// The cards by the message key of their title.
  private final Map<String, VBox> cards = new HashMap<>();

  /// The cluster that the page shows, and its actions.
  ///
  /// @param file the cluster's spec file
  /// @param report generates the cluster's report and opens it
  /// @param form opens the cluster's form, at the field that the messages refer to, if any
  public record Context(
      ClusterSpec spec,
      Optional<Path> file,
      boolean simulated,
      Runnable report,
      Consumer<List<Message>> form) {
    Advice advice() {
      return Advice.of(spec);
    }
  }

  /// @param backups the content of the backup card; empty if no backups are configured
  /// @param alerts the content of the alert card; empty if no alerts are configured
  public OperationsView(
      Context cluster,
      Optional<? extends Node> backups,
      Optional<? extends Node> alerts,
      Language language) {
    this.language = language;
    ClusterSpec spec = cluster.spec();
    this.all =
        new VBox(
            10,
            card(
                Icon.DATABASE,
                "ui.care.use",
                Message.of(
                    "ui.care.use.state",
                    spec.virtualIp().address(),
                    Integer.toString(spec.postgresql().port()),
                    spec.postgresql().access().role(),
                    spec.postgresql().clientsInOneLine()),
                new ConnectionView(spec, cluster.simulated(), language),
                Optional.of(
                    Widgets.button(
                        Icon.REPORT.of(18),
                        language.bind("ui.care.report.open"),
                        cluster.report(),
                        "#care-report",
                        "small"))),
            card(
                Icon.LOCK,
                "ui.care.protection",
                cluster.advice().survives(),
                noteLabel(
                    cluster.advice().isSafe()
                        ? cluster.advice().next()
                        : Message.of("ui.cluster.fencing.more", cluster.advice().next())),
                protect(cluster, language)),
            card(
                Icon.HOSTS,
                "ui.care.settings",
                Message.of(
                    "ui.care.settings.state",
                    spec.postgresql().version(),
                    spec.act().name(),
                    spec.sby().name(),
                    spec.drbd().mount()),
                noteLabel(
                    cluster
                        .file()
                        .map(file -> Message.of("ui.care.file", file.toString()))
                        .orElse(
                            Message.of(
                                cluster.simulated()
                                    ? "ui.care.no-file"
                                    : "workshop.lab.settings"))),
                cluster
                    .file()
                    .map(
                        _ ->
                            Widgets.button(
                                Icon.EDIT.of(16),
                                language.bind("ui.form"),
                                () -> cluster.form().accept(List.of()),
                                "#care-form",
                                "small"))));
    all.getChildren().add(backups.isPresent() ? 0 : 1, backups(cluster, backups));
    this.afterAlerts = backups.isPresent() ? 2 : 3;
    all.getChildren().add(afterAlerts - 1, alerts(cluster, alerts));
    all.setMaxWidth(1000);
    Widgets.setChildren(
        this,
        Widgets.readingPane(
            Widgets.styled(new StackPane(all), "#care", "care"), language.bind("ui.side.care")));
  }

  /// Adds a control to the end of a card.
  ///
  /// @param title the message key of the card's title
  public void addTo(String title, Node control) {
    cards.get(title).getChildren().add(control);
  }

  /// Adds the cards for long-term upkeep. Updates go next to the alerts, which announce them. The
  /// removal goes last.
  public void addUpkeep(UpkeepViews upkeep) {
    all.getChildren()
        .addAll(
            afterAlerts,
            List.of(
                upkeepCard(
                    Icon.RETRY,
                    "operation.card.updates",
                    "operation.card.updates.state",
                    upkeep.updates),
                upkeepCard(
                    Icon.DISK, "operation.card.disk", "operation.card.disk.state", upkeep.disk),
                upkeepCard(
                    Icon.HOSTS,
                    "operation.card.node",
                    "operation.card.node.state",
                    upkeep.replacement)));
    all.getChildren()
        .add(
            upkeepCard(
                Icon.POWER,
                "operation.card.remove",
                "operation.card.remove.state",
                upkeep.removal));
  }

  /// Adds the card for imports, after that for connecting to the database.
  public void addImport(ImportView view) {
    int position = all.getChildren().indexOf(cards.get("ui.care.use")) + 1;
    all.getChildren()
        .add(position, upkeepCard(Icon.DATABASE, "import.card", "import.card.state", view));
  }

  private Node upkeepCard(Icon icon, String title, String description, Node content) {
    return card(icon, title, Message.of(description), content, Optional.empty());
  }

  private Node backups(Context cluster, Optional<? extends Node> view) {
    return card(
        Icon.SAVE,
        "stage.backup.title",
        cluster
            .spec()
            .backup()
            .map(
                backup ->
                    Message.of("ui.backup.state", backup.to(), backup.at(), backup.keepDays()))
            .orElse(Message.of("backups.none")),
        view.isPresent() ? view.get() : noteLabel(Message.of("ui.care.no-backup")),
        add(cluster, "ui.care.no-backup", "#care-backup").filter(_ -> view.isEmpty()));
  }

  private Node alerts(Context cluster, Optional<? extends Node> view) {
    var more =
        new VBox(8, view.isPresent() ? view.get() : noteLabel(Message.of("ui.care.no-alerts")));
    AlertMessages.targets(cluster.spec()).map(this::noteLabel).ifPresent(more.getChildren()::add);
    return card(
        Icon.BELL,
        "stage.alert.title",
        AlertMessages.channelSummary(cluster.spec()),
        more,
        add(cluster, "ui.care.no-alerts", "#care-alerts").filter(_ -> view.isEmpty()));
  }

  /// Creates a button that opens the form at the field that a message key refers to.
  private Optional<Button> add(Context cluster, String messageKey, String id) {
    return cluster
        .file()
        .map(
            _ ->
                Widgets.button(
                    Icon.EDIT.of(16),
                    language.bind("ui.care.protect"),
                    () -> cluster.form().accept(List.of(Message.of(messageKey))),
                    id,
                    "small"));
  }

  /// Creates a button that opens the form at the next recommended protection, if there is one.
  static Optional<Button> protect(Context cluster, Language language) {
    return cluster
        .file()
        .filter(_ -> cluster.advice().addsSomething())
        .map(
            _ ->
                Widgets.button(
                    Icon.LOCK.of(16),
                    language.bind("ui.care.protect"),
                    () -> cluster.form().accept(List.of(cluster.advice().next())),
                    "#care-protect",
                    "small"));
  }

  private Node card(Icon icon, String title, Message state, Node more, Optional<Button> button) {
    HBox head =
        Widgets.row(
            8, icon.of(20), Widgets.label(language.bind(title), "dialog-title"), Widgets.spacer());
    button.ifPresent(head.getChildren()::add);
    cards.put(
        title,
        new VBox(
            6, head, Widgets.wrappingLabel(language.bindText(() -> language.format(state))), more));
    return Widgets.styled(cards.get(title), "card");
  }

  private Label noteLabel(Message message) {
    return Widgets.wrappingLabel(language.bindText(() -> language.format(message)), "remedy");
  }
}
