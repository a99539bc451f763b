package futago.ui.databases;

import futago.cluster.catalog.ServerCertificate;
import futago.cluster.client.ClientDriver;
import futago.cluster.client.ConnectionTarget;
import futago.text.FileErrors;
import futago.text.Message;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Segments;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Shows the connection string for the selected driver, without a password, and saves the
/// certificate that it names.
public final class ConnectionView extends VBox {
  private final DatabasesModel model;
  private final FileDialogs files;
  private final Language language;
  private final Value<ConnectionTarget> chosen;
  private final Value<List<Message>> saving = new Value<>(List.of());

  /// Starts with the application's database and role.
  ///
  /// @param simulated whether the address is simulated, and so unreachable for other programs
  public ConnectionView(
      DatabasesModel model, FileDialogs files, boolean simulated, Language language) {
    super(6);
    this.model = model;
    this.files = files;
    this.language = language;
    this.chosen = new Value<>(ConnectionTarget.of(model.spec()));
    var driver = new Value<>(ClientDriver.LIBPQ);
    ObservableValue<String> text =
        language.bindText(
            () -> driver.get().connection(target()),
            driver,
            chosen,
            model.certificate().value(),
            model.savedCertificate());
    var copied = new Value<>("");
    Button copy =
        Widgets.button(
            Icon.COPY.of(14),
            language.bindKey(
                () -> copied.get().equals(text.getValue()) ? "ui.copied" : "ui.copy", copied, text),
            () -> {
              Widgets.copy(text.getValue());
              copied.set(text.getValue());
            },
            "#connection-copy",
            "link");
    Widgets.setChildren(
        this,
        Widgets.row(
            4,
            Widgets.styled(
                Segments.of(
                    List.of(ClientDriver.values()),
                    each -> new SimpleStringProperty(each.title()),
                    driver,
                    driver::set),
                "#connection-drivers"),
            Widgets.spacer(),
            copy),
        Widgets.wrappingLabel(text, "#connection", "md-block", "connection"));
    if (simulated) {
      getChildren().add(Widgets.wrappingLabel(language.bind("ui.operations.simulated"), "faint"));
      return;
    }
    Label notes =
        Widgets.wrappingLabel(
            language.bindText(
                () -> new Parts(language).lines(notes()),
                saving,
                model.certificate().value(),
                model.certificate().problem()),
            "#certificate-notes",
            "remedy");
    getChildren()
        .addAll(
            Widgets.showWhen(
                Widgets.button(
                    Icon.SAVE.of(16),
                    language.bind("databases.certificate.save"),
                    this::save,
                    "#certificate-save",
                    "small"),
                text.map(_ -> target().certificate().isPresent())),
            Widgets.showWhen(notes, notes.textProperty().isNotEmpty()));
  }

  ReadOnlyObjectProperty<ConnectionTarget> chosen() {
    return chosen;
  }

  void choose(String login, String database) {
    chosen.set(chosen.get().as(login, database));
  }

  private Optional<ServerCertificate> certificate() {
    return model.certificate().value().get().flatMap(Function.identity());
  }

  private ConnectionTarget target() {
    ConnectionTarget target = chosen.get();
    String file =
        model
            .savedCertificate()
            .get()
            .map(Path::toString)
            .orElse(ConnectionTarget.certificateName(model.spec()));
    return certificate()
        .map(each -> target.verifying(each.host(target.host()), file))
        .orElse(target);
  }

  private List<Message> notes() {
    var notes = new ArrayList<>(model.certificate().problem().get());
    notes.addAll(saving.get());
    certificate().flatMap(ServerCertificate::authorityNotice).ifPresent(notes::add);
    return notes;
  }

  private void save() {
    var question =
        new FileDialogs.ChooserRequest(
            language.format("databases.certificate.save"),
            ConnectionTarget.certificateName(model.spec()),
            Optional.empty(),
            List.of());
    files
        .save(question, getScene().getWindow())
        .ifPresent(file ->
            model.readCertificate(found ->
                saving.set(
                    List.of(
                        found
                            .map(each -> write(each, file.toAbsolutePath()))
                            .orElse(Message.of("databases.certificate.none"))))));
  }

  /// The file chooser has asked before replacing a file.
  private Message write(ServerCertificate certificate, Path file) {
    try {
      Files.writeString(file, certificate.pem());
      model.savedCertificate().set(Optional.of(file));
      return Message.of("databases.certificate.saved", file.toString());
    } catch (IOException e) {
      return Message.of("recover.not-written", file.toString(), FileErrors.reason(e));
    }
  }
}
