package futago.ui.talk;

import futago.ui.talk.TalkPage.Concept;
import futago.ui.theme.Language;
import javafx.scene.layout.Region;

/// The content of the slides that only explain.
///
/// @param simulated whether the nodes are simulated
record ConceptSlides(
    TalkModel model, Credits credits, boolean simulated, Drawings drawings, Language language) {
  Region of(Concept slide) {
    return switch (slide) {
      case TITLE -> new TitleSlide(model, credits, simulated, language);
      case AVAILABILITY -> new NinesTable(language);
      case PACEMAKER -> drawings.failover();
      case DRBD -> drawings.replication();
      case FENCING -> drawings.fencing();
      case CLOSING -> new ClosingSlide(model.progress(), credits, simulated, language).view();
    };
  }
}
