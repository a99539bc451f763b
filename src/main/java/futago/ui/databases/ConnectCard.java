package futago.ui.databases;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Login;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// The connection strings for a login and a database that the user chooses.
record ConnectCard(DatabasesModel model, ConnectionView view, Parts parts) {

  Node card() {
    Language language = parts.language();
    MenuButton logins =
        Parts.chooser(
            language.bindText(
                () -> language.format("databases.connect.login", login()), view.chosen()),
            () ->
                catalog().stream()
                    .flatMap(each -> each.logins().stream())
                    .map(Login::name)
                    .toList(),
            this::choose,
            "#connect-login");
    MenuButton databases =
        Parts.chooser(
            language.bindText(
                () -> language.format("backups.target.database", view.chosen().get().database()),
                view.chosen()),
            () -> reachable(login()),
            database -> view.choose(login(), database),
            "#connect-database");
    Label note =
        Widgets.wrappingLabel(
            language.bind("databases.connect.note", model.spec().postgresql().clientsInOneLine()),
            "remedy");
    return parts.card(
        "databases.tab.connect", new VBox(10, new FlowPane(8, 6, logins, databases), view, note));
  }

  /// Chooses a login, and the database in which it can do the most.
  void choose(String login) {
    view.choose(login, reachable(login).stream().findFirst().orElse(ActiveServer.MAINTENANCE));
  }

  private String login() {
    return view.chosen().get().login().orElse("postgres");
  }

  private List<String> reachable(String login) {
    return catalog()
        .flatMap(catalog -> catalog.role(login).map(catalog::accessOf))
        .map(access -> List.copyOf(access.keySet()))
        .orElse(List.of());
  }

  private Optional<Catalog> catalog() {
    return model.catalog().value().get();
  }
}
