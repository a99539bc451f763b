package futago.ui.workshop;

import futago.cluster.client.ApplicationClient;
import futago.practice.workshop.GuestBook;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.VBox;

/// A field for the user's own SQL, and its result.
final class SqlConsole extends VBox {
  private static final int WIDEST_CELL = 60;

  SqlConsole(GuestBookModel model, Language language) {
    super(6);
    TextArea sql =
        Widgets.styled(new TextArea("SELECT * FROM " + GuestBook.TABLE), "#sql-text", "mono");
    sql.setPrefRowCount(3);
    sql.setWrapText(true);
    sql.setMinHeight(USE_PREF_SIZE);
    sql.accessibleTextProperty().bind(language.bind("workshop.sql.own"));
    var run =
        new NodeButtons(
            model,
            language,
            "#sql-run",
            "workshop.sql.run",
            "workshop.sql.run-on",
            node -> model.execute(node, sql.getText()));
    run.disableProperty().bind(model.running());
    Label result =
        Widgets.wrappingLabel(
            language.bindText(() -> describe(model, language), model.outcome(), model.running()),
            "#sql-result",
            "md-block");
    Widgets.setChildren(
        this,
        sql,
        run,
        Widgets.showWhen(result, result.textProperty().isNotEmpty()),
        Widgets.wrappingLabel(
            language.bind(
                "workshop.sql.limits",
                ApplicationClient.STATEMENT_TIMEOUT.toSeconds(),
                ApplicationClient.MOST_ROWS),
            "faint"));
  }

  private static String describe(GuestBookModel model, Language language) {
    if (model.running().get()) {
      return language.format("workshop.sql.running");
    }
    return switch (model.outcome().get().orElse(null)) {
      case null -> "";
      case GuestBookModel.SqlOutcome.RolledBack _ -> language.format("workshop.sql.rolled-back");
      case GuestBookModel.SqlOutcome.Failed(String message) -> message;
      case GuestBookModel.SqlOutcome.Answered(String node, ApplicationClient.Result result) ->
          table(result)
              + language.format(
                  result.truncated() ? "workshop.sql.truncated" : "workshop.sql.rows",
                  node,
                  result.count());
    };
  }

  private static String table(ApplicationClient.Result result) {
    return Stream.concat(Stream.of(result.columns()), result.rows().stream())
        .filter(row -> !row.isEmpty())
        .map(row ->
            row.stream().map(SqlConsole::shorten).collect(Collectors.joining(" | ", "", "\n")))
        .collect(Collectors.joining());
  }

  private static String shorten(String cell) {
    return cell.length() > WIDEST_CELL ? cell.substring(0, WIDEST_CELL) + "…" : cell;
  }
}
