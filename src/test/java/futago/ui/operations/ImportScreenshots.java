package futago.ui.operations;

import futago.operation.ScriptedHosts;
import futago.operation.importing.ImportRequest;
import futago.operation.importing.ImportRequest.Mode;
import futago.operation.importing.catalog.Exclusions;
import futago.ui.Picturing;
import futago.ui.plan.OperationState;
import futago.ui.theme.FileDialogs;
import futago.ui.theme.Language;
import futago.ui.theme.Scrolling;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.application.Platform;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import org.junit.jupiter.api.Test;

/// Saves screenshots of the import card, at each step, to `target/screenshots`.
class ImportScreenshots {
  @Test
  void eachStep() throws Exception {
    Picturing.of(
        Map.of(
            "import-offer",
            ImportScreenshots::offer,
            "import-form",
            () -> page(Optional.empty(), false),
            "import-findings",
            () -> page(Optional.of(Mode.CHECK), false),
            "import-confirming",
            () -> page(Optional.of(Mode.MOVE), false),
            "import-result",
            () -> page(Optional.of(Mode.MOVE), true)));
  }

  private static Picturing.Shown offer() {
    var language = new Language(Locale.ENGLISH);
    var view =
        new NextStepsView(
            OperationsPages.context(ScriptedHosts.besideOldServer().spec()),
            Optional.of(() -> {}),
            language);
    return new Picturing.Shown(view, language, () -> {});
  }

  private static Picturing.Shown page(Optional<Mode> mode, boolean confirms) {
    ScriptedHosts hosts = ScriptedHosts.besideOldServer();
    ImportModel model = ImportViewTest.model(hosts);
    var language = new Language(Locale.ENGLISH);
    var view = new ImportView(model, FileDialogs.nativeDialogs(), language);
    var page =
        new OperationsView(
            OperationsPages.context(hosts.spec()),
            OperationsPages.opened(hosts.spec(), "import"),
            Optional.empty(),
            Optional.empty(),
            language);
    page.addImport(view);
    ((TextField) view.lookup("#import-source")).setText("postgresql://postgres:secret@old-server");
    ((ToggleButton) view.lookup("#import-options")).setSelected(mode.isEmpty());
    model
        .operation()
        .state()
        .addListener((_, _, state) -> {
          if (confirms && state.orElse(null) instanceof OperationState.Confirming) {
            Platform.runLater(model.operation()::confirm);
          }
        });
    var input =
        new ImportRequest.Typed(
            "postgresql://old-server",
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            Exclusions.NONE);
    mode.ifPresent(chosen -> model.start(chosen, input));
    return new Picturing.Shown(page, language, () -> Scrolling.to(view));
  }
}
