package futago.ui.settings;

import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The wizard's last page: what is erased, what the cluster survives, and how long the build takes.
final class ReviewPage extends VBox {
  private final ConnectModel model;
  private final WizardModel wizard;
  private final Language language;

  ReviewPage(Form form, WizardModel wizard) {
    super(10);
    this.model = form.model();
    this.language = form.language();
    this.wizard = wizard;
    language.observe(this::update, wizard.page(), model.spec());
  }

  private void update() {
    if (wizard.page().get() != WizardPage.REVIEW) {
      return;
    }
    if (model.validateAll().isPresent() || model.spec().get().isEmpty()) {
      getChildren()
          .setAll(
              Widgets.wrappingLabel(
                  language.format("wizard.review.incomplete"), "#review-incomplete", "check-bad"));
      return;
    }
    var review = new Review(model.spec().get().orElseThrow(), model);
    getChildren()
        .setAll(
            card("erased", review.erased().stream().map(this::row)),
            card("failures", review.failures().stream().map(this::row)),
            card("time", Stream.of(Widgets.wrappingLabel(language.format(review.duration())))));
    List<Review.Line> tests =
        EnumSet.range(WizardPage.HOSTS, WizardPage.BACKUPS).stream()
            .flatMap(this::resultOf)
            .distinct()
            .toList();
    if (!tests.isEmpty()) {
      getChildren().add(card("tests", tests.stream().map(this::row)));
    }
  }

  private Stream<Review.Line> resultOf(WizardPage page) {
    TestResult result =
        wizard
            .resultOf(page)
            .orElse(
                TestResult.failed(
                    Message.of("wizard.review.untested", Message.of(page.titleKey()))));
    return result.messages().stream().map(message -> new Review.Line(result.passed(), message));
  }

  private VBox card(String name, Stream<Node> rows) {
    VBox card =
        Widgets.styled(
            Form.card(
                Widgets.label(language.format("wizard.review.title." + name), "section-title")),
            "#review-" + name,
            "review");
    rows.forEach(card.getChildren()::add);
    return card;
  }

  private Node row(Review.Line line) {
    Node icon =
        Widgets.styled(
            (line.isGood() ? Icon.CHECK : Icon.WARNING).of(18), line.isGood() ? "filled" : "wrong");
    return new HBox(
        8, icon, Widgets.growWidth(Widgets.wrappingLabel(language.format(line.text()))));
  }
}
