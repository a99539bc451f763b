package futago.ui.drill;

import futago.operation.drill.Drill;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Menus;
import futago.ui.theme.Widgets;
import java.time.ZoneId;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.VBox;

/// The drill column next to the cluster diagram: a selector and the selected drill's page.
public final class DrillView extends VBox {

  private final DrillModel model;
  private final List<Drill> offered;
  private final Language language;
  private final MenuButton choice =
      Widgets.growWidth(Widgets.styled(new MenuButton(), "#drill-choice"));

  /// @param offered the drills that suit the cluster
  /// @param zone the user's time zone
  public DrillView(DrillModel model, List<Drill> offered, Language language, ZoneId zone) {
    super(8);
    this.model = model;
    this.offered = List.copyOf(offered);
    this.language = language;
    choice.setMaxWidth(Double.MAX_VALUE);
    Menus.fill(choice, () -> offered.stream().map(this::item).toList());
    Label title = Widgets.label("", "section-title");
    Button before =
        Widgets.iconOnly(Icon.PREVIOUS, language.bind("ui.drill.previous"), () -> turn(false));
    Button next =
        Widgets.iconOnly(
            Icon.NEXT, language.bind("ui.drill.next"), () -> turn(true), "#drill-next");
    Widgets.setChildren(
        this,
        Widgets.row(2, title, Widgets.spacer(), before, next),
        choice,
        Widgets.growHeight(new DrillPage(model, language, zone)));
    Widgets.styled(this, "card", "drill-view").setMinSize(0, 0);
    language.observe(
        () -> {
          int place = offered.indexOf(model.chosen().get()) + 1;
          title.setText(language.format("ui.drill.list", place, offered.size()));
          choice.setText(language.format(model.chosen().get().title()));
          choice.setDisable(model.isBusy());
          before.setDisable(model.isBusy() || place == 1);
          next.setDisable(model.isBusy() || place == offered.size());
        },
        model.chosen(),
        model.state());
  }

  /// Focuses the drill selector.
  public void focus() {
    choice.requestFocus();
  }

  /// Selects the next or previous drill.
  ///
  /// @return whether the selection changed
  public boolean turn(boolean forward) {
    int place = offered.indexOf(model.chosen().get()) + (forward ? 1 : -1);
    if (model.isBusy() || place < 0 || place >= offered.size()) {
      return false;
    }
    model.choose(offered.get(place));
    return true;
  }

  /// Closes the confirmation or the result, or stops the running drill.
  ///
  /// @return whether there was anything to close or stop
  public boolean cancel() {
    boolean left = model.cancel();
    if (left && !model.isBusy()) {
      focus();
    }
    return left;
  }

  private MenuItem item(Drill drill) {
    String last =
        model
            .history()
            .last(drill)
            .map(result -> DrillOutcome.summary(result, language))
            .orElseGet(() -> language.format("ui.drill.never"));
    return Menus.item(
        new Label(language.format(drill.title())),
        last,
        () -> model.choose(drill),
        "#drill-" + drill.id());
  }
}
