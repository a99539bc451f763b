package futago.ui.workshop;

import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;

/// A button that runs SQL on the database. In a split brain, there is one button for each node.
final class NodeButtons extends FlowPane {
  private final GuestBookModel model;
  private final Consumer<String> action;
  private List<String> drawn;

  /// @param id the id of the single button, and the prefix of the ids of two
  /// @param single the message key of the label of the single button
  /// @param perNode the message key of a label that names the node
  /// @param action receives the node
  NodeButtons(
      GuestBookModel model,
      Language language,
      String id,
      String single,
      String perNode,
      Consumer<String> action) {
    super(6, 4);
    this.model = model;
    this.action = action;
    Button only = Widgets.button(language.bind(single), this::fireIfEnabled, id, "small");
    model
        .state()
        .subscribe(state -> {
          List<String> nodes = state.answering().stream().sorted().toList();
          only.setDisable(nodes.isEmpty());
          List<String> wanted = nodes.size() > 1 ? nodes : List.of();
          if (!wanted.equals(drawn)) {
            drawn = wanted;
            getChildren()
                .setAll(
                    wanted.isEmpty()
                        ? List.of(only)
                        : wanted.stream()
                            .map(node ->
                                Widgets.button(
                                    language.bind(perNode, node),
                                    () -> action.accept(node),
                                    id + "-" + node,
                                    "small"))
                            .toList());
          }
        });
  }

  /// Runs the action if exactly one database answers.
  void fireIfEnabled() {
    Set<String> nodes = model.state().get().answering();
    if (nodes.size() == 1 && !isDisabled()) {
      action.accept(nodes.iterator().next());
    }
  }
}
