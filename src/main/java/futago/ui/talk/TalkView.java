package futago.ui.talk;

import futago.text.Message;
import futago.ui.cluster.DiagramModel;
import futago.ui.diagram.Diagram;
import futago.ui.diagram.DiagramView;
import futago.ui.talk.TalkPage.Build;
import futago.ui.talk.TalkPage.Concept;
import futago.ui.talk.TalkPage.Live;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// Shows the current slide of the talk.
public final class TalkView extends VBox {
  private final TalkModel model;
  private final Language language;
  private final TalkTexts texts;
  private final ConceptSlides concepts;
  private final BuildSlide builds;
  private final Optional<DiagramView> diagram;
  private final ImprovisationKeys keys;
  private final Label title = Widgets.wrappingLabel("", "#talk-title", "talk-title");
  private final Label lead = Widgets.label("", "#talk-lead", "talk-lead");
  private final Label hint = Widgets.label("", "#talk-hint", "talk-note");
  private final Label number = Widgets.noShrink(Widgets.label("", "#talk-number", "talk-note"));
  private final StackPane content = Widgets.growHeight(new StackPane());
  private List<Object> drawnConcept = List.of();

  /// @param simulated whether the nodes are simulated
  /// @param reducedMotion whether animations are disabled
  public TalkView(
      TalkModel model,
      Credits credits,
      boolean simulated,
      Language language,
      BooleanSupplier reducedMotion) {
    super(6);
    this.model = model;
    this.language = language;
    texts = new TalkTexts(model.work().slides(), language);
    var drawings = new Drawings(model.work().slides().plan().spec(), language);
    concepts = new ConceptSlides(model, credits, simulated, drawings, language);
    builds = new BuildSlide(model, language);
    diagram =
        model.live().map(demo -> new DiagramView(language, demo.diagram().clock(), reducedMotion));
    model.live().map(LiveDemo::diagram).ifPresent(this::follow);
    keys = new ImprovisationKeys(model, language);
    lead.setWrapText(true);
    content.setMinSize(0, 0);
    content.setPrefHeight(0);
    Widgets.setChildren(
        Widgets.styled(this, "#talk", "talk"),
        title,
        lead,
        content,
        keys,
        Widgets.row(12, hint, Widgets.spacer(), number));
    setMinSize(0, 0);
    Widgets.everySecond(this, this::drawFooter);
    language.observe(this::draw, model.changes(), model.work().run().completedCount());
  }

  /// Runs the action of a key with which the speaker improvises, and returns whether it has one.
  public boolean improvise(KeyCode key) {
    return keys.handle(key);
  }

  private void follow(DiagramModel live) {
    live.diagram().addListener((_, _, _) -> drawDiagram());
    live.addWriteListener(node ->
        diagram.filter(_ -> frozenPicture().isEmpty()).ifPresent(view -> view.showWrite(node)));
    Widgets.everySecond(this, live::tick);
  }

  private void draw() {
    TalkPage page = model.page();
    title.setText(Phrases.unbroken(texts.title(page)));
    drawLead(page);
    Widgets.toggleStyle(this, "opening-slide", page == Concept.TITLE);
    List<Object> concept =
        page instanceof Concept ? List.of(page, language.locale().get()) : List.of();
    // The title slide has controls, which must survive a change that they cause.
    if (concept.isEmpty() || !concept.equals(drawnConcept)) {
      Region wanted =
          switch (page) {
            case Concept slide -> concepts.of(slide);
            case Build build -> builds.of(build);
            case Live _ -> diagram.orElseThrow();
          };
      if (!content.getChildren().contains(wanted)) {
        Widgets.setChildren(content, wanted);
      }
    }
    drawnConcept = concept;
    drawDiagram();
    drawFooter();
  }

  private void drawLead(TalkPage page) {
    List<Message> failure = model.progress().failure;
    Optional<Message> result =
        page instanceof Live slide
            ? model
                .progress()
                .improvised
                .or(() ->
                    Optional.ofNullable(model.progress().outcomes.get(slide))
                        .map(LiveScript.Outcome::sentence))
            : Optional.empty();
    lead.setText(
        Phrases.unbroken(
            failure.isEmpty()
                ? result.map(language::format).orElseGet(() -> texts.lead(page))
                : failure.stream().map(language::format).collect(Collectors.joining(" "))));
    Widgets.toggleStyle(lead, "result", result.isPresent());
    Widgets.toggleStyle(lead, "failed", !failure.isEmpty());
  }

  private void drawDiagram() {
    if (model.page() instanceof Live) {
      frozenPicture()
          .or(() -> model.live().flatMap(LiveDemo::picture))
          .ifPresent(diagram.orElseThrow()::show);
    }
  }

  /// The diagram as it was when the speaker left the slide, if that has happened.
  private Optional<Diagram> frozenPicture() {
    return model.page() instanceof Live slide
        ? Optional.ofNullable(model.progress().pictures.get(slide))
        : Optional.empty();
  }

  private void drawFooter() {
    List<TalkPage> pages = model.pages();
    number.setText((pages.indexOf(model.page()) + 1) + " / " + pages.size());
    TalkModel.Click click = model.click();
    Widgets.toggleStyle(
        hint, "waiting", click == TalkModel.Click.WAIT || click == TalkModel.Click.SKIP);
    hint.setText(
        switch (click) {
          case TURN -> language.format("talk.click.turn", texts.title(model.next().orElseThrow()));
          case RUN ->
              model.page() instanceof Live slide
                  ? language.format("talk.click.turn", texts.action(slide))
                  : language.format("talk.click.run");
          case TURN_WITHOUT_RUNNING -> language.format("talk.click.real-hosts");
          case TURN_AFTER_FAILURE ->
              language.format("talk.click.failed", texts.title(model.next().orElseThrow()));
          case WAIT -> language.format(model.waitingFor());
          case SKIP -> language.format("talk.click.skip", model.waitingFor());
          case END -> language.format("talk.click.end");
        });
  }
}
