package futago.ui.workshop;

import futago.command.Secret;
import futago.practice.workshop.GuestBook;
import futago.spec.AccessSpec;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.VBox;

/// The SQL tab next to the cluster diagram: the guest book and, on a real database, any SQL.
public final class SqlPanel extends VBox {
  public SqlPanel(GuestBookModel model, AccessSpec access, Language language) {
    var loggedIn = new VBox(8, new GuestBookView(model, language), statements(model, language));
    if (model.isReal()) {
      ToggleButton own = Widgets.sectionToggle(language.bind("workshop.sql.own"), "#sql-own");
      loggedIn
          .getChildren()
          .addAll(own, Widgets.showWhen(new SqlConsole(model, language), own.selectedProperty()));
    }
    ObservableValue<String> about =
        model.isReal()
            ? language.bind(
                "workshop.book.real", access.role(), access.usedDatabase(), GuestBook.TABLE)
            : language.bind("workshop.book.simulated");
    Label readError =
        Widgets.wrappingLabel(
            language.bindText(
                () -> model.readError().get().map(language::format).orElse(""), model.readError()),
            "#book-read-error",
            "check-warn");
    var all =
        new VBox(
            8,
            Widgets.label(language.bind("workshop.book.title"), "section-title"),
            Widgets.showWhen(login(model, access, language), model.needsPassword()),
            Widgets.showWhen(loggedIn, model.needsPassword().map(needed -> !needed)),
            Widgets.showWhen(readError, readError.textProperty().isNotEmpty()),
            Widgets.wrappingLabel(about, "#book-about", "faint"));
    Widgets.setChildren(
        Widgets.styled(this, "#sql-panel", "card", "cluster-side"),
        Widgets.growHeight(Widgets.readingPane(all, language.bind("workshop.book.title"))));
    setMinSize(0, 0);
  }

  private static VBox statements(GuestBookModel model, Language language) {
    ObservableValue<String> text =
        model
            .lastAdded()
            .map(entry ->
                entry.map(each -> each.asInsert() + ";\n").orElse("") + GuestBook.SELECT + ";");
    return new VBox(
        2,
        Widgets.label(language.bind("workshop.book.statements"), "faint"),
        Widgets.wrappingLabel(text, "#book-statements", "md-block", "connection"));
  }

  private static VBox login(GuestBookModel model, AccessSpec access, Language language) {
    PasswordField password = Widgets.styled(new PasswordField(), "#sql-password");
    ObservableValue<String> prompt = language.bind("workshop.sql.password", access.role());
    password.accessibleTextProperty().bind(prompt);
    Runnable submit =
        () -> {
          model.logIn(Secret.of(password.getText()));
          password.clear();
        };
    password.setOnAction(_ -> submit.run());
    return new VBox(
        6,
        Widgets.wrappingLabel(prompt),
        password,
        Widgets.button(language.bind("workshop.sql.log-in"), submit, "#sql-log-in", "small"));
  }
}
