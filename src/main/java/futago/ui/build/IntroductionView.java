package futago.ui.build;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.function.IntFunction;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The talk's introduction, with which the build of a new cluster opens.
final class IntroductionView extends VBox {
  /// @param pages draws a page, from 0
  IntroductionView(WorkModel model, Language language, IntFunction<Region> pages) {
    super(6);
    Widgets.styled(this, "#introduction").setMinSize(0, 0);
    setPrefHeight(0);
    language.observe(
        () -> {
          getChildren().clear();
          model
              .introduction()
              .get()
              .ifPresent(page ->
                  Widgets.setChildren(
                      this, head(model, language, page), Widgets.growHeight(pages.apply(page))));
        },
        model.introduction());
  }

  private static Region head(WorkModel model, Language language, int page) {
    Region back =
        Widgets.iconOnly(
            Icon.PREVIOUS,
            language.bind("ui.slide.previous"),
            () -> model.turn(false),
            "#introduction-previous");
    back.setDisable(page == 0);
    return Widgets.row(
        6,
        Widgets.label(
            language.format("ui.introduction", page + 1, WorkModel.INTRODUCTION_PAGES),
            "slide-place"),
        Widgets.label(language.format("ui.slide.from-talk"), "origin", "from-talk"),
        Widgets.spacer(),
        Widgets.button(
            language.bind("ui.introduction.skip"),
            model::skipIntroduction,
            "#introduction-skip",
            "link"),
        back,
        Widgets.iconOnly(
            Icon.NEXT,
            language.bind("ui.slide.next"),
            () -> model.turn(true),
            "#introduction-next"));
  }
}
