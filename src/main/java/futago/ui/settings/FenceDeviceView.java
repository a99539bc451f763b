package futago.ui.settings;

import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.VBox;

/// The form section for a host's fence device: its kind and the fields of that kind.
final class FenceDeviceView {
  private FenceDeviceView() {}

  static VBox of(int node, Form form) {
    Language language = form.language();
    ObservableValue<FenceDeviceKind> kind = form.model().fenceDeviceKind(node);
    FieldView agent = form.field(FormField.fenceAgent(node));
    // Detach the agent's message: a fence device on only one node is an error even while that field
    // is hidden.
    var root = new VBox(10, choice(node, form, agent.detachProblemLabel()), agent);
    for (String option : FenceDeviceKind.OPTIONS) {
      ObservableValue<String> name =
          language.bindText(
              () -> kind.getValue().nameOf(option).map(language::format).orElse(option), kind);
      FieldView field = form.field(FormField.fenceOption(node, option), name);
      root.getChildren()
          .add(Widgets.showWhen(field, kind.map(now -> now.nameOf(option).isPresent())));
    }
    FieldView more = form.field(FormField.fenceExtraOptions(node));
    FieldView secret = form.field(FormField.fenceSecret(node));
    root.getChildren().addAll(more, secret);
    Widgets.showWhen(agent, kind.map(FenceDeviceKind.OTHER::equals));
    Widgets.showWhen(more, kind.map(now -> !now.equals(FenceDeviceKind.NONE)));
    Widgets.showWhen(secret, kind.map(FenceDeviceKind.OTHER::equals));
    return root;
  }

  private static VBox choice(int node, Form form, Label problem) {
    Language language = form.language();
    ObservableValue<FenceDeviceKind> chosen = form.model().fenceDeviceKind(node);
    MenuButton menu = Widgets.styled(new MenuButton(), "#switch-" + node, "choice");
    menu.setMaxWidth(Double.MAX_VALUE);
    menu.textProperty().bind(language.bindKey(() -> chosen.getValue().title(), chosen));
    var group = new ToggleGroup();
    for (FenceDeviceKind kind : FenceDeviceKind.ALL) {
      var item = new RadioMenuItem();
      item.setId("switch-" + node + "-" + kind.agent());
      item.textProperty().bind(language.bind(kind.title()));
      item.setToggleGroup(group);
      item.setSelected(kind.equals(chosen.getValue()));
      item.setOnAction(_ -> form.model().choose(node, kind));
      chosen.addListener((_, _, now) -> item.setSelected(kind.equals(now)));
      menu.getItems().add(item);
    }
    Label title = form.host(node, "field-group");
    title.setLabelFor(menu);
    menu.accessibleTextProperty()
        .bind(
            language.bindText(
                () -> title.getText() + ", " + menu.getText(),
                title.textProperty(),
                menu.textProperty()));
    return new VBox(3, title, menu, problem);
  }
}
