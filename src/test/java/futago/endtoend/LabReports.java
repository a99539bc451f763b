package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.OutcomeOracle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// What Futago reports about a [FaultLab]: the alerts that arrive, and the live status.
///
/// @param webhook what [AlertSink] receives
/// @param status the verdicts of `status --watch --json`, which polls as the GUI does
record LabReports(JsonLines webhook, JsonLines status) {
  private static final Duration RESOLUTION = Duration.ofMinutes(15);

  List<OutcomeOracle.Alert> alerts(Instant since) {
    return webhook.since(since).stream()
        .map(line ->
            new OutcomeOracle.Alert(
                line.time(),
                line.json().path("urgency").asString(),
                line.json().path("text").asString()))
        .toList();
  }

  List<OutcomeOracle.View> views(Instant since) {
    return status.since(since).stream()
        .map(line ->
            new OutcomeOracle.View(
                line.time(),
                line.json().path("overall").asString(),
                line.json().path("now").asString()))
        .toList();
  }

  /// Waits until the status is healthy and every reported outage has been reported as resolved.
  void awaitAllClear() throws Exception {
    Instant start = Instant.now();
    LabCluster.await(
        "the status is healthy",
        RESOLUTION,
        () -> status.since(start).stream().anyMatch(line -> line.json().path("whole").asBoolean()));
    LabCluster.await(
        "no outage is open",
        RESOLUTION,
        () ->
            alerts(Instant.EPOCH).stream()
                .filter(alert ->
                    !alert.text().startsWith("[Delayed")
                        && (alert.reportsOutage() || alert.endsOutage()))
                .reduce((_, last) -> last)
                .filter(OutcomeOracle.Alert::reportsOutage)
                .isEmpty());
  }

  /// Fails if a view or an alert since that moment contradicts the client.
  void assertAgreeWith(ClientRun client, Instant since) throws Exception {
    Instant deadline = client.oracle().alertDeadline();
    LabCluster.await(
        "the alerts are in",
        RESOLUTION,
        () ->
            Instant.now().isAfter(deadline)
                || client.oracle().wrongAlerts(alerts(since)).isEmpty());
    awaitAllClear();
    log(since);
    OutcomeOracle oracle = client.oracle();
    assertThat(views(since)).as("views").isNotEmpty();
    assertThat(oracle.wrongViews(views(since))).as("views that contradict the client").isEmpty();
    assertThat(oracle.wrongAlerts(alerts(since))).as("wrong or missing alerts").isEmpty();
  }

  private void log(Instant since) {
    String previous = "";
    for (OutcomeOracle.View view : views(since)) {
      String text = view.overall() + " " + view.headline().replaceAll("\\d+ (s|%)", "…");
      if (!text.equals(previous)) {
        LabCluster.log(
            "  view +%d s: %s".formatted(Duration.between(since, view.time()).toSeconds(), text));
      }
      previous = text;
    }
    for (OutcomeOracle.Alert alert : alerts(since)) {
      LabCluster.log(
          "  alert +%d s, %s: %s"
              .formatted(
                  Duration.between(since, alert.time()).toSeconds(),
                  alert.urgency(),
                  alert.text().replace('\n', ' ')));
    }
  }
}
