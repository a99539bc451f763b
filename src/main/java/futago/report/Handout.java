package futago.report;

import futago.engine.Plan;
import futago.practice.workshop.Attempt;
import futago.practice.workshop.Exercise;
import futago.report.ReportBlock.Cell;
import futago.slide.Badge;
import futago.slide.Gist;
import futago.slide.Slide;
import futago.slide.SlidePage;
import futago.slide.Slides;
import futago.slide.StepOrigins;
import futago.text.Texts;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The page that an attendee takes home: the lessons, their own predictions, the talk's commands,
/// and how to continue.
public final class Handout {
  private final Plan plan;
  private final List<Attempt> finished;
  private final ReportTexts texts;

  /// @param finished the exercises that the attendee has done
  public Handout(Plan plan, List<Attempt> finished, Texts texts) {
    this.plan = plan;
    this.finished = List.copyOf(finished);
    this.texts = new ReportTexts(texts, ZoneOffset.UTC);
  }

  /// Renders the page as a self-contained HTML file.
  public String html() {
    return HtmlPage.of(
        new Document(
            texts.texts().locale().getLanguage().equals("ja") ? "ja" : "en",
            texts.of("talk.page.title.title"),
            texts.of("talk.credits.origin"),
            texts.of("talk.page.closing.lead"),
            Emphasis.PLAIN,
            texts.of("report.contents"),
            texts.of("talk.closing.links"),
            List.of(lessons(), next(), commands())));
  }

  private Section lessons() {
    List<List<Cell>> rows =
        Stream.of(Exercise.values())
            .map(exercise ->
                List.of(
                    Cell.plain(texts.of(exercise.title())),
                    Cell.plain(texts.of(exercise.lesson())),
                    Cell.plain(observed(exercise))))
            .toList();
    List<String> headings =
        Stream.of(
                "workshop.handout.exercise", "workshop.handout.lesson", "workshop.handout.observed")
            .map(key -> texts.of(key))
            .toList();
    return new Section(
        "lessons",
        texts.of("workshop.recap"),
        texts.of("workshop.handout.lessons"),
        List.of(new ReportBlock.Table(headings, rows, false)));
  }

  private String observed(Exercise exercise) {
    return finished.stream()
        .filter(attempt -> attempt.exercise() == exercise)
        .map(attempt -> texts.of(attempt.verdict()))
        .findFirst()
        .orElse(texts.of("workshop.handout.not-done"));
  }

  private Section next() {
    return new Section(
        "next",
        texts.of("workshop.handout.next"),
        texts.of("workshop.handout.next.lead"),
        Stream.of("talk.closing.split-brain", "talk.closing.backups", "workshop.handout.practice")
            .<ReportBlock>map(key -> new ReportBlock.Paragraph(texts.of(key)))
            .toList());
  }

  private Section commands() {
    var blocks = new ArrayList<ReportBlock>();
    int stage = 0;
    for (Slide slide : Slides.of(plan, texts.texts())) {
      if (!StepOrigins.isFromTalk(slide.id())) {
        continue;
      }
      if (slide.stageNumber() != stage) {
        stage = slide.stageNumber();
        blocks.add(new ReportBlock.Heading(stage + ". " + slide.stageTitle()));
      }
      IntStream.rangeClosed(1, SlidePage.count(slide.id()))
          .mapToObj(page -> SlidePage.of(slide, page, texts.texts()))
          .forEach(page -> blocks.add(code(page)));
    }
    return new Section(
        "commands",
        texts.of("workshop.handout.commands"),
        texts.of("workshop.handout.commands.lead"),
        true,
        blocks);
  }

  private ReportBlock code(SlidePage page) {
    return new ReportBlock.Code(
        Optional.of(page.title()),
        page.gist().parts().stream().flatMap(this::lines).collect(Collectors.joining("\n")));
  }

  /// Says where and when each command runs, because some destroy data anywhere else.
  private Stream<String> lines(Gist.Part part) {
    String nodes = part.badges().stream().map(Badge::node).collect(Collectors.joining(", "));
    Stream<String> points =
        part.points().stream()
            .flatMap(point ->
                Stream.concat(
                    Stream.concat(Stream.of(point.caption()), point.warning().stream())
                        .filter(comment -> !comment.isEmpty())
                        .map(comment -> "# " + comment),
                    Stream.of(point.text())));
    String key = part.badges().size() == 1 ? "talk.only-on" : "workshop.handout.on";
    return Stream.concat(Stream.of("# " + texts.of(key, nodes)), points);
  }
}
