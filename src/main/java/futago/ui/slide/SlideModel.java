package futago.ui.slide;

import futago.engine.Plan;
import futago.engine.StepId;
import futago.slide.Slide;
import futago.slide.SlidePage;
import futago.slide.Slides;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import java.util.List;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The slides of a plan and the current selection.
public final class SlideModel {
  private final Plan plan;
  private final ReadOnlyIntegerWrapper index = new ReadOnlyIntegerWrapper(this, "index");
  private final ReadOnlyIntegerWrapper page = new ReadOnlyIntegerWrapper(this, "page", 1);
  private final Value<Slide> current;
  private final Value<String> activeNode;
  private final SyntaxHighlighter highlighter;
  private List<Slide> slides;

  /// @param language the language of the slides, which are rebuilt when it changes
  public SlideModel(Plan plan, Language language) {
    this.plan = plan;
    this.highlighter = new SyntaxHighlighter(SpecValues.of(plan.spec()));
    this.slides = Slides.of(plan, language.texts());
    this.activeNode = new Value<>(plan.act().name());
    this.current = new Value<>(slides.getFirst());
    language
        .locale()
        .addListener((_, _, _) -> {
          slides = Slides.of(plan, language.texts());
          current.set(slides.get(index.get()));
        });
  }

  public Plan plan() {
    return plan;
  }

  /// All slides in order, in the current language.
  public List<Slide> slides() {
    return slides;
  }

  /// The slides of a stage.
  ///
  /// @param stage its number, from 1
  public List<Slide> ofStage(int stage) {
    return slides.stream().filter(slide -> slide.stageNumber() == stage).toList();
  }

  /// The zero-based index of the current slide.
  public ReadOnlyIntegerProperty index() {
    return index.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<Slide> current() {
    return current;
  }

  /// The current slide's page, from 1.
  public ReadOnlyIntegerProperty page() {
    return page.getReadOnlyProperty();
  }

  /// The number of the current slide's pages.
  public int pageCount() {
    return SlidePage.count(slides.get(index.get()).id());
  }

  /// The node that the current slide labels ACT.
  public Value<String> activeNode() {
    return activeNode;
  }

  public String titleOf(StepId step) {
    return slides.get(indexOf(step)).title();
  }

  /// The syntax highlighter for this plan.
  public SyntaxHighlighter highlighter() {
    return highlighter;
  }

  /// Selects a slide by index, clamped to the valid range.
  public void show(int position) {
    int wanted = Math.clamp(position, 0, slides.size() - 1);
    if (wanted != index.get()) {
      page.set(1);
    }
    index.set(wanted);
    current.set(slides.get(wanted));
  }

  /// Selects a step's slide.
  public void show(StepId step) {
    show(indexOf(step));
  }

  /// Selects the next or previous page.
  public void turn(boolean forward) {
    int step = forward ? 1 : -1;
    if (page.get() != (forward ? pageCount() : 1)) {
      page.set(page.get() + step);
    } else if (forward || index.get() > 0) {
      show(index.get() + step);
      page.set(forward ? 1 : pageCount());
    }
  }

  /// Returns the zero-based index of a step.
  public int indexOf(StepId step) {
    return IntStream.range(0, slides.size())
        .filter(i -> slides.get(i).id().equals(step))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no slide of " + step));
  }
}
