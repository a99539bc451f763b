package futago.ui.settings;

import futago.spec.BackupRepository.Kind;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Segments;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;

/// The backup section of the form, collapsed unless the spec configures backups.
final class BackupCard {
  private static final List<Kind> KINDS = List.of(Kind.SFTP, Kind.S3, Kind.SHARE, Kind.HOST);

  private final Form form;
  private final Language language;
  private final BackupAssistant assistant;
  private final RepositoryInput input;
  private final Value<Optional<BackupAssistant.TestResult>> result = new Value<>(Optional.empty());

  private BackupCard(Form form, BackupAssistant assistant) {
    this.form = form;
    this.language = form.language();
    this.assistant = assistant;
    this.input = new RepositoryInput(form.model().text(FormField.BACKUP));
  }

  static VBox of(Form form, BackupAssistant assistant) {
    return Form.card(
        new CollapsibleSection(
                form,
                "#more-backup",
                "stage.backup.title",
                path -> path.startsWith("backup"),
                new BackupCard(form, assistant).fields())
            .openWhen(form.model().spec(), spec -> spec.backup().isPresent()));
  }

  private VBox fields() {
    SegmentedButton kinds =
        Segments.of(
            KINDS, kind -> language.bind(key(kind, "name")), input.kind(), input.kind()::set);
    KINDS.forEach(
        kind -> kinds.getButtons().get(KINDS.indexOf(kind)).setId("backup-kind-" + kind.id()));
    ObservableValue<Boolean> remote = input.kind().map(kind -> kind != Kind.SHARE);
    return new VBox(
        10,
        kinds,
        Widgets.wrappingLabel(textOfKind("about"), "remedy"),
        new HBox(
            12,
            Widgets.showWhen(part("server", input.server()), remote),
            Widgets.showWhen(part("user", input.user()), remote),
            part("path", input.path())),
        Widgets.showWhen(identity(), isNeeded(FormField.BACKUP_IDENTITY, Kind::usesSsh)),
        Widgets.showWhen(
            form.field(FormField.BACKUP_REGION),
            isNeeded(FormField.BACKUP_REGION, kind -> kind == Kind.S3)),
        form.grid(
            List.of(60, 20, 20), FormField.BACKUP, FormField.BACKUP_DAYS, FormField.BACKUP_AT),
        Widgets.wrappingLabel(language.bind("ui.backup.form"), "remedy"),
        test());
  }

  private static String key(Kind kind, String part) {
    return "ui.repository." + kind.id() + "." + part;
  }

  private ObservableValue<String> textOfKind(String part) {
    return language.bindKey(() -> key(input.kind().get(), part), input.kind());
  }

  private VBox part(String name, StringProperty text) {
    TextField field = Widgets.styled(new TextField(), "#backup-" + name);
    field.textProperty().bindBidirectional(text);
    // A share has only a path, and a repository host has the same parts as a NAS.
    ObservableValue<String> label =
        language.bindKey(
            () -> key(input.kind().get() == Kind.S3 ? Kind.S3 : Kind.SFTP, name), input.kind());
    field.accessibleTextProperty().bind(label);
    VBox box = Widgets.growWidth(new VBox(3, Widgets.label(label, "field-name"), field));
    box.setPrefWidth(0);
    return box;
  }

  /// A field that has a value stays visible, so that it can be cleared.
  private ObservableValue<Boolean> isNeeded(FormField field, Predicate<Kind> needs) {
    return input
        .kind()
        .flatMap(
            kind -> form.model().text(field).map(typed -> needs.test(kind) || !typed.isEmpty()));
  }

  private VBox identity() {
    StringProperty file = form.model().text(FormField.BACKUP_IDENTITY);
    Label publicKey = Widgets.wrappingLabel("", "#backup-public-key", "md-block");
    var created =
        new VBox(
            4,
            Widgets.wrappingLabel(language.bind("ui.backup.key.authorize")),
            publicKey,
            Widgets.button(
                Icon.COPY.of(14),
                language.bind("ui.copy"),
                () -> Widgets.copy(publicKey.getText()),
                "link"));
    file.addListener((_, _, _) -> publicKey.setText(""));
    return new VBox(
        6,
        form.field(FormField.BACKUP_IDENTITY),
        Widgets.showWhen(
            Widgets.wrappingLabel(
                language.bind("ui.backup.key.missing"), "#backup-key-missing", "check-warn"),
            file.isEmpty().and(form.model().text(FormField.BACKUP).isNotEmpty())),
        Widgets.row(
            8,
            Widgets.button(
                language.bind("ui.backup.key.create"),
                () -> createKey(file, publicKey),
                "#backup-create-key",
                "small"),
            Widgets.button(
                language.bind("ui.backup.key.browse"),
                () -> assistant.chooseKey().map(Path::toString).ifPresent(file::set),
                "#backup-browse",
                "small")),
        Widgets.showWhen(created, publicKey.textProperty().isNotEmpty()));
  }

  private void createKey(StringProperty file, Label publicKey) {
    try {
      BackupAssistant.Key key = assistant.createKey(form.model().text(FormField.NAME).get());
      file.set(key.file().toString());
      publicKey.setText(key.publicKey());
    } catch (IOException e) {
      fail(Message.of("ui.backup.key.not-created", e.toString()));
    }
  }

  private HBox test() {
    Button button =
        Widgets.button(language.bind("ui.backup.test"), () -> {}, "#backup-test", "small");
    button.setOnAction(_ -> test(button));
    Label outcome = Widgets.growWidth(Widgets.wrappingLabel("", "#backup-test-result"));
    language.observe(
        () -> {
          Stream<Message> messages =
              button.isDisable()
                  ? Stream.of(Message.of("ui.backup.testing"))
                  : result.get().stream().flatMap(each -> each.messages().stream());
          outcome.setText(messages.map(language::format).collect(Collectors.joining("\n")));
          Widgets.toggleStyle(
              outcome,
              "check-good",
              result.get().filter(BackupAssistant.TestResult::usable).isPresent());
          Widgets.toggleStyle(
              outcome, "check-bad", result.get().filter(each -> !each.usable()).isPresent());
        },
        result,
        button.disableProperty());
    form.model().draftJson().addListener((_, _, _) -> result.set(Optional.empty()));
    return new HBox(10, button, outcome);
  }

  private void test(Button button) {
    form.model().validateAll();
    Optional<ClusterSpec> spec =
        form.model().spec().get().filter(each -> each.backup().isPresent());
    if (spec.isEmpty()) {
      fail(Message.of("ui.backup.test.incomplete"));
      return;
    }
    result.set(Optional.empty());
    button.setDisable(true);
    assistant.test(
        spec.get(),
        tested -> {
          button.setDisable(false);
          // The result says nothing about settings that were changed during the test.
          result.set(Optional.of(tested).filter(_ -> form.model().spec().get().equals(spec)));
        });
  }

  private void fail(Message why) {
    result.set(Optional.of(new BackupAssistant.TestResult(false, List.of(why))));
  }
}
