package futago.report;

import futago.report.ReportBlock.Bars;
import futago.report.ReportBlock.Blanks;
import futago.report.ReportBlock.Callout;
import futago.report.ReportBlock.Cell;
import futago.report.ReportBlock.Code;
import futago.report.ReportBlock.Commands;
import futago.report.ReportBlock.Facts;
import futago.report.ReportBlock.Heading;
import futago.report.ReportBlock.Paragraph;
import futago.report.ReportBlock.Picture;
import futago.report.ReportBlock.Table;

/// Renders report blocks as HTML.
final class HtmlBlocks {
  /// The maximum length of a code cell that is kept from wrapping.
  private static final int MAX_NOWRAP_CODE = 32;

  /// The maximum length of an emphasized cell that is kept from wrapping.
  private static final int MAX_NOWRAP_VERDICT = 8;

  /// A row with more lines than this may be split across printed pages.
  private static final int LONG_LINES = 12;

  private HtmlBlocks() {}

  static Markup section(Section section) {
    Markup element =
        Markup.of("section", section.ownPage() ? "own-page" : "chapter").with("id", section.id());
    element.add(Markup.of("h2").text(section.title()));
    if (!section.lead().isEmpty()) {
      element.add(Markup.of("p", "lead").text(section.lead()));
    }
    section.blocks().forEach(block -> element.add(block(block)));
    return element;
  }

  private static Markup block(ReportBlock block) {
    return switch (block) {
      case Paragraph paragraph -> Markup.of("p").text(paragraph.text());
      case Heading heading -> Markup.of("h3").text(heading.text());
      case Callout callout ->
          Markup.of("div", "callout " + callout.tone().style())
              .add(
                  Markup.of("p", "callout-title").text(callout.title()),
                  Markup.of("p").text(callout.text()));
      case Facts facts -> facts(facts);
      case Table table -> table(table);
      case Code code -> code(code);
      case Commands commands -> commands(commands);
      case Bars bars -> BarDrawing.of(bars);
      case Picture picture -> picture.drawing().markup();
      case Blanks blanks -> blanks(blanks);
    };
  }

  private static Markup facts(Facts facts) {
    Markup list = Markup.of("dl", "card");
    facts
        .facts()
        .forEach(fact ->
            list.add(
                Markup.of("div", "fact")
                    .add(
                        Markup.of("dt").text(fact.name()),
                        fact.code()
                            ? Markup.of("dd").add(Markup.of("code").text(fact.value()))
                            : Markup.of("dd").text(fact.value()))));
    return list;
  }

  private static Markup table(Table table) {
    Markup heads = Markup.of("tr");
    table.headings().forEach(head -> heads.add(Markup.of("th").with("scope", "col").text(head)));
    Markup body = Markup.of("tbody");
    for (var cells : table.rows()) {
      Markup row =
          cells.stream().anyMatch(HtmlBlocks::isLong) ? Markup.of("tr", "long") : Markup.of("tr");
      cells.forEach(cell -> row.add(cell(cell)));
      body.add(row);
    }
    return Markup.of("div", table.dense() ? "card scroll dense" : "card scroll")
        .add(Markup.of("table").add(Markup.of("thead").add(heads), body));
  }

  private static boolean isLong(Cell cell) {
    return cell.text().lines().count() > LONG_LINES;
  }

  private static Markup cell(Cell cell) {
    String tone = cell.tone() == Emphasis.PLAIN ? "" : " " + cell.tone().style();
    return switch (cell.kind()) {
      case WORDS -> Markup.of("td", "words" + nowrapClass(cell) + tone).text(cell.text());
      case NUMBER -> Markup.of("td", "number" + tone).text(cell.text());
      case CODE ->
          Markup.of("td", "cell-code" + nowrapClass(cell) + tone)
              .add(Markup.of("code").text(cell.text()));
    };
  }

  private static String nowrapClass(Cell cell) {
    int most =
        cell.kind() == Cell.Kind.CODE
            ? MAX_NOWRAP_CODE
            : cell.tone() == Emphasis.PLAIN ? 0 : MAX_NOWRAP_VERDICT;
    return cell.text().length() <= most && cell.text().indexOf(' ') < 0 ? " whole" : "";
  }

  private static Markup code(Code code) {
    Markup figure = Markup.of("div", "card code");
    code.caption().ifPresent(caption -> figure.add(Markup.of("p", "caption").text(caption)));
    return figure.add(Markup.of("pre").text(code.text()));
  }

  private static Markup commands(Commands commands) {
    Markup list = Markup.of("ol", "commands card");
    commands
        .commands()
        .forEach(command -> {
          Markup item =
              Markup.of("li")
                  .add(
                      Markup.of("span", "where").text(command.where()),
                      Markup.of("pre").text(command.line()));
          if (!command.remark().isEmpty()) {
            item.add(Markup.of("p", "remark").text(command.remark()));
          }
          list.add(item);
        });
    return list;
  }

  private static Markup blanks(Blanks blanks) {
    Markup list = Markup.of("div", "blanks");
    blanks.labels().forEach(label -> list.add(Markup.of("p").text(label)));
    return list;
  }
}
