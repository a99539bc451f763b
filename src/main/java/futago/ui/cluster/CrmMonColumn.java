package futago.ui.cluster;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Terminal;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import javafx.scene.layout.VBox;

/// One node's `crm_mon`, under that node's prompt.
final class CrmMonColumn extends VBox {
  private static final int HIGHLIGHT_SECONDS = 8;

  private final Terminal terminal = Widgets.growHeight(new Terminal(0.64));
  private Optional<String> text = Optional.empty();
  private List<String> changed = List.of();
  private int secondsLeft;

  CrmMonColumn(String node, Language language) {
    var head =
        Widgets.row(
            8,
            Widgets.label(node + "# crm_mon -r", "mono", "crm-prompt"),
            Widgets.spacer(),
            Widgets.iconOnly(
                Icon.COPY,
                language.bind("ui.copy"),
                () -> text.ifPresent(Widgets::copy),
                "#crm-copy-" + node));
    Widgets.setChildren(
        Widgets.styled(this, "#crm-mon-" + node, "crm-column"),
        Widgets.styled(head, "crm-head"),
        terminal);
    setMinSize(0, 0);
    setPrefWidth(0);
  }

  /// Empty while the node's Pacemaker does not answer.
  Optional<CrmMonLines> lines() {
    return text.map(CrmMonLines::of);
  }

  void update(Optional<String> output) {
    Optional<CrmMonLines> before = lines();
    text = output;
    List<String> now = lines().flatMap(lines -> before.map(lines::changedSince)).orElse(List.of());
    if (!now.isEmpty()) {
      changed = now;
      secondsLeft = HIGHLIGHT_SECONDS;
    }
    draw();
  }

  void tick() {
    if (secondsLeft > 0 && --secondsLeft == 0) {
      changed = List.of();
      draw();
    }
  }

  private void draw() {
    terminal.show(lines().map(lines -> lines.styled(changed)).orElse(List.of()));
  }
}
