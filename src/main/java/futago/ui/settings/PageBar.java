package futago.ui.settings;

import futago.ui.theme.Language;
import futago.ui.theme.StageButton;
import javafx.geometry.Pos;
import javafx.scene.layout.HBox;

/// Lists the wizard's pages with their state. Each can be opened directly.
final class PageBar extends HBox {
  PageBar(Form form, WizardModel wizard) {
    super(4);
    Language language = form.language();
    for (WizardPage page : WizardPage.values()) {
      var button = new StageButton(page.number(), "#wizard-" + page.id(), () -> wizard.show(page));
      getChildren().add(button);
      language.observe(
          () -> {
            boolean wrong =
                form.model().problems().get().keySet().stream()
                        .anyMatch(path -> WizardPage.of(path) == page)
                    || (wizard.resultOf(page).isPresent() && !wizard.isAccepted(page));
            StageButton.State tested =
                wizard.isAccepted(page) ? StageButton.State.DONE : StageButton.State.WAITING;
            button.show(
                language.format(page.titleKey()),
                wrong ? StageButton.State.FAILED : tested,
                page == wizard.page().get());
            button.setAccessibleHelp(wrong ? language.format("ui.alert.wrong") : null);
          },
          wizard.page(),
          wizard.results(),
          form.model().problems());
    }
    setAlignment(Pos.CENTER_LEFT);
  }
}
