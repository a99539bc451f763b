package futago.ui.frame;

import futago.local.Folders;
import futago.manual.Manual;
import futago.manual.ManualSection;
import futago.text.FileErrors;
import futago.ui.ask.Dialogs;
import futago.ui.settings.ConnectView;
import futago.ui.theme.Language;
import futago.ui.workshop.LabView;
import java.io.IOException;
import javafx.scene.Node;

/// Opens the manual in the user's browser.
record HelpOpener(WindowContext context, Dialogs dialogs) {
  /// Returns the section for a view that is not one of a cluster's pages.
  static ManualSection about(Node view) {
    return switch (view) {
      case ConnectView _ -> ManualSection.WIZARD;
      case LabView _ -> ManualSection.LAB;
      case null, default -> ManualSection.HOME_PAGE;
    };
  }

  void open(ManualSection section) {
    Language language = dialogs.language();
    var folders = new Folders(context.environment(), context.home());
    try {
      context.files().show(new Manual(folders, language.locale().get()).entrance(section));
    } catch (IOException e) {
      dialogs.showMessage(
          "manual.title",
          language.format("manual.unwritable", folders.cache().toString(), FileErrors.reason(e)));
    }
  }
}
