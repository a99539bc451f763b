package futago.ui.settings;

import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/// The wizard's buttons, below the result of the page's test.
final class WizardFooter extends VBox {
  private static final double MOST_RESULT_HEIGHT = 150;

  private final ConnectModel model;
  private final WizardModel wizard;
  private final Language language;
  private final Label result = Widgets.wrappingLabel("", "#wizard-result", "check-bad");
  private final Label status = Widgets.label("", "#wizard-status", "remedy");
  private final Button skip;
  private final Button next;

  /// @param proceed leaves the last page
  WizardFooter(Form form, WizardModel wizard, Runnable proceed, Runnable preview) {
    super(8);
    this.model = form.model();
    this.language = form.language();
    this.wizard = wizard;
    BooleanBinding isLast = wizard.page().isEqualTo(WizardPage.REVIEW);
    Button back =
        Widgets.button(language.bind("ui.connect.back"), () -> turn(false), "#wizard-back");
    back.disableProperty().bind(wizard.page().isEqualTo(WizardPage.HOSTS));
    skip = Widgets.button(language.bind("wizard.skip"), () -> turn(true), "#wizard-skip", "link");
    // It stays enabled during a test, because a disabled button loses the focus.
    next =
        Widgets.button(
            language.bindKey(this::nextKey, wizard.page(), wizard.results()),
            () -> {
              if (isLast.get()) {
                proceed.run();
              } else {
                wizard.next(form::focus);
              }
            },
            "#wizard-next",
            "primary");
    next.setDefaultButton(true);
    result.setMaxWidth(Double.MAX_VALUE);
    ScrollPane resultPane = Widgets.readingPane(result, language.bind("wizard.review.title.tests"));
    resultPane.prefHeightProperty().bind(Bindings.min(result.heightProperty(), MOST_RESULT_HEIGHT));
    getChildren()
        .addAll(
            Widgets.showWhen(resultPane, result.textProperty().isNotEmpty()),
            Widgets.row(
                10,
                back,
                Widgets.spacer(),
                status,
                skip,
                Widgets.showWhen(
                    Widgets.button(
                        language.bind("ui.connect.preview"), preview, "#connect-preview"),
                    isLast),
                next));
    setMinHeight(USE_PREF_SIZE);
    wizard.page().addListener((_, _, _) -> next.requestFocus());
    language.observe(
        this::update, wizard.page(), wizard.results(), wizard.testing(), model.problems());
  }

  private void turn(boolean forward) {
    wizard.show(wizard.page().get().turned(forward));
  }

  private String nextKey() {
    WizardPage page = wizard.page().get();
    if (page == WizardPage.REVIEW) {
      return "wizard.build";
    }
    if (wizard.isAccepted(page)) {
      return "ui.connect.go";
    }
    return page == WizardPage.HOSTS ? "wizard.connect" : "wizard.test";
  }

  private void update() {
    WizardPage page = wizard.page().get();
    boolean testing = wizard.testing().get();
    Optional<TestResult> notPassed =
        wizard.resultOf(page).filter(each -> !each.passed() && !testing);
    result.setText(
        Stream.concat(
                model.problemsWithoutField().stream(),
                notPassed.stream().flatMap(each -> each.messages().stream()))
            .map(language::format)
            .collect(Collectors.joining("\n")));
    status.setText(testing ? language.format("wizard.testing") : "");
    status.setGraphic(testing ? Widgets.spinner(16) : null);
    Widgets.setShown(skip, testing || (notPassed.isPresent() && !wizard.isAccepted(page)));
    next.setAccessibleHelp(result.getText());
  }
}
