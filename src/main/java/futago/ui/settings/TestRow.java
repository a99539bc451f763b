package futago.ui.settings;

import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// A button that runs a test on the hosts, and the result of that test.
final class TestRow extends HBox {
  private final Form form;
  private final BiConsumer<ClusterSpec, Consumer<TestResult>> test;
  private final Button button;
  private final Label outcome;
  private final Value<Boolean> running = new Value<>(false);
  private final Value<Optional<TestResult>> result = new Value<>(Optional.empty());

  /// @param id the id of the button, for tests
  /// @param title the message key of the button's label
  /// @param test starts the test and passes on its result on the JavaFX thread
  TestRow(Form form, String id, String title, BiConsumer<ClusterSpec, Consumer<TestResult>> test) {
    super(10);
    this.form = form;
    this.test = test;
    button = Widgets.button(form.language().bind(title), this::start, id, "small");
    outcome = Widgets.growWidth(Widgets.wrappingLabel("", id + "-result"));
    getChildren().addAll(button, outcome);
    form.language().observe(this::update, running, result);
    form.model().draftJson().addListener((_, _, _) -> result.set(Optional.empty()));
    // The draft omits the secret part of a URL.
    form.model().spec().addListener((_, _, _) -> result.set(Optional.empty()));
  }

  void show(TestResult shown) {
    result.set(Optional.of(shown));
  }

  /// The button stays enabled during the test, because a disabled button loses the focus.
  private void start() {
    if (running.get()) {
      return;
    }
    Optional<ClusterSpec> spec = form.model().spec().get();
    if (spec.isEmpty()) {
      form.model().validateAll();
      show(TestResult.failed(Message.of("ui.connect.incomplete")));
      return;
    }
    result.set(Optional.empty());
    running.set(true);
    test.accept(
        spec.get(),
        tested -> {
          running.set(false);
          // The result says nothing about settings that were changed during the test.
          result.set(Optional.of(tested).filter(_ -> form.model().spec().get().equals(spec)));
        });
  }

  private void update() {
    Stream<Message> messages =
        running.get()
            ? Stream.of(Message.of("ui.connect.testing"))
            : result.get().stream().flatMap(each -> each.messages().stream());
    outcome.setText(messages.map(form.language()::format).collect(Collectors.joining("\n")));
    Widgets.setShown(outcome, !outcome.getText().isEmpty());
    Widgets.toggleStyle(outcome, "check-good", result.get().filter(TestResult::passed).isPresent());
    Widgets.toggleStyle(outcome, "check-bad", result.get().filter(it -> !it.passed()).isPresent());
    Widgets.toggleStyle(button, "testing", running.get());
    button.setAccessibleHelp(outcome.getText());
  }
}
