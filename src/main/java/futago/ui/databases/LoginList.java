package futago.ui.databases;

import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Login;
import futago.operation.database.DropLogin;
import futago.operation.database.SwitchLogin;
import futago.text.Message;
import futago.ui.theme.Widgets;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;

/// The logins with what each can reach, and what can be done with each.
///
/// @param connect shows the connection strings of a login
/// @param changePassword opens the form for the password of a login
record LoginList(
    DatabasesModel model, Consumer<String> connect, Consumer<String> changePassword, Parts parts) {

  /// @param add opens the form for a new login
  Node card(Runnable add) {
    Button button =
        Widgets.button(parts.language().bind("databases.add-login"), add, "#login-add", "small");
    button.disableProperty().bind(model.catalog().value().map(Optional::isEmpty));
    return parts.card(
        "databases.tab.logins",
        parts.list(
            model.catalog(),
            "#login-list",
            catalog -> catalog.logins().stream().map(each -> row(catalog, each)).toList()),
        button);
  }

  private Node row(Catalog catalog, Login login) {
    String name = login.name();
    boolean isOwn = Login.isReserved(name, model.spec());
    if (isOwn && !login.hasPassword()) {
      return parts.row(name, Message.of("databases.login.local"), catalog.describeAccess(login));
    }
    String change =
        login.isEnabled() ? "step.database.disable.title" : "step.database.enable.title";
    Button toggle =
        parts.button(
            login.isEnabled() ? "databases.disable-button" : "databases.enable-button",
            () -> model.propose(change, new SwitchLogin(name, !login.isEnabled())),
            "login-switch");
    Button drop =
        parts.button(
            "databases.drop-button",
            () -> model.propose("step.database.drop-login.title", new DropLogin(name)),
            "login-drop");
    toggle.setDisable(isOwn);
    drop.setDisable(isOwn);
    return parts.row(
        name,
        login.state(),
        catalog.describeAccess(login),
        parts.button("databases.connect-button", () -> connect.accept(name), "login-connect"),
        parts.button(
            "databases.password-button", () -> changePassword.accept(name), "login-password"),
        toggle,
        drop);
  }
}
