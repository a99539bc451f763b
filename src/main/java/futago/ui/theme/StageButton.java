package futago.ui.theme;

import java.util.Locale;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;

/// One of a row of numbered buttons, for the wizard's pages and the build's stages.
public final class StageButton extends Button {
  /// What the circle shows.
  public enum State {
    WAITING,
    ACTIVE,
    DONE,
    FAILED
  }

  private final int number;
  private final StackPane circle = Widgets.styled(new StackPane(), "stage-circle");
  private Optional<State> shown = Optional.empty();

  public StageButton(int number, String id, Runnable select) {
    this.number = number;
    setGraphic(circle);
    setOnAction(_ -> select.run());
    Widgets.styled(this, id, "stage-button");
  }

  public void show(String title, State state, boolean selected) {
    setText(title);
    Widgets.toggleStyle(this, "open", selected);
    if (shown.equals(Optional.of(state))) {
      return;
    }
    shown = Optional.of(state);
    for (State each : State.values()) {
      Widgets.toggleStyle(this, "stage-" + each.name().toLowerCase(Locale.ROOT), each == state);
    }
    Widgets.setChildren(
        circle,
        switch (state) {
          case DONE -> Icon.CHECK.of(15);
          case FAILED -> Icon.FAILED.of(15);
          case WAITING, ACTIVE -> new Label(Integer.toString(number));
        });
  }
}
