package futago.ui.workshop;

import futago.practice.workshop.GuestBook;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.regex.Pattern;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// The guest book: a field for a new row, and the rows that the database returns.
final class GuestBookView extends VBox {
  private static final Pattern SQL =
      Pattern.compile(
          "(?i)(select\\s.*(\\bfrom\\s.*|;)|(insert\\s+into|delete\\s+from|(create|drop|alter)\\s+table)\\s.*|update\\s+\\S+\\s+set\\s.*)");

  GuestBookView(GuestBookModel model, Language language) {
    super(6);
    Label sqlHint =
        Widgets.wrappingLabel(
            language.bind("workshop.book.looks-like-sql"), "#book-sql-hint", "check-warn");
    Widgets.setShown(sqlHint, false);
    TextField message = Widgets.styled(new TextField(), "#book-message");
    message.promptTextProperty().bind(language.bind("workshop.book.prompt"));
    message.accessibleTextProperty().bind(language.bind("workshop.book.prompt"));
    var insert =
        new NodeButtons(
            model,
            language,
            "#book-insert",
            "workshop.book.insert",
            "workshop.book.insert-on",
            node -> {
              String typed = message.getText().strip();
              if (!sqlHint.isVisible() && SQL.matcher(typed).matches()) {
                Widgets.setShown(sqlHint, true);
                return;
              }
              model.add(
                  node, typed.isEmpty() ? language.format("workshop.book.hello", node) : typed);
              message.clear();
            });
    message.textProperty().addListener((_, _, _) -> Widgets.setShown(sqlHint, false));
    message.setOnAction(_ -> insert.fireIfEnabled());
    ObservableValue<Boolean> tooLong =
        message.textProperty().map(typed -> typed.strip().length() > GuestBook.LONGEST_MESSAGE);
    insert.disableProperty().bind(tooLong);
    Label error =
        Widgets.wrappingLabel(
            language.bindText(
                () -> language.format("workshop.book.failed", model.error().get()), model.error()),
            "#book-error",
            "field-problem");
    Widgets.setChildren(
        this,
        message,
        Widgets.showWhen(
            Widgets.wrappingLabel(
                language.bind("workshop.book.too-long", GuestBook.LONGEST_MESSAGE),
                "field-problem"),
            tooLong),
        insert,
        sqlHint,
        Widgets.showWhen(error, model.error().map(text -> !text.isEmpty())),
        new GuestBookTables(model.state(), language));
    setMinWidth(0);
  }
}
