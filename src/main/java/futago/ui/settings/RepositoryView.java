package futago.ui.settings;

import futago.spec.BackupRepository.Kind;
import futago.ui.theme.Segments;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;

/// Creates the controls that edit a location, either in parts or as a URL.
final class RepositoryView {
  private final Form form;
  private final FormField field;
  private final String name;
  private final List<Kind> kinds;
  private final RepositoryInput input;

  /// @param name identifies the controls in tests
  /// @param kinds the choices, of which the first is preselected
  RepositoryView(Form form, FormField field, String name, List<Kind> kinds) {
    this.form = form;
    this.field = field;
    this.name = name;
    this.kinds = kinds;
    this.input = new RepositoryInput(form.model().text(field), kinds.getFirst());
  }

  RepositoryInput input() {
    return input;
  }

  Node kinds() {
    SegmentedButton buttons =
        Segments.of(
            kinds,
            kind -> form.language().bind(key(kind, "name")),
            input.kind(),
            input.kind()::set);
    kinds.forEach(
        kind -> buttons.getButtons().get(kinds.indexOf(kind)).setId(name + "-kind-" + kind.id()));
    return buttons;
  }

  Node parts() {
    ObservableValue<Boolean> remote = input.kind().map(kind -> kind != Kind.SHARE);
    var parts =
        new HBox(
            12,
            Widgets.showWhen(part("server", input.server()), remote),
            Widgets.showWhen(part("user", input.user()), remote),
            part("path", input.path()));
    // The location is invalid until its last part is typed, which must not unfold it.
    parts
        .focusWithinProperty()
        .addListener((_, _, typing) -> form.model().deferProblems(field, typing));
    return parts;
  }

  Node url() {
    return new CollapsibleSection(
        form, "#more-" + name + "-url", "ui.backup.url", field.path()::equals, form.field(field));
  }

  /// Describes the selected kind.
  ObservableValue<String> about() {
    return form.language().bindKey(() -> key(input.kind().get(), "about"), input.kind());
  }

  private VBox part(String part, StringProperty text) {
    // A share has only a path, and a repository host has the same parts as a NAS.
    ObservableValue<String> label =
        form.language()
            .bindKey(
                () -> key(input.kind().get() == Kind.S3 ? Kind.S3 : Kind.SFTP, part), input.kind());
    return Form.part("#" + name + "-" + part, label, text);
  }

  private static String key(Kind kind, String part) {
    return "ui.repository." + kind.id() + "." + part;
  }
}
