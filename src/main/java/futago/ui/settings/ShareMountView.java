package futago.ui.settings;

import futago.operation.build.ShareMount;
import futago.operation.build.ShareMount.Protocol;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.theme.Language;
import futago.ui.theme.Segments;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.PasswordField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Mounts the backup share on the hosts. Its input is not saved.
final class ShareMountView extends VBox {
  private final Language language;
  private final BackupAssistant assistant;
  private final ObservableValue<Optional<ShareMount>> mount;
  private final Value<Protocol> protocol = new Value<>(Protocol.NFS);
  private final StringProperty server = new SimpleStringProperty("");
  private final StringProperty export = new SimpleStringProperty("");
  private final StringProperty user = new SimpleStringProperty("");
  private final StringProperty password = new SimpleStringProperty("");

  /// @param directory the repository's directory, which becomes the mount point
  ShareMountView(Form form, StringProperty directory, BackupAssistant assistant) {
    super(10);
    this.language = form.language();
    this.assistant = assistant;
    StringProperty dataMount = form.model().text(FormField.DRBD_MOUNT);
    this.mount =
        Bindings.createObjectBinding(
            () ->
                ShareMount.of(protocol.get(), server.get(), export.get(), directory.get())
                    .filter(it -> !it.overlaps(dataMount.get())),
            protocol,
            server,
            export,
            directory,
            dataMount);
    var login =
        new HBox(
            12,
            Form.part("#share-user", language.bind("ui.repository.smb.user"), user),
            Form.part(
                Widgets.styled(new PasswordField(), "#share-password"),
                language.bind("ui.repository.smb.password"),
                password));
    var steps =
        new VBox(
            10,
            Widgets.wrappingLabel(language.bind("ui.repository.mount.fstab")),
            Widgets.wrappingLabel(
                mount.map(it -> it.map(ShareMount::fstabLine).orElse("")),
                "#share-fstab",
                "md-block"),
            Widgets.wrappingLabel(textOfProtocol("access"), "remedy"),
            new TestRow(form, "#share-mount", "ui.repository.mount.now", this::mountOnHosts));
    getChildren()
        .addAll(
            Widgets.label(language.bind("ui.repository.mount"), "field-group"),
            Widgets.styled(
                Segments.of(
                    List.of(Protocol.values()),
                    each -> new SimpleStringProperty(each.name()),
                    protocol,
                    protocol::set),
                "#share-protocol"),
            new HBox(
                12,
                Form.part("#share-server", language.bind("ui.repository.mount.server"), server),
                Form.part("#share-export", textOfProtocol("export"), export)),
            Widgets.showWhen(login, protocol.map(Protocol.SMB::equals)),
            Widgets.showWhen(
                Widgets.wrappingLabel(language.bind("ui.repository.mount.incomplete"), "remedy"),
                mount.map(Optional::isEmpty)),
            Widgets.showWhen(steps, mount.map(Optional::isPresent)));
  }

  private void mountOnHosts(ClusterSpec spec, Consumer<TestResult> done) {
    if (protocol.get() == Protocol.SMB && user.get().isBlank()) {
      done.accept(TestResult.failed(Message.of("ui.repository.smb.user.missing")));
      return;
    }
    ShareMount share = mount.getValue().orElseThrow();
    assistant.mount(spec, share, ShareMount.credentials(user.get(), password.get()), done);
  }

  private ObservableValue<String> textOfProtocol(String part) {
    return language.bindKey(
        () -> "ui.repository." + protocol.get().name().toLowerCase(Locale.ROOT) + "." + part,
        protocol);
  }
}
