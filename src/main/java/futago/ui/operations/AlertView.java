package futago.ui.operations;

import futago.cluster.health.AlertMessages;
import futago.cluster.model.Alerts;
import futago.cluster.model.Finding;
import futago.operation.action.AlertSendResult;
import futago.ui.operations.AlertModel.Test;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The content of the alert card: the status of each channel, and a test alert whose arrival the
/// user confirms.
public final class AlertView extends VBox {

  public AlertView(AlertModel model, Language language) {
    super(8);
    Label channels = Widgets.wrappingLabel("", "#alert-ways", "remedy");
    var findings = Widgets.styled(new VBox(6), "#alert-findings");
    Label testStatus = Widgets.wrappingLabel("", "#alert-said", "finding-what");
    Button send =
        Widgets.button(language.bind("ui.alert.test"), model::send, "#alert-test", "small");
    HBox answers =
        Widgets.row(
            8,
            Widgets.button(
                language.bind("ui.alert.come"), () -> model.answer(true), "#alert-come", "small"),
            Widgets.button(
                language.bind("ui.alert.not-come"),
                () -> model.answer(false),
                "#alert-not-come",
                "small"));
    language.observe(
        () -> {
          Test test = model.test.get();
          List<Alerts.Way> all = model.alerts.get().map(Alerts::ways).orElse(List.of());
          channels.setText(
              all.stream()
                  .filter(channel -> channel.failure().isEmpty())
                  .map(channel -> language.format(AlertMessages.of(channel)))
                  .collect(Collectors.joining("\n")));
          findings
              .getChildren()
              .setAll(
                  findings(model, test)
                      .distinct()
                      .map(each ->
                          Widgets.finding(
                              Widgets.wrappingLabel(language.format(each.what()), "finding-what"),
                              language.format(each.remedy())))
                      .toList());
          testStatus.setText(
              switch (test) {
                case Test.None _ -> "";
                case Test.Sending _ -> language.format("ui.alert.sending");
                case Test.Sent(AlertSendResult trial) ->
                    trial.question().map(language::format).orElse("");
                case Test.Answered(_, boolean arrived) ->
                    arrived ? language.format("ui.alert.good") : "";
              });
          send.setDisable(test instanceof Test.Sending);
          Widgets.setShown(channels, !channels.getText().isEmpty());
          Widgets.setShown(findings, !findings.getChildren().isEmpty());
          Widgets.setShown(testStatus, !testStatus.getText().isEmpty());
          Widgets.setShown(
              answers,
              test instanceof Test.Sent(AlertSendResult trial) && trial.question().isPresent());
        },
        model.alerts,
        model.test);
    Widgets.setChildren(
        Widgets.styled(this, "#alerts"), channels, findings, new HBox(send), testStatus, answers);
  }

  private static Stream<Finding> findings(AlertModel model, Test test) {
    return Stream.concat(
        model.alerts.get().stream()
            .flatMap(alerts -> AlertMessages.deliveryProblems(alerts).stream()),
        switch (test) {
          case Test.None _, Test.Sending _ -> Stream.empty();
          case Test.Sent(AlertSendResult trial) -> trial.failures().stream();
          case Test.Answered(AlertSendResult trial, boolean arrived) ->
              Stream.concat(
                  trial.failures().stream(),
                  arrived ? Stream.empty() : Stream.of(AlertSendResult.NOT_RECEIVED));
        });
  }
}
