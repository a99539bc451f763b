package futago.ui.settings;

import futago.ui.settings.ShareMount.Protocol;
import futago.ui.theme.Language;
import futago.ui.theme.Segments;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Shows how to mount the backup share on the hosts. Its input is not saved.
final class ShareMountView extends VBox {
  private final Language language;
  private final Value<Protocol> protocol = new Value<>(Protocol.NFS);
  private final StringProperty server = new SimpleStringProperty("");
  private final StringProperty export = new SimpleStringProperty("");

  /// @param directory the repository's directory, which becomes the mount point
  ShareMountView(Form form, StringProperty directory) {
    super(10);
    this.language = form.language();
    StringProperty dataMount = form.model().text(FormField.DRBD_MOUNT);
    ObservableValue<Optional<ShareMount>> mount =
        Bindings.createObjectBinding(
            () ->
                ShareMount.of(protocol.get(), server.get(), export.get(), directory.get())
                    .filter(it -> !it.overlaps(dataMount.get())),
            protocol,
            server,
            export,
            directory,
            dataMount);
    var steps =
        new VBox(
            10,
            new CopyBlock(
                language,
                "ui.repository.mount.fstab",
                "#share-fstab",
                mount.map(it -> it.map(ShareMount::fstabLine).orElse(""))),
            new CopyBlock(
                language,
                "ui.repository.mount.commands",
                "#share-commands",
                mount.map(it -> it.map(ShareMount::commands).orElse(""))),
            Widgets.wrappingLabel(textOfProtocol("access"), "remedy"));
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
            Widgets.showWhen(
                Widgets.wrappingLabel(language.bind("ui.repository.mount.incomplete"), "remedy"),
                mount.map(Optional::isEmpty)),
            Widgets.showWhen(steps, mount.map(Optional::isPresent)));
  }

  private ObservableValue<String> textOfProtocol(String part) {
    return language.bindKey(
        () -> "ui.repository." + protocol.get().name().toLowerCase(Locale.ROOT) + "." + part,
        protocol);
  }
}
