package futago.ui.operations;

import futago.cluster.reading.AlertStatusQuery;
import futago.operation.action.AlertSendResult;
import futago.spec.ClusterSpec;
import futago.stage.alert.AlertExample;
import futago.text.Message;
import futago.ui.Picturing;
import futago.ui.theme.Language;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Saves screenshots of the Operations page, with and without alerts, to `target/screenshots`.
class AlertScreenshots {
  @Test
  void withAndWithout() throws Exception {
    Picturing.of(
        Map.of(
            "alerts",
                () ->
                    operations(AlertExample.MAIL_AND_SLACK + ", \"prometheus\": \"192.168.137.5\""),
            "alerts-none", () -> operations("\"alerts\": []")));
  }

  private static Picturing.Shown operations(String fields) throws Exception {
    ClusterSpec spec = AlertExample.spec(fields);
    var language = new Language(Locale.ENGLISH);
    Optional<AlertView> view = Optional.empty();
    if (!spec.alerts().channels().isEmpty()) {
      AlertModel model = AlertViewTest.model(spec, Runnable::run);
      model.update(AlertStatusQuery.read(spec, Map.of("alice", AlertViewTest.said(spec))));
      Message question =
          Message.of("alerts.come", spec.alerts().channels().getLast().displayName());
      model.test.set(
          new AlertModel.Test.Sent(
              new AlertSendResult(List.of(), List.of(), Optional.of(question))));
      view = Optional.of(new AlertView(model, language));
    }

    return new Picturing.Shown(
        new OperationsView(
            OperationsPages.context(spec),
            OperationsPages.opened(spec, "alerts"),
            Optional.empty(),
            view,
            language),
        language);
  }
}
