package futago.ui.build;

import futago.command.Inspection;
import futago.engine.Plan;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;

/// A node's prompt, with the slides' commands as suggestions.
final class PromptView extends HBox {
  private final NodeShell shell;
  private final TextField field = Widgets.growWidth(new TextField());
  private final List<String> history = new ArrayList<>();
  private int recalled;

  PromptView(NodeShell shell, String node, Plan plan, Language language) {
    super(4);
    this.shell = shell;
    Label sign =
        Widgets.label(shell.user().map(user -> user.equals("root") ? "#" : user + "$"), "mono");
    Widgets.styled(field, "#prompt-" + node, "mono");
    field
        .promptTextProperty()
        .bind(
            language.bindKey(
                () -> shell.isRunning() ? "ui.prompt.running" : "ui.prompt", shell.running()));
    shell.running().subscribe(_ -> Widgets.toggleStyle(field, "running", shell.isRunning()));
    field.accessibleTextProperty().bind(language.bind("ui.prompt.name", node));
    field.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
    MenuButton suggestions = Widgets.styled(new MenuButton(), "#suggestions-" + node);
    suggestions.textProperty().bind(language.bind("ui.prompt.suggestions"));
    suggestions.setPopupSide(Side.TOP);
    suggestionsOf(plan).forEach(command -> suggestions.getItems().add(item(command)));
    Widgets.setChildren(this, Widgets.noShrink(sign), field, Widgets.noShrink(suggestions));
    Widgets.styled(this, "pane-prompt").setAlignment(Pos.CENTER_LEFT);
  }

  private static List<String> suggestionsOf(Plan plan) {
    Stream<String> results =
        plan.steps().stream()
            .flatMap(step -> step.inspections(plan.act()).stream())
            .map(Inspection::asRoot);
    return Stream.concat(results, Stream.of("tail /var/log/ha-log")).distinct().toList();
  }

  private MenuItem item(String command) {
    var item = new MenuItem(command);
    item.setMnemonicParsing(false);
    item.setOnAction(_ -> {
      field.setText(command);
      field.requestFocus();
      field.end();
    });
    return item;
  }

  private void key(KeyEvent event) {
    boolean stops =
        event.getCode() == KeyCode.ESCAPE
            || (event.getCode() == KeyCode.C && event.isControlDown());
    if (stops && shell.isRunning()) {
      shell.stop();
    } else if (event.getCode() == KeyCode.ENTER) {
      enter();
    } else if (event.getCode() == KeyCode.UP || event.getCode() == KeyCode.DOWN) {
      recall(event.getCode() == KeyCode.UP ? -1 : 1);
    } else {
      return;
    }
    event.consume();
  }

  private void enter() {
    // A Japanese input method types a full-width space.
    String command = field.getText().replace('\u3000', ' ').strip();
    if (!command.isEmpty() && !shell.isRunning()) {
      history.add(command);
      recalled = history.size();
      field.clear();
      shell.run(command);
    }
  }

  private void recall(int step) {
    recalled = Math.clamp(recalled + (long) step, 0, history.size());
    field.setText(recalled < history.size() ? history.get(recalled) : "");
    field.end();
  }
}
