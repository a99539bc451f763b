package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.ui.frame.OfficeWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What the open window and the alerts say about a normal failover, and about busy nodes.
/// `-Dfutago.lab.busy=PT1H` sets how long the nodes are busy.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IncidentReportsLabTest {
  private static final Duration LONG = Duration.ofMinutes(15);
  private static final Duration BUSY =
      Duration.parse(System.getProperty("futago.lab.busy", "PT20M"));
  private static final int BUSY_PROCESSES = 4;

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private static OfficeWindow window;

  private int earlierAlerts;

  @BeforeAll
  static void openTheWindow() throws Exception {
    window =
        new OfficeWindow(CLUSTER.lab(), LabCluster.KEPT.resolve("incidents-" + UUID.randomUUID()));
    window.open(CLUSTER.lab().files().directory().resolve("recommended.json"));
  }

  @AfterAll
  static void closeTheWindow() {
    window.close();
  }

  @BeforeEach
  void startQuiet() throws Exception {
    awaitQuiet();
    earlierAlerts = CLUSTER.alerts().size();
  }

  @Test
  @Order(1)
  void aFailoverAndTheReturnAreTwoMessages() throws Exception {
    String active = CLUSTER.client().servingHost();

    CLUSTER.application().assertFailoverAfterPowerCut(active);
    LabCluster.await("the first alert arrives", LONG, () -> !newAlerts().isEmpty());
    window.awaitHeadline("took over");
    String screen = window.screen();
    CLUSTER.restorePower(active);
    LabCluster.await("the second alert arrives", LONG, () -> newAlerts().size() > 1);
    awaitQuiet();

    List<JsonNode> alerts = newAlerts();
    LabCluster.log(alerts + "\n" + screen + "\n" + window.events());
    assertThat(alerts)
        .map(alert -> alert.path("urgency").asString())
        .containsExactly("today", "none");
    Matcher story =
        Pattern.compile(
                active
                    + " failed at \\S+ \\S+ took over after (\\d+ s)\\. No committed data was lost")
            .matcher(alerts.getFirst().path("title").asString());
    assertThat(story.find()).isTrue();
    assertThat(alerts.getLast().path("title").asString())
        .contains("Resolved: ", active + " would take over");
    assertThat(screen).contains("Down for " + story.group(1), "Last outage: " + story.group(1));
    assertThat(CLUSTER.succeeds("history"))
        .contains(active + " failed. Down for " + story.group(1));
  }

  @Test
  @Order(2)
  void busyNodesCauseNoEventAndAtMostOneAlert() throws Exception {
    List<String> earlierEvents = window.events();
    var headlines = new TreeMap<String, Integer>();
    String busy =
        "systemd-run --unit lab-busy sh -c 'for i in $(seq %d); do while :; do :; done & done; wait'"
            .formatted(BUSY_PROCESSES);

    LabMachines.inParallel(CLUSTER.nodes(), node -> CLUSTER.machines().run(node, busy));
    try {
      for (Instant end = Instant.now().plus(BUSY); Instant.now().isBefore(end); ) {
        headlines.merge(window.headline().replaceAll("\\d+", "N"), 1, Integer::sum);
        Thread.sleep(Duration.ofSeconds(5));
      }
    } finally {
      LabMachines.inParallel(
          CLUSTER.nodes(), node -> CLUSTER.machines().run(node, "systemctl stop lab-busy"));
      LabCluster.log("headlines: " + headlines + "\nalerts: " + newAlerts());
    }

    assertThat(window.events()).isEqualTo(earlierEvents);
    assertThat(newAlerts()).hasSizeLessThanOrEqualTo(1);
    CLUSTER.application().assertHealthyAndComplete();
  }

  private List<JsonNode> newAlerts() throws Exception {
    return CLUSTER.alerts().stream()
        .skip(earlierAlerts)
        .map(JsonMapper.shared()::readTree)
        .toList();
  }

  /// Waits until the window is green, and neither node has anything left to say.
  private static void awaitQuiet() throws Exception {
    window.awaitAllIsWell();
    for (String node : CLUSTER.nodes()) {
      CLUSTER
          .machines()
          .awaitOn(
              node,
              "has nothing to report",
              """
              cd /run/futago-alert && [ ! -s news ] && [ -z "$(ls outbox)" ] &&
              ! cut -f 2 problems | grep -qE 'pending|open|recovering' &&
              [ $(($(date +%s) - $(grep ' check ' ../futago-health/history | tail -n 1 | cut -d ' ' -f 1))) -gt 60 ]
              """);
    }
  }
}
