package futago.ui.drill;

import futago.operation.drill.DrillResult;
import futago.operation.drill.DrillText;
import futago.ui.drill.DrillModel.State;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Renders a drill's result with the expected behavior, and earlier results of the same drill.
record DrillOutcome(DrillModel model, Language language, ZoneId zone) {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");
  private static final int SHOWN = 8;

  Region draw(State.Ended ended) {
    DrillResult result = ended.result();
    var text = new DrillText(language::format);
    List<String> lines = text.result(result);
    Label title =
        Widgets.wrappingLabel(
            language.format(result.drill().title()) + ": " + lines.getFirst(),
            "#drill-verdict",
            "drill-title");
    var head = new HBox(10, (result.met() ? Icon.CHECK : Icon.WARNING).of(22), title);
    VBox expected = column("drill.text.expected");
    text.expected(result.drill())
        .forEach(line -> expected.getChildren().add(Widgets.wrappingLabel(line, "remedy")));
    var all = new VBox(12, head, observations(lines), expected);
    ended
        .saveError()
        .ifPresent(why ->
            all.getChildren()
                .add(Widgets.wrappingLabel(language.format("ui.drill.unkept", why), "bad")));
    return Widgets.styled(
        all, "#drill-outcome", "drill-outcome", result.met() ? "good" : "failure");
  }

  /// Renders the result text. An indented line is a list item, and a line after a blank line is a
  /// heading.
  private VBox observations(List<String> lines) {
    VBox observed = column("ui.drill.seen");
    for (int each = 1; each < lines.size(); each++) {
      String line = lines.get(each);
      if (line.startsWith(" ")) {
        observed.getChildren().add(Widgets.bullet(line.strip()));
      } else if (lines.get(each - 1).isBlank()) {
        Label title = Widgets.wrappingLabel(line, "section-title");
        VBox.setMargin(title, new Insets(7, 0, 0, 0));
        observed.getChildren().add(title);
      } else if (!line.isBlank()) {
        observed.getChildren().add(Widgets.wrappingLabel(line));
      }
    }
    return observed;
  }

  private VBox column(String title) {
    return new VBox(5, Widgets.wrappingLabel(language.format(title), "section-title"));
  }

  /// Renders earlier results of the selected drill, newest first.
  Region earlierResults() {
    List<DrillResult> earlier =
        model.history().all().get().stream()
            .filter(each -> each.drill() == model.chosen().get())
            .toList()
            .reversed();
    var all = new VBox(8);
    all.setMinWidth(0);
    if (earlier.isEmpty()) {
      return all;
    }
    all.setId("drill-past");
    all.getChildren().add(Widgets.wrappingLabel(language.format("ui.drill.past"), "section-title"));
    earlier.stream().limit(SHOWN).map(this::row).forEach(all.getChildren()::add);
    return all;
  }

  private Node row(DrillResult result) {
    String redundancyTime =
        result
            .redundancyMillis()
            .map(Duration::ofMillis)
            .map(language::format)
            .orElseGet(() -> language.format("report.drills.never"));
    String rows = result.rows().map(each -> language.number(each.acknowledged())).orElse("?");
    return new VBox(
        Widgets.wrappingLabel(summary(result, language), result.met() ? "good" : "bad"),
        Widgets.wrappingLabel(
            language.format(
                "ui.drill.earlier",
                TIME.format(result.started().atZone(zone)),
                result.outagesMillis().size(),
                rows,
                redundancyTime),
            "faint"));
  }

  /// Summarizes a result in one line.
  static String summary(DrillResult result, Language language) {
    return language.format(
        result.met() ? "ui.drill.last-met" : "ui.drill.last-unmet",
        language.number(result.downtimeMillis()),
        result.rows().map(rows -> language.number(rows.lost())).orElse("?"));
  }
}
