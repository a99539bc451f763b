package futago.ui.workshop;

import futago.practice.workshop.GuestBook;
import futago.practice.workshop.GuestBookState;
import futago.ui.theme.EqualColumns;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The rows of the guest book, newest first. In a split brain it shows both copies side by side,
/// and after the repair the rows that were lost.
final class GuestBookTables extends VBox {
  private static final int MOST_ROWS = 30;

  private final Language language;
  private List<Object> drawn = List.of();

  GuestBookTables(ObservableValue<GuestBookState> state, Language language) {
    super(8);
    this.language = language;
    Widgets.styled(this, "#guest-book").setMinWidth(0);
    language.observe(() -> draw(state.getValue()), state);
  }

  private void draw(GuestBookState book) {
    // Most reads change nothing.
    List<Object> wanted =
        List.of(book.tables(), book.answering(), book.lost(), language.locale().get());
    if (wanted.equals(drawn)) {
      return;
    }
    drawn = wanted;
    getChildren().clear();
    if (!book.lost().isEmpty()) {
      VBox lost =
          table(language.format("workshop.book.lost", book.lost().size()), "#book-lost", "lost");
      newest(book.lost()).forEach(entry -> lost.getChildren().add(row(entry, "", "")));
      getChildren().add(lost);
    }
    Node[] copies =
        book.tables().keySet().stream().map(node -> copy(book, node)).toArray(Node[]::new);
    getChildren()
        .add(
            copies.length == 0
                ? Widgets.wrappingLabel(language.format("workshop.book.waiting"), "faint")
                : new EqualColumns(8, copies));
  }

  private VBox copy(GuestBookState book, String node) {
    boolean answers = book.answering().contains(node);
    VBox table =
        table(
            language.format(answers ? "workshop.book.from" : "workshop.book.last-from", node),
            "#book-" + node,
            answers ? "current" : "outdated");
    List<GuestBook.Entry> rows = book.tables().get(node);
    if (rows.isEmpty()) {
      table
          .getChildren()
          .add(Widgets.wrappingLabel(language.format("workshop.book.empty"), "faint"));
    } else if (answers
        && !book.isSplit()
        && book.lost().isEmpty()
        && !rows.getLast().node().equals(node)) {
      table
          .getChildren()
          .add(
              Widgets.wrappingLabel(
                  language.format("workshop.book.survived", rows.getLast().node()),
                  "#book-survived",
                  "finding-what",
                  "good"));
    }
    newest(rows)
        .forEach(entry ->
            table
                .getChildren()
                .add(
                    row(
                        entry,
                        (rows.indexOf(entry) + 1) + ".",
                        book.isOnOneSide(entry) ? "workshop.book.only-here" : "")));
    if (rows.size() > MOST_ROWS) {
      table
          .getChildren()
          .add(
              Widgets.wrappingLabel(
                  language.format("workshop.book.more", rows.size() - MOST_ROWS), "faint"));
    }
    return table;
  }

  private static Stream<GuestBook.Entry> newest(List<GuestBook.Entry> rows) {
    return rows.reversed().stream().limit(MOST_ROWS);
  }

  private static VBox table(String title, String... names) {
    return Widgets.styled(
        Widgets.styled(new VBox(4, Widgets.wrappingLabel(title, "book-title")), "book-table"),
        names);
  }

  /// @param remark the message key of a warning that replaces the row's origin; can be empty
  private Node row(GuestBook.Entry entry, String number, String remark) {
    String note =
        remark.isEmpty()
            ? language.format("workshop.book.written-on", entry.node())
            : language.format(remark);
    HBox row =
        Widgets.styled(
            new HBox(
                6,
                Widgets.noShrink(Widgets.label(number, "book-number")),
                Widgets.growWidth(
                    new VBox(
                        Widgets.wrappingLabel(entry.shortMessage(), "book-message"),
                        Widgets.wrappingLabel(note, "faint")))),
            "book-row");
    Widgets.toggleStyle(row, "one-sided", !remark.isEmpty());
    return row;
  }
}
