package futago.ui.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.build.Golden;
import futago.cluster.health.ClusterHealth;
import futago.cluster.health.Headline;
import futago.cluster.health.Incident;
import futago.cluster.health.StatusText;
import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.CapturedSituation;
import futago.cluster.reading.ClusterNodes;
import futago.operation.ClusterContext;
import futago.operation.action.ActionRequest;
import futago.stage.alert.AlertCluster;
import futago.stage.alert.ReplayedAlerts;
import futago.text.Texts;
import futago.ui.HeldWindow;
import futago.ui.plan.OperationWorker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Holds the CLI, the GUI and the alert program to one table of situations that `SituationsLabTest`
/// has captured. An entry's heading has the name, and how long before the capture the fault began.
@Tag("slow")
class SituationsTest {
  private static final Path TABLE = CapturedSituation.DIRECTORY.resolve("table.md");
  private static final Pattern HEADING = Pattern.compile("(?m)^## (\\S+) \\((\\d+) s\\)$");
  private static final Texts TERMINAL = Texts.in(Locale.ENGLISH);
  private static final Texts WINDOW = Texts.forWindow(Locale.ENGLISH);

  @TempDir private Path directory;

  @Test
  void everyFrontEndSaysWhatTheTableSays() throws Exception {
    List<Callable<String>> entries =
        HEADING
            .matcher(Files.readString(TABLE))
            .results()
            .<Callable<String>>map(heading ->
                () ->
                    heading.group()
                        + "\n\n"
                        + entry(heading.group(1), Long.parseLong(heading.group(2))))
            .toList();
    var table = new StringJoiner("\n");
    try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
      for (Future<String> entry : threads.invokeAll(entries)) {
        table.add(entry.get());
      }
    }

    Golden.compare(TABLE, table.toString());
    assertThat(entries).hasSizeGreaterThanOrEqualTo(25);
  }

  private String entry(String name, long age) throws Exception {
    CapturedSituation situation = CapturedSituation.read(name);
    ClusterStatus status = situation.status();
    var model =
        new ClusterModel(CapturedSituation.spec(), InstantSource.fixed(situation.time()), 1);
    model.expectBackups();
    model.update(status);
    Headline banner = model.headline().get().orElseThrow();
    ClusterHealth health = ClusterHealth.of(status);
    List<String> printed = new StatusText(TERMINAL::format, ZoneOffset.UTC).now(health);
    assertThat(printed.getFirst()).as(name).isEqualTo(TERMINAL.format(banner.summary().what()));
    assertThat(health.headline().summary().remedy()).as(name).isEqualTo(banner.summary().remedy());

    var lines = new ArrayList<String>();
    lines.add("- Headline: " + WINDOW.format(banner.summary().what()));
    lines.add("- Next step: " + WINDOW.format(banner.summary().remedy()));
    if (!printed.get(1).equals(WINDOW.format(banner.summary().remedy()))) {
      lines.add("- In the CLI: " + printed.get(1));
    }
    lines.add("- Button: " + button(situation, model));
    banner.summary().details().forEach(detail -> lines.add("- Detail: " + WINDOW.format(detail)));
    banner.rest().forEach(other -> lines.add("- Other cause: " + WINDOW.format(other.what())));
    Instant began = situation.time().minusSeconds(age);
    List<Incident> incidents =
        situation.history().incidents().stream().filter(each -> each.end().isAfter(began)).toList();
    incidents.forEach(incident -> lines.add("- History: " + WINDOW.format(incident.describe())));
    Path own = Files.createDirectory(directory.resolve(name));
    for (AlertCluster.Sent alert : ReplayedAlerts.of(situation, Duration.ofSeconds(age), own)) {
      assertSameDurations(alert.text(), incidents);
      lines.add("- Alert (%s):".formatted(alert.isUrgent() ? "urgent" : "not urgent"));
      alert
          .text()
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("Sent by"))
          .forEach(line -> lines.add("  > " + line));
    }
    return String.join("\n", lines)
            .replaceAll("(\\d{4}-\\d\\d-\\d\\d )?\\d\\d:\\d\\d(:\\d\\d)?( UTC)?", "TIME")
        + "\n";
  }

  private static void assertSameDurations(String alert, List<Incident> incidents) {
    Pattern.compile("after (\\d+) s")
        .matcher(alert)
        .results()
        .forEach(told ->
            assertThat(incidents)
                .as(alert)
                .anyMatch(
                    incident -> Math.max(1, incident.seconds()) == Long.parseLong(told.group(1))));
  }

  /// The main button on real hosts, which have no power switches.
  private static String button(CapturedSituation situation, ClusterModel model) throws Exception {
    var window = new HeldWindow();
    try (ClusterNodes nodes = situation.nodes()) {
      var cluster =
          new ClusterContext(
              CapturedSituation.spec(), nodes, InstantSource.fixed(situation.time()), 1);
      var actions =
          new ActionModel(model, new OperationWorker(cluster, Optional.empty(), window), window);
      Optional<MainButton> button =
          MainButton.of(
              actions.nextStep().getValue(),
              actions,
              new MainButton.Elsewhere(_ -> {}, Optional.empty()));
      assertThat(button.flatMap(MainButton::offer).map(ActionOffer::request).stream())
          .noneMatch(ActionRequest.ServeOldData.class::isInstance);
      return button.map(each -> WINDOW.format(each.label())).orElse("none");
    }
  }
}
