package futago.ui.databases;

import futago.operation.OperationResult;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationPanel;
import futago.ui.plan.OperationState;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Scrolling;
import futago.ui.theme.Segments;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;

/// The Databases page: one tab at a time, below the form or the operation in progress.
public final class DatabasesView extends StackPane {
  private final DatabasesModel model;
  private final Language language;
  private final Value<Tab> tab = new Value<>(Tab.DATABASES);
  private final Value<Optional<ChangeForm>> form = new Value<>(Optional.empty());
  private final VBox content = new VBox(8);
  private final ScrollPane pane;
  private Runnable refresh = () -> {};

  private enum Tab {
    DATABASES("databases.tab.databases"),
    LOGINS("databases.tab.logins"),
    CONNECT("databases.tab.connect"),
    ACTIVITY("databases.tab.activity");

    private final String title;

    Tab(String title) {
      this.title = title;
    }
  }

  private DatabasesView(DatabasesModel model, Language language) {
    this.model = model;
    this.language = language;
    content.setMaxWidth(1000);
    pane =
        Widgets.readingPane(
            Widgets.styled(new StackPane(content), "#databases", "operations"),
            language.bind("databases.tab.databases"));
    Scrolling.withPageKeys(pane);
    getChildren().add(pane);
  }

  public static DatabasesView of(DatabasesModel model, FileDialogs files, Language language) {
    var view = new DatabasesView(model, language);
    view.addTabs(files);
    return view;
  }

  /// Creates the page of a simulation, which has no catalog.
  ///
  /// @param referral leads to where the page works
  public static DatabasesView simulated(
      DatabasesModel model, FileDialogs files, Node referral, Language language) {
    var view = new DatabasesView(model, language);
    var parts = new Parts(language);
    Widgets.setChildren(
        view.content,
        parts.card(
            "databases.tab.databases",
            new VBox(8, Widgets.wrappingLabel(language.bind("databases.not-simulated")), referral)),
        parts.card("databases.tab.connect", new ConnectionView(model, files, true, language)));
    return view;
  }

  /// Reads what the page shows, and takes the focus.
  public void enter() {
    refresh.run();
    applyCss();
    content.lookupAll(".toggle-button").stream()
        .filter(each -> ((ToggleButton) each).isSelected())
        .findFirst()
        .ifPresent(Node::requestFocus);
  }

  /// Closes the panel or the form, and returns whether one was open.
  public boolean cancel() {
    if (model.operation().state().get().isPresent()) {
      model.operation().dismiss();
      return true;
    }
    boolean isOpen = form.get().isPresent();
    closeForm();
    return isOpen;
  }

  private void addTabs(FileDialogs files) {
    var parts = new Parts(language);
    var connect = new ConnectCard(model, new ConnectionView(model, files, false, language), parts);
    var activity = new ActivityView(model, parts);
    Consumer<String> showConnection =
        login -> {
          connect.choose(login);
          tab.set(Tab.CONNECT);
        };
    Consumer<String> changePassword =
        login -> open(ChangeForm.changePassword(model, login, this::closeForm, language));
    Map<Tab, Node> tabs =
        Map.of(
            Tab.DATABASES,
            new VBox(
                8,
                new RestoredTablesView(model, language),
                new DatabaseList(model, files, parts)
                    .card(() -> open(ChangeForm.addDatabase(model, this::closeForm, language)))),
            Tab.LOGINS,
            new LoginList(model, showConnection, changePassword, parts)
                .card(() -> open(ChangeForm.addLogin(model, this::closeForm, language))),
            Tab.CONNECT,
            connect.card(),
            Tab.ACTIVITY,
            activity);
    refresh =
        () -> {
          switch (tab.get()) {
            case DATABASES, LOGINS -> model.refresh();
            case CONNECT -> model.readCertificate(_ -> {});
            case ACTIVITY -> activity.refresh();
          }
        };
    var body = new VBox();
    OperationModel operation = model.operation();
    body.disableProperty().bind(operation.state().map(_ -> operation.isBusy()));
    tab.subscribe(now -> body.getChildren().setAll(tabs.get(now)));
    tab.subscribe(refresh);
    operation.state().subscribe(this::follow);
    Widgets.setChildren(
        content,
        tabBar(),
        formHolder(),
        OperationPanel.of("databases", OperationPanel.Detail.STATEMENTS, operation, language),
        body);
  }

  private Node tabBar() {
    SegmentedButton tabs =
        Segments.of(List.of(Tab.values()), each -> language.bind(each.title), tab, tab::set);
    tabs.getButtons()
        .forEach(
            each -> each.setId("tab-" + each.getUserData().toString().toLowerCase(Locale.ROOT)));
    return Widgets.row(
        8,
        tabs,
        Widgets.spacer(),
        Widgets.button(
            Icon.RETRY.of(14),
            language.bind("databases.refresh"),
            () -> refresh.run(),
            "#databases-refresh",
            "link"));
  }

  /// The form returns with its input if the operation is refused or canceled.
  private Node formHolder() {
    var holder = new VBox();
    form.subscribe(open -> holder.getChildren().setAll(open.stream().toList()));
    return Widgets.showWhen(
        holder,
        form.flatMap(
            open -> model.operation().state().map(state -> open.isPresent() && state.isEmpty())));
  }

  private void follow(Optional<OperationState> state) {
    switch (state.orElse(null)) {
      case OperationState.Preparing _ -> pane.setVvalue(0);
      case OperationState.Ended ended when ended.result() instanceof OperationResult.Done ->
          closeForm();
      case null, default -> {}
    }
  }

  private void open(ChangeForm opened) {
    model.operation().dismiss();
    form.set(Optional.of(opened));
    pane.setVvalue(0);
    opened.focus();
  }

  private void closeForm() {
    form.set(Optional.empty());
  }
}
