package futago.ui.cluster;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Draws a [ResourceBlock]: icon, name and status.
final class ResourceBlockView {
  private ResourceBlockView() {}

  static HBox of(ResourceBlock block, Language language, String style) {
    Label title = Widgets.truncatingLabel(block.title(), "block-title");
    if (block.kind() == ResourceBlock.Kind.ADDRESS && !block.title().contains(":")) {
      // The block is narrower while it moves, but an IPv4 address is short enough to stay whole.
      Widgets.noShrink(title);
    }
    Label detail = Widgets.truncatingLabel(language.format(block.detail()), "block-detail");
    detail.setWrapText(block.kind() != ResourceBlock.Kind.ADDRESS);
    VBox labels = Widgets.growWidth(new VBox(title, detail));
    labels.setAlignment(Pos.CENTER_LEFT);
    HBox view =
        Widgets.styled(Widgets.row(8, icon(block.kind()).of(18), labels), "cluster-block", style);
    view.setAccessibleText(block.title() + ", " + detail.getText());
    Widgets.toggleStyle(view, "kind-address", block.kind() == ResourceBlock.Kind.ADDRESS);
    return view;
  }

  private static Icon icon(ResourceBlock.Kind kind) {
    return switch (kind) {
      case ADDRESS -> Icon.ADDRESS;
      case DATABASE -> Icon.DATABASE;
      case FILE_SYSTEM -> Icon.FOLDER;
      case DISK -> Icon.DISK;
      case OTHER -> Icon.RESOURCE;
    };
  }
}
