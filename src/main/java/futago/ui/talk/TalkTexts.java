package futago.ui.talk;

import futago.slide.Slide;
import futago.spec.ClusterSpec;
import futago.ui.slide.Layer;
import futago.ui.slide.SlideModel;
import futago.ui.talk.TalkPage.Build;
import futago.ui.talk.TalkPage.Concept;
import futago.ui.talk.TalkPage.Live;
import futago.ui.theme.Language;
import java.util.Locale;

/// The title, the lead sentence and the speaker notes of each slide.
record TalkTexts(SlideModel slides, Language language) {
  String title(TalkPage page) {
    return page instanceof Build build && !build.chapter()
        ? slide(build).title()
        : format(page, "title");
  }

  String lead(TalkPage page) {
    return page instanceof Build build && !build.chapter()
        ? firstSentence(slide(build).why())
        : format(page, "lead");
  }

  /// What the click on a live slide does.
  String action(Live slide) {
    return format(slide, "action");
  }

  private static String firstSentence(String text) {
    return text.split("(?<=\\.) (?=[A-Z])|(?<=。)", 2)[0];
  }

  String notes(TalkPage page) {
    String notes = format(page, "notes");
    return page instanceof Build build && !build.chapter()
        ? slide(build).why() + "\n\n" + notes
        : notes;
  }

  /// The slide of the step whose commands a page shows.
  Slide slide(Build build) {
    return slides.slides().get(slides.indexOf(build.shown()));
  }

  private String format(TalkPage page, String part) {
    ClusterSpec spec = slides.plan().spec();
    return language.format(
        key(page, part),
        spec.firstNode().name(),
        spec.secondNode().name(),
        Layer.membershipOf(slides.plan()));
  }

  /// Returns the message key of a part of a slide.
  static String key(TalkPage page, String part) {
    String name =
        switch (page) {
          case Concept concept -> concept.name();
          case Live live -> "live." + live.name();
          case Build build -> "build." + build.layer().name();
        };
    return "talk.page." + name.toLowerCase(Locale.ROOT).replace('_', '-') + "." + part;
  }
}
