package futago.ui.operations;

import futago.command.Secret;
import futago.operation.importing.ImportRequest;
import futago.operation.importing.ImportRequest.Choice;
import futago.operation.importing.ImportRequest.Mode;
import futago.operation.importing.catalog.Exclusions;
import futago.operation.importing.source.ServerUri;
import futago.ui.plan.OperationPanel;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Language;
import futago.ui.theme.Scrolling;
import futago.ui.theme.Widgets;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The form of an import, its three steps, and the panel with their findings and results.
public final class ImportView extends VBox {
  private static final Map<Choice, String> LABELS =
      Map.of(
          Choice.KEEP_UNLOGGED, "import.form.keep-unlogged",
          Choice.DROP_OIDS, "import.form.drop-oids",
          Choice.WRITABLE, "import.form.writable",
          Choice.WRITERS_STOPPED, "import.form.writers-stopped");

  private final ImportModel model;
  private final Language language;
  private final FileDialogs files;
  private final TextField source = Widgets.styled(new TextField(), "#import-source");
  private final PasswordField password = Widgets.styled(new PasswordField(), "#import-password");
  private final TextField databases = Widgets.styled(new TextField(), "#import-databases");
  private final TextField newName = Widgets.styled(new TextField(), "#import-name");
  private final TextField locale = Widgets.styled(new TextField(), "#import-locale");
  private final TextField schemas = Widgets.styled(new TextField(), "#import-excluded-schemas");
  private final TextField extensions =
      Widgets.styled(new TextField(), "#import-excluded-extensions");
  private final Map<Choice, CheckBox> choices = new EnumMap<>(Choice.class);

  public ImportView(ImportModel model, FileDialogs files, Language language) {
    super(8);
    this.model = model;
    this.files = files;
    this.language = language;
    source.setPromptText("postgresql://postgres@old-server:5432");
    source
        .textProperty()
        .addListener((_, before, after) -> {
          // A password that is being typed is not complete until the focus leaves the field.
          if (!after.startsWith(before) || after.length() > before.length() + 1) {
            Platform.runLater(this::hidePassword);
          }
        });
    source.focusedProperty().addListener((_, _, _) -> hidePassword());
    databases.promptTextProperty().bind(language.bind("import.form.databases.prompt"));
    newName.promptTextProperty().bind(language.bind("import.form.unchanged"));
    locale.promptTextProperty().bind(language.bind("import.form.unchanged"));

    var sourceRow =
        new HBox(
            8,
            field("import.form.source", source),
            button("import.form.choose", this::chooseFile, "#import-choose"));
    sourceRow.setAlignment(Pos.BOTTOM_LEFT);
    ToggleButton more = Widgets.sectionToggle(language.bind("import.form.more"), "#import-options");
    var form =
        new VBox(
            8,
            sourceRow,
            new HBox(
                12,
                field("import.form.password", password),
                field("import.form.databases", databases)),
            new HBox(more),
            Widgets.showWhen(options(), more.selectedProperty()),
            buttons());
    language.observe(() -> form.setDisable(model.operation().isBusy()), model.operation().state());
    Widgets.setChildren(this, form, OperationPanel.of("import", model.operation(), language));
  }

  /// Brings the form into view, and moves the focus to its first field.
  public void reveal() {
    Scrolling.to(this);
    source.requestFocus();
  }

  private VBox options() {
    var options =
        new VBox(
            6,
            new HBox(12, field("import.form.name", newName), field("import.form.locale", locale)),
            new HBox(
                12,
                field("import.form.schemas", schemas),
                field("import.form.extensions", extensions)));
    for (Choice choice : Choice.values()) {
      CheckBox box =
          Widgets.styled(new CheckBox(), "#" + LABELS.get(choice).replace(".form.", "-"));
      box.textProperty().bind(language.bind(LABELS.get(choice)));
      box.setWrapText(true);
      choices.put(choice, box);
      options.getChildren().add(box);
    }
    return options;
  }

  private FlowPane buttons() {
    var row =
        new FlowPane(
            8,
            6,
            step("import.form.check", Mode.CHECK, "#import-check"),
            step("import.form.rehearse", Mode.REHEARSE, "#import-rehearse"),
            step("import.form.move", Mode.MOVE, "#import-move"),
            step("import.form.cancel", Mode.CANCEL, "#import-cancel"));
    if (model.hasOldServer()) {
      row.getChildren()
          .add(
              button(
                  "import.form.practice",
                  () -> model.startOldServer(login -> fill(login.uri(), login.password())),
                  "#import-practice"));
    }
    return row;
  }

  private Button step(String key, Mode mode, String id) {
    Button button = button(key, () -> model.start(mode, input()), id);
    button.disableProperty().bind(source.textProperty().isEmpty());
    return button;
  }

  private Button button(String key, Runnable action, String id) {
    return Widgets.button(language.bind(key), action, id, "small");
  }

  private VBox field(String key, TextField input) {
    input.accessibleTextProperty().bind(language.bind(key));
    return Widgets.growWidth(new VBox(3, Widgets.label(language.bind(key), "field-name"), input));
  }

  private void chooseFile() {
    var request =
        new FileDialogs.ChooserRequest(
            language.format("import.card"), "", Optional.empty(), List.of());
    files.open(request, getScene().getWindow()).ifPresent(file -> source.setText(file.toString()));
  }

  /// Providers hand out URIs that contain the password, which must not stay on the screen.
  private void hidePassword() {
    String typed = source.getText();
    ServerUri.passwordIn(typed).ifPresent(found -> fill(ServerUri.withoutPassword(typed), found));
  }

  private void fill(String uri, Secret secret) {
    source.setText(uri);
    source.end();
    password.setText(new String(secret.reveal(), StandardCharsets.UTF_8));
  }

  private ImportRequest.Typed input() {
    return new ImportRequest.Typed(
        source.getText(),
        Optional.of(password.getText()).filter(text -> !text.isEmpty()).map(Secret::of),
        namesIn(databases),
        textOf(newName),
        textOf(locale),
        choices.keySet().stream()
            .filter(choice -> choices.get(choice).isSelected())
            .collect(Collectors.toSet()),
        new Exclusions(namesIn(schemas), namesIn(extensions)));
  }

  private static Optional<String> textOf(TextField field) {
    return Optional.of(field.getText().strip()).filter(text -> !text.isEmpty());
  }

  private static List<String> namesIn(TextField field) {
    return Stream.of(field.getText().split("[,、，]"))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .toList();
  }
}
