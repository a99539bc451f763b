package futago.slide;

import static org.assertj.core.api.Assertions.assertThat;

import futago.build.Golden;
import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.WaitFor;
import futago.engine.Plan;
import futago.engine.Step;
import futago.spec.NodeSpec;
import futago.text.Texts;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Checks that the highlighted commands of each slide match what the step runs, on every platform.
class GistTest {
  private static final Texts TEXTS = Texts.in(Locale.ENGLISH);
  private static final List<Shown> ALL = new ArrayList<>();

  private record Shown(Plan plan, Step step, Gist gist) {
    Stream<Gist.Point> points() {
      return gist.points();
    }
  }

  @BeforeAll
  static void plan() throws Exception {
    for (Plan plan : EveryPlan.all()) {
      List<Slide> slides = Slides.of(plan, TEXTS);
      for (int i = 0; i < slides.size(); i++) {
        ALL.add(new Shown(plan, plan.steps().get(i), Gist.of(slides.get(i), TEXTS)));
      }
    }
  }

  @Test
  void everyWordIsRunOnThatNodeUnderNoConditionButThoseThatAreSaid() {
    var invented = new TreeSet<String>();
    for (Shown shown : ALL) {
      for (NodeSpec node : shown.plan().nodesOf(shown.step())) {
        shown.gist().parts().stream()
            .filter(part -> part.badges().contains(Badge.of(shown.plan(), node)))
            .flatMap(part -> part.points().stream())
            .filter(
                point -> shown.step().actions(node).stream().noneMatch(each -> has(each, point)))
            .forEach(point -> invented.add(shown.step().id() + ": " + point.text()));
      }
    }
    // The brief uses the witness's name for the file; the script's own copy is node.crt.
    assertThat(invented)
        .containsExactly(
            "messaging.witness-certificate: corosync-qdevice-net-certutil -M -c cluster-pgha.crt");
  }

  private static boolean has(Action action, Gist.Point point) {
    return switch (action) {
      case OnlyIf only ->
          point.caption().contains(TEXTS.format(only.condition()))
              && point.clipboardText().contains(TEXTS.format(only.condition()))
              && only.then().stream().anyMatch(each -> has(each, point));
      case Reboot reboot -> has(reboot.command(), point);
      case WaitFor wait -> has(wait.probe(), point);
      case Run run -> {
        // Ignore a brief's uppercase placeholders and the numbers that its script computes.
        String text =
            run.brief().isPresent()
                ? point.text().replaceAll("\\b([A-Z]+|\\d+)\\b", "")
                : point.text();
        yield words("set " + run.argv() + run.input().shown()).containsAll(words(text));
      }
      default ->
          point.text().lines().allMatch(new SlideLines(TEXTS).of(action).toString()::contains);
    };
  }

  private static Set<String> words(String text) {
    return Stream.of(text.replace("\\n", " ").split("\\W+"))
        .filter(word -> !word.isEmpty())
        .collect(Collectors.toSet());
  }

  @Test
  void noSlideIsEmptyOrCrowded() {
    for (Shown shown : ALL) {
      String id = shown.step().id().value();
      assertThat(shown.points().flatMap(point -> point.text().lines()))
          .as(id)
          .hasSizeBetween(1, 12);
    }
  }

  @Test
  void whatDestroysSaysSoAndIsCopiedAsAComment() {
    for (String command :
        List.of("mkfs", "create-md", "primary --force", "dropcluster", "mv /srv", "load replace")) {
      assertThat(ALL.stream().flatMap(Shown::points).filter(each -> each.text().contains(command)))
          .as(command)
          .isNotEmpty()
          .allMatch(point -> point.warning().isPresent())
          .allMatch(point -> point.clipboardText().lines().allMatch(line -> line.startsWith("# ")));
    }
  }

  @Test
  void everyRowIsAboutAStep() {
    assertThat(
            ALL.stream()
                .map(shown -> shown.step().id())
                .flatMap(step ->
                    Stream.concat(
                        Stream.of(GistRules.of(step)),
                        IntStream.rangeClosed(1, SlidePage.count(step))
                            .mapToObj(page -> GistRules.of(step, page))))
                .flatMap(rules -> rules.rows().stream())
                .distinct())
        .containsAll(GistRules.ALL);
  }

  /// Compares each step's highlighted lines, across all plans, with a golden file. URLs are
  /// shortened to their file names.
  @Test
  void whatStandsLargeStaysUntilSomebodyMeansToChangeIt() throws Exception {
    var lines = new TreeMap<String, Set<String>>();
    for (Shown shown : ALL) {
      shown
          .points()
          .flatMap(point -> point.text().lines())
          .map(line -> line.replaceAll("https?://\\S+/", "…/"))
          .forEach(
              lines.computeIfAbsent(shown.step().id().value(), _ -> new LinkedHashSet<>())::add);
    }
    var all = new StringBuilder();
    lines.forEach(
        (id, large) -> all.append(id).append('\n').append(String.join("\n", large).indent(4)));
    Golden.compare("gist.txt", all.toString());
  }
}
