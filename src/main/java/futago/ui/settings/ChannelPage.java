package futago.ui.settings;

import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.layout.VBox;

/// The description, the fields and the test of one type of notification channel.
final class ChannelPage extends VBox implements Hideable {
  private final ChannelType type;
  private final Value<ChannelType> chosen;
  private final AlertTester tester;

  /// @param chosen the type whose page is visible
  ChannelPage(Form form, ChannelType type, Value<ChannelType> chosen, AlertTester tester) {
    super(10);
    this.type = type;
    this.chosen = chosen;
    this.tester = tester;
    getChildren()
        .addAll(
            new ChannelFields(form).of(type),
            Widgets.wrappingLabel(
                form.language().bind("ui.alert.type." + type.id() + ".about"), "remedy"),
            new TestRow(form, "#alert-test-" + type.id(), "ui.alert.test", this::test));
    Widgets.showWhen(this, chosen.isEqualTo(type));
  }

  @Override
  public void reveal() {
    chosen.set(type);
  }

  private void test(ClusterSpec spec, Consumer<TestResult> done) {
    List<AlertChannel> channels = spec.alerts().channels().stream().filter(type::tests).toList();
    if (channels.isEmpty()) {
      done.accept(
          TestResult.failed(
              Message.of("ui.alert.trial.nothing", Message.of(type.fields().getFirst().name()))));
    } else {
      tester.test(spec, channels, done);
    }
  }
}
