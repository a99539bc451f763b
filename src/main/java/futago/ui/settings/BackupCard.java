package futago.ui.settings;

import futago.spec.BackupRepository.Kind;
import futago.spec.ClusterSpec;
import futago.text.FileErrors;
import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// The question of where the backups go, with the fields of each kind of repository.
final class BackupCard {
  private static final List<Kind> KINDS = List.of(Kind.SFTP, Kind.S3, Kind.SHARE, Kind.HOST);

  private final Form form;
  private final Language language;
  private final BackupAssistant assistant;
  private final RepositoryView view;
  private final RepositoryInput input;
  private final TestRow test;

  private BackupCard(Form form, BackupAssistant assistant) {
    this.form = form;
    this.language = form.language();
    this.assistant = assistant;
    this.view = new RepositoryView(form, FormField.BACKUP, "backup", KINDS);
    this.input = view.input();
    this.test = new TestRow(form, "#backup-test", "ui.backup.test", this::test);
  }

  static VBox of(Form form, BackupAssistant assistant) {
    ConnectModel model = form.model();
    Language language = form.language();
    Safeguards safeguards = model.safeguards();
    Label obstacle =
        Widgets.wrappingLabel(
            language.bindText(
                () -> safeguards.witnessObstacle().map(language::format).orElse(""),
                model.draftJson(),
                safeguards.protection,
                model.check(0),
                model.check(ConnectModel.WITNESS)),
            "#backup-obstacle",
            "check-bad");
    var question =
        new Question<>(language, "backups", safeguards.backups)
            .answer(
                Safeguards.Backups.WITNESS,
                Widgets.showWhen(obstacle, obstacle.textProperty().isNotEmpty()))
            .answer(Safeguards.Backups.ELSEWHERE, new BackupCard(form, assistant).fields())
            .answer(Safeguards.Backups.NONE);
    var schedule =
        new CollapsibleSection(
            form,
            "#more-schedule",
            "wizard.more-schedule",
            path -> path.matches("backup\\.(keepDays|at)"),
            form.grid(List.of(50, 50), FormField.BACKUP_DAYS, FormField.BACKUP_AT));
    question
        .getChildren()
        .add(Widgets.showWhen(schedule, safeguards.backups.isNotEqualTo(Safeguards.Backups.NONE)));
    return question;
  }

  /// Warns of SFTP on hosts that cannot use it, and preselects a share for them.
  private Label sftpWarning() {
    ConnectModel model = form.model();
    BooleanBinding lacksSftp =
        Bindings.createBooleanBinding(
            model.safeguards()::lacksSftp, model.check(0), model.text(FormField.VERSION));
    lacksSftp.addListener((_, _, lacks) -> {
      if (model.value(FormField.BACKUP).isEmpty()) {
        input.kind().set(lacks ? Kind.SHARE : Kind.SFTP);
      }
    });
    return Widgets.showWhen(
        Widgets.wrappingLabel(
            language.bind("wizard.backups.no-sftp"), "#backup-no-sftp", "check-bad"),
        lacksSftp.and(input.kind().isEqualTo(Kind.SFTP)));
  }

  private VBox fields() {
    return new VBox(
        10,
        view.kinds(),
        Widgets.wrappingLabel(view.about(), "remedy"),
        sftpWarning(),
        view.parts(),
        Widgets.showWhen(
            new ShareMountView(form, input.path(), assistant), input.kind().isEqualTo(Kind.SHARE)),
        Widgets.showWhen(identity(), isNeeded(FormField.BACKUP_IDENTITY, Kind::usesSsh)),
        Widgets.showWhen(
            form.field(FormField.BACKUP_REGION),
            isNeeded(FormField.BACKUP_REGION, kind -> kind == Kind.S3)),
        view.url(),
        test);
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
    var publicKey = new SimpleStringProperty("");
    var created =
        new CopyBlock(language, "ui.backup.key.authorize", "#backup-public-key", publicKey);
    file.addListener((_, _, _) -> publicKey.set(""));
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
        Widgets.showWhen(created, publicKey.isNotEmpty()));
  }

  private void createKey(StringProperty file, StringProperty publicKey) {
    try {
      BackupAssistant.Key key = assistant.createKey(form.model().text(FormField.NAME).get());
      file.set(key.file().toString());
      publicKey.set(key.publicKey());
    } catch (IOException e) {
      test.show(TestResult.failed(Message.of("ui.backup.key.not-created", FileErrors.reason(e))));
    }
  }

  private void test(ClusterSpec spec, Consumer<TestResult> done) {
    if (spec.backup().isPresent()) {
      assistant.test(spec, done);
    } else {
      done.accept(TestResult.failed(Message.of("ui.backup.test.incomplete")));
    }
  }
}
