package futago.ui.frame;

import futago.cluster.health.AlertMessages;
import futago.operation.build.AlertTrial;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.settings.AlertTester;
import futago.ui.settings.TestResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Sends test alerts for the alert section of the form.
record AlertSetup(ConnectTask connectTask) implements AlertTester {
  @Override
  public void test(ClusterSpec spec, List<AlertChannel> channels, Consumer<TestResult> done) {
    AlertDialogs alerts = connectTask.connector().alerts();
    new SiteTester(connectTask)
        .start(
            spec.withoutWitness(),
            site ->
                alerts
                    .test(site, channels)
                    .map(trial -> describe(trial, channels))
                    .orElseGet(() -> TestResult.failed(Message.of("ui.alert.trial.canceled"))),
            done);
  }

  private static TestResult describe(AlertTrial trial, List<AlertChannel> channels) {
    var messages = new ArrayList<>(trial.messages());
    if (trial.passed()) {
      boolean toPeople = channels.stream().anyMatch(AlertChannel::notifiesPeople);
      messages.add(Message.of(toPeople ? "ui.alert.trial.sent" : "ui.alert.trial.pinged"));
    }
    TestResult result =
        trial.awaitsCurl()
            ? new TestResult(TestResult.Verdict.CAUTION, List.of(Message.of("wizard.test.no-curl")))
            : new TestResult(trial.passed(), messages);
    List<Message> retirements = AlertMessages.retirements(channels);
    return retirements.isEmpty()
        ? result
        : result.and(new TestResult(TestResult.Verdict.CAUTION, retirements));
  }
}
