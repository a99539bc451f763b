package futago.ui.talk;

import futago.ui.slide.SlideModel;
import futago.ui.talk.TalkPage.Concept;
import futago.ui.theme.Language;
import futago.ui.theme.ShrinkToFit;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The talk's first three slides, for the Build page.
public record Introduction(SlideModel slides, Language language) {
  private static final List<Concept> PAGES =
      List.of(Concept.AVAILABILITY, Concept.PACEMAKER, Concept.DRBD);

  /// Draws a page, from 0.
  public Region page(int number) {
    Concept page = PAGES.get(number);
    var texts = new TalkTexts(slides, language);
    var drawings = new Drawings(slides.plan().spec(), language);
    Region content =
        switch (page) {
          case PACEMAKER -> drawings.failover();
          case DRBD -> drawings.replication();
          default -> new ShrinkToFit(new NinesTable(language));
        };
    var all =
        new VBox(
            8,
            Widgets.wrappingLabel(texts.title(page), "#introduction-title", "slide-title"),
            Widgets.wrappingLabel(texts.lead(page), "slide-why"),
            Widgets.growHeight(content));
    all.setMinSize(0, 0);
    content.setPrefHeight(0);
    return all;
  }
}
