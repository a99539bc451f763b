package futago.slide;

import futago.engine.StepId;
import futago.text.Message;
import futago.text.Texts;
import java.util.stream.IntStream;

/// One screen of a slide. Most slides have one, but Pacemaker's configuration has the talk's four.
public record SlidePage(String title, String why, Gist gist) {
  /// Returns the number of a step's pages.
  public static int count(StepId step) {
    long described =
        IntStream.iterate(1, page -> page + 1)
            .takeWhile(page -> GistRules.of(step, page).has(GistRules.Kind.QUOTES))
            .count();
    return Math.max(1, (int) described);
  }

  /// Returns one of a slide's pages, which count from 1. The texts must be in the slide's language.
  public static SlidePage of(Slide slide, int page, Texts texts) {
    if (count(slide.id()) == 1) {
      return new SlidePage(slide.title(), slide.why(), Gist.of(slide, texts));
    }
    String key = "slide.page." + slide.id().stage() + "." + page;
    return new SlidePage(
        texts.format(Message.of(key + ".title")),
        texts.format(Message.of(key + ".why")),
        Gist.of(slide, GistRules.of(slide.id(), page), texts));
  }
}
