package futago.ui.settings;

import futago.spec.BackupRepository.Kind;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// The question of where the third machine keeps a second copy of the backups.
final class OffsiteCard {
  private OffsiteCard() {}

  static Node of(Form form) {
    Safeguards safeguards = form.model().safeguards();
    Language language = form.language();
    Label disk =
        Widgets.wrappingLabel(
            language.bindText(
                () -> language.format("offsite.wizard.disk", safeguards.diskLabel.get()),
                safeguards.diskLabel),
            "#offsite-label");
    var question =
        new Question<>(language, "offsite", safeguards.offsite)
            .answer(Safeguards.Offsite.SERVER, server(form))
            .answer(Safeguards.Offsite.DISK, disk)
            .answer(Safeguards.Offsite.NONE);
    return Widgets.showWhen(question, safeguards.backups.isEqualTo(Safeguards.Backups.WITNESS));
  }

  private static VBox server(Form form) {
    var view = new RepositoryView(form, FormField.OFFSITE, "copy", List.of(Kind.S3, Kind.SFTP));
    return new VBox(10, view.kinds(), view.parts(), view.url());
  }
}
