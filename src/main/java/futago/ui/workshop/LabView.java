package futago.ui.workshop;

import futago.practice.workshop.LabLifecycle;
import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The page that starts the practice lab: its progress, or what is missing on this computer.
public final class LabView extends StackPane {
  private static final double WIDTH = 680;
  private static final int MESSAGES_SHOWN = 6;

  private final LabModel model;
  private final Language language;
  private final Runnable back;
  private final VBox card = Widgets.styled(new VBox(12), "#lab", "card");

  /// @param back leaves the page; the lab goes on starting
  public LabView(LabModel model, Language language, Runnable back) {
    this.model = model;
    this.language = language;
    this.back = back;
    card.setMaxSize(WIDTH, USE_PREF_SIZE);
    getChildren().add(card);
    language.observe(this::draw, model.state());
  }

  private void draw() {
    Widgets.setChildren(card, Widgets.label(language.format("ui.welcome.lab"), "slide-title"));
    HBox buttons =
        Widgets.row(
            8,
            Widgets.spacer(),
            Widgets.button(language.bind("workshop.lab.back"), back, "#lab-back"));
    switch (model.state().get()) {
      case LabModel.State.Blocked(LabLifecycle.Obstacle obstacle) -> {
        add(Widgets.wrappingLabel(language.format(obstacle.why()), "#lab-obstacle"));
        obstacle
            .command()
            .ifPresent(command -> {
              add(Widgets.wrappingLabel(command, "#lab-command", "md-block"));
              buttons
                  .getChildren()
                  .addAll(
                      Widgets.button(
                          language.bind("ui.copy"), () -> Widgets.copy(command), "#lab-copy"),
                      retry("ui.conflict.look"));
            });
      }
      case LabModel.State.Starting starting -> {
        add(
            Widgets.wrappingLabel(language.format("workshop.lab.starting")),
            bar(starting.progress()));
        List<String> all = starting.messages();
        Label messages =
            Widgets.wrappingLabel(
                String.join(
                    "\n", all.subList(Math.max(0, all.size() - MESSAGES_SHOWN), all.size())),
                "#lab-messages",
                "faint");
        messages.setPrefHeight(140);
        messages.setAlignment(Pos.TOP_LEFT);
        add(messages);
        buttons
            .getChildren()
            .add(Widgets.button(language.bind("ui.cancel"), model::shutDown, "#lab-cancel"));
      }
      case LabModel.State.Deleting _ ->
          add(
              Widgets.wrappingLabel(language.format("workshop.lab.deleting")),
              bar(ProgressBar.INDETERMINATE_PROGRESS));
      case LabModel.State.Failed(Message why) -> {
        add(Widgets.wrappingLabel(language.format(why), "#lab-failure", "field-problem"));
        buttons.getChildren().add(retry("ui.run.retry"));
      }
      case LabModel.State.Off _, LabModel.State.Running _ -> {
        add(Widgets.wrappingLabel(language.format("workshop.lab.off")));
        buttons.getChildren().add(retry("ui.welcome.lab.button"));
      }
    }
    add(buttons);
  }

  private Button retry(String label) {
    return Widgets.button(
        language.bind(label), () -> model.start(language.locale().get()), "#lab-start", "primary");
  }

  private static ProgressBar bar(double progress) {
    ProgressBar bar =
        Widgets.styled(new ProgressBar(progress), "#lab-progress", "operation-progress");
    bar.setMaxWidth(Double.MAX_VALUE);
    return bar;
  }

  private void add(Node... parts) {
    card.getChildren().addAll(parts);
  }
}
