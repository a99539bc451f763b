package futago.ui.talk;

import futago.ui.slide.Layer;
import futago.ui.slide.StackDrawing;
import futago.ui.theme.Language;
import futago.ui.theme.Segments;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.animation.PauseTransition;
import javafx.beans.property.StringProperty;
import javafx.geometry.Pos;
import javafx.scene.control.TextField;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.controlsfx.control.SegmentedButton;

/// The content of the title slide. Its controls appear only when the mouse moves, because the
/// audience should not see them.
final class TitleSlide extends StackPane {
  private static final Duration CONTROLS_SHOWN = Duration.seconds(4);

  TitleSlide(TalkModel model, Credits credits, boolean simulated, Language language) {
    var slide =
        new VBox(
            8,
            Widgets.growHeight(
                new StackDrawing(model.work().slides().plan(), language)
                    .upTo(Layer.PACEMAKER, true)),
            Widgets.showWhen(
                Widgets.wrappingLabel(credits.speaker(), "#talk-speaker", "talk-point"),
                credits.speaker().isNotEmpty()),
            Widgets.wrappingLabel(language.format("talk.credits.origin"), "talk-note"),
            Widgets.wrappingLabel(
                language.format(simulated ? "talk.credits.simulated" : "talk.credits.real"),
                "talk-note"));
    slide.setAlignment(Pos.CENTER);
    VBox controls = controls(model, credits, language);
    controls.setVisible(false);
    var idle = new PauseTransition(CONTROLS_SHOWN);
    idle.setOnFinished(_ -> controls.setVisible(controls.isHover() || controls.isFocusWithin()));
    setOnMouseMoved(_ -> {
      controls.setVisible(true);
      idle.playFromStart();
    });
    getChildren().addAll(slide, controls);
    setAlignment(controls, Pos.BOTTOM_CENTER);
    setMinSize(0, 0);
  }

  private VBox controls(TalkModel model, Credits credits, Language language) {
    SegmentedButton versions =
        Segments.of(
            List.of(true, false),
            brief -> language.bind(brief ? "talk.version.brief" : "talk.version.full"),
            model.brief(),
            model.brief()::set);
    Widgets.setShown(versions, model.offersBriefVersion());
    versions.getButtons().getFirst().setId("talk-brief");
    versions.getButtons().getLast().setId("talk-full");
    var controls =
        new VBox(
            10,
            Widgets.row(
                10,
                Widgets.noShrink(versions),
                field(credits.speaker(), "talk.credits.speaker", "#talk-speaker-field", language),
                field(credits.link(), "talk.credits.link", "#talk-link-field", language)),
            Widgets.wrappingLabel(language.format("talk.keys"), "faint"));
    controls.setMaxHeight(USE_PREF_SIZE);
    return Widgets.styled(controls, "#talk-controls", "card");
  }

  private TextField field(StringProperty text, String name, String id, Language language) {
    TextField field = Widgets.growWidth(Widgets.styled(new TextField(), id));
    field.textProperty().bindBidirectional(text);
    field.setPromptText(language.format(name));
    field.setAccessibleText(language.format(name));
    field.setOnAction(_ -> requestFocus());
    return field;
  }
}
