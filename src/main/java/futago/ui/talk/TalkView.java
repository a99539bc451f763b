package futago.ui.talk;

import futago.ui.probe.ProbeModel;
import futago.ui.talk.TalkPage.Build;
import futago.ui.talk.TalkPage.Concept;
import futago.ui.talk.TalkPage.Live;
import futago.ui.theme.Language;
import futago.ui.theme.ShrinkToFit;
import futago.ui.theme.Widgets;
import futago.ui.workshop.GuestBookTables;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// Shows the current slide of the talk.
public final class TalkView extends VBox {
  private static final double BOOK_WIDTH = 270;

  private final TalkModel model;
  private final Language language;
  private final TalkTexts texts;
  private final ConceptSlides concepts;
  private final BuildSlide builds;
  private final Region live;
  private final Label title = Widgets.wrappingLabel("", "#talk-title", "talk-title");
  private final Label lead = Widgets.wrappingLabel("", "#talk-lead", "talk-lead");
  private final Label hint = Widgets.wrappingLabel("", "#talk-hint", "faint");
  private final Label number = Widgets.noShrink(Widgets.label("", "#talk-number", "faint"));
  private final StackPane content = Widgets.growHeight(new StackPane());

  /// @param diagram the live cluster diagram
  /// @param probe the test client, whose result the closing slide shows
  /// @param simulated whether the nodes are simulated
  public TalkView(
      TalkModel model, Region diagram, ProbeModel probe, boolean simulated, Language language) {
    super(10);
    this.model = model;
    this.language = language;
    texts = new TalkTexts(model.work().slides(), language);
    var drawings = new Drawings(model.work().slides().plan().spec(), texts.membership(), language);
    concepts = new ConceptSlides(model, probe, simulated, drawings, language);
    builds = new BuildSlide(model, texts, drawings, language);
    live = liveSlide(diagram);
    content.setMinSize(0, 0);
    content.setPrefHeight(0);
    Widgets.setChildren(
        Widgets.styled(this, "#talk", "talk"),
        title,
        lead,
        content,
        Widgets.row(12, hint, Widgets.spacer(), number));
    setMinSize(0, 0);
    language.observe(
        this::draw,
        model.page(),
        model.build().results(),
        model.work().run().completedCount(),
        probe.state());
    language.observe(this::drawFooter, model.inputs());
  }

  private Region liveSlide(Region diagram) {
    var row = new HBox(12, Widgets.growWidth(diagram));
    model
        .live()
        .ifPresent(
            demo -> {
              var book =
                  new ShrinkToFit(
                      new VBox(
                          6,
                          Widgets.label(language.bind("workshop.book.title"), "section-title"),
                          new GuestBookTables(demo.book(), language)));
              book.setMinWidth(BOOK_WIDTH);
              row.getChildren().add(book);
            });
    return row;
  }

  private void draw() {
    TalkPage page = model.page().get();
    title.setText(texts.title(page));
    lead.setText(texts.lead(page));
    Widgets.toggleStyle(this, "opening-slide", page == Concept.TITLE);
    Widgets.toggleStyle(this, "step-slide", page instanceof Build build && !build.chapter());
    Region wanted =
        switch (page) {
          case Concept concept -> concepts.of(concept);
          case Build build -> builds.of(build);
          case Live _ -> live;
        };
    if (!content.getChildren().contains(wanted)) {
      Widgets.setChildren(content, wanted);
    }
  }

  private void drawFooter() {
    List<TalkPage> pages = model.pages();
    number.setText((pages.indexOf(model.page().get()) + 1) + " / " + pages.size());
    TalkModel.Click click = model.click();
    Widgets.toggleStyle(hint, "waiting", click == TalkModel.Click.WAIT);
    hint.setText(
        switch (click) {
          case TURN -> language.format("talk.click.turn", texts.title(model.next().orElseThrow()));
          case RUN -> language.format("talk.click.run");
          case TURN_WITHOUT_RUNNING -> language.format("talk.click.real-hosts");
          case WAIT ->
              model
                  .live()
                  .flatMap(LiveDemo::problem)
                  .map(why -> language.format("talk.click.problem", why))
                  .orElseGet(() -> language.format("talk.click.wait"));
          case END -> language.format("talk.click.end");
        });
  }
}
