package futago.ui.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.StatusText;
import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.Situation;
import futago.report.Report;
import futago.report.ReportSource;
import futago.text.Texts;
import futago.ui.diagram.DiagramBuilderTest;
import futago.ui.diagram.Host;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that `status`, the GUI and the report describe the same cluster status identically.
class OneJudgementTest {
  private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);
  private static final String SERVES = "UpToDate · Primary";
  private static final String READY = "UpToDate · ready to take over";
  private static final String AWAY = "UpToDate · cannot take over";
  private static final InstantSource CLOCK = InstantSource.system();

  @TempDir private Path state;

  /// What a front end displays.
  ///
  /// @param now the headline
  /// @param nodes the states of alice and bob
  /// @param data the state of each node's data
  /// @param attention the findings that need attention
  private record Said(String now, List<String> nodes, List<String> data, List<String> attention) {}

  static Stream<Arguments> readings() {
    return Stream.of(
        of("healthy", same(), "online", "online", SERVES, READY),
        of("healthy", CapturedCluster::losesItsDc, "unknown", "unknown", SERVES, AWAY),
        of("healthy", dies("bob"), "online", "online, not responding", SERVES, READY),
        of("offline-bob", dies("bob"), "online", "OFFLINE, not responding", SERVES, "unknown"),
        of("standby-bob", same(), "online", "standby", SERVES, "down"),
        of("maintenance-mode", same(), "online", "online", AWAY, SERVES),
        of("stop-failed-blocked", same(), "online", "standby", READY, SERVES),
        of("moved-constraints-left", same(), "online", "online", AWAY, SERVES),
        of("replication-cut", same(), "online", "online", SERVES, "UpToDate · stale data"),
        of(
            "healthy",
            cluster -> cluster.hasAddress("192.168.137.99"),
            "online",
            "online",
            SERVES,
            READY));
  }

  private static UnaryOperator<CapturedCluster> same() {
    return UnaryOperator.identity();
  }

  private static UnaryOperator<CapturedCluster> dies(String node) {
    return cluster -> cluster.dies(node);
  }

  private static Arguments of(
      String state,
      UnaryOperator<CapturedCluster> change,
      String alice,
      String bob,
      String dataOfAlice,
      String dataOfBob) {
    return Arguments.of(state, change, List.of(alice, bob), List.of(dataOfAlice, dataOfBob));
  }

  @ParameterizedTest(name = "{0}: {2}, {3}")
  @MethodSource("readings")
  void allSayTheSame(
      String name, UnaryOperator<CapturedCluster> change, List<String> nodes, List<String> data)
      throws Exception {
    ClusterStatus status = change.apply(new CapturedCluster(name)).status();
    Said window = window(status);

    assertThat(window.nodes()).isEqualTo(nodes);
    assertThat(window.data()).isEqualTo(data);
    assertThat(text(status)).isEqualTo(window);
    assertThat(report(status)).isEqualTo(window);
  }

  @Test
  void aResourceThatHasFailed() throws Exception {
    ClusterStatus status = CapturedCluster.status("stop-failed-blocked");
    String troubles = ", FAILED, blocked";

    assertThat(new StatusText(ENGLISH::format, ZoneOffset.UTC).lines(status))
        .contains("    ipaddr (ocf:heartbeat:IPaddr2): Started bob" + troubles);
    assertThat(DiagramBuilderTest.of(status).hosts().getLast().address())
        .isEqualTo(Host.Resource.FAILED);
    assertThat(Report.of(source(status), ENGLISH, ZoneOffset.UTC).html())
        .contains("Started" + troubles);
  }

  /// If no node responds, there is no diagram or table, but the advice is still shown.
  @Test
  void whereNobodyAnswersAllSayWhatToDo() throws Exception {
    ClusterStatus status = new CapturedCluster("healthy").dies("alice").dies("bob").status();

    assertThat(text(status).now()).isEqualTo("Neither alice nor bob is responding.");
    assertThat(text(status).nodes()).containsOnly("unknown, not responding");
    assertThat(report(status).now()).isEqualTo(text(status).now());
    assertThat(attention(status)).hasSize(2).isEqualTo(text(status).attention());
    assertThat(report(status).attention()).startsWith(attention(status).toArray(String[]::new));
  }

  @Test
  void whatSomebodyElseBuiltIsCalledSo() throws Exception {
    ClusterStatus status =
        Situation.of(
                List.of(
                    "pacemaker-2.1.5 healthy",
                    "both: crm_mon.xml = @parts/foreign-no-group.crm_mon.xml",
                    "both: constraints = @parts/foreign-no-group.constraints.xml",
                    "both: cib.resources = @parts/foreign-no-group.resources.xml"))
            .status();

    assertThat(window(status).now()).endsWith(" Futago did not build this cluster.");
    assertThat(text(status).now()).isEqualTo(window(status).now());
    assertThat(report(status).now()).isEqualTo(window(status).now());
  }

  private static Said text(ClusterStatus status) {
    List<String> lines = new StatusText(ENGLISH::format, ZoneOffset.UTC).lines(status);
    String text = String.join("\n", lines);
    return new Said(
        lines.get(1),
        all("  (?:alice|bob): (.*?)(?:, DC)?(?:, [0-9.]+)?", text.split("\n\n", -1)[1]),
        all("  (?:alice|bob): (.*)", text.split("\n\n", -1)[2]).stream()
            .map(OneJudgementTest::data)
            .toList(),
        all("  \\* (.*)", text));
  }

  /// Converts a DRBD line of `status` to the GUI's format, dropping its extra states and numbers.
  private static String data(String line) {
    List<String> words = List.of(line.split(", ", -1));
    if (words.size() == 1) {
      return line;
    }
    boolean primary = words.getFirst().equals("Primary");
    return words.get(1) + " · " + (primary ? words.getFirst() : words.getLast());
  }

  /// The diagram shows Pacemaker's and DRBD's states in each node's tooltip.
  private static Said window(ClusterStatus status) {
    var model = new ClusterModel(CapturedCluster.spec(), CLOCK, 1);
    model.update(status);
    String tooltips =
        DiagramBuilderTest.of(status).hosts().stream()
            .map(host -> ENGLISH.format(host.details()))
            .collect(Collectors.joining("\n"));
    return new Said(
        ENGLISH.format(model.headline().get().orElseThrow().summary().what()),
        all("Pacemaker: (.*)", tooltips),
        all("DRBD: (.*)", tooltips),
        attention(status));
  }

  private static List<String> attention(ClusterStatus status) {
    var model = new ClusterModel(CapturedCluster.spec(), CLOCK, 1);
    model.update(status);
    return model.headline().get().orElseThrow().rest().stream()
        .map(each -> ENGLISH.format(each.what()))
        .toList();
  }

  private ReportSource source(ClusterStatus status) throws Exception {
    ReportSource past = ReportSource.offline(CapturedCluster.spec(), state, CLOCK, "Futago test");
    return new ReportSource(
        past.spec(),
        past.platform(),
        past.createdAt(),
        Optional.of(status),
        past.versions(),
        past.history(),
        past.drills(),
        past.recorded(),
        past.futagoVersion());
  }

  private Said report(ClusterStatus status) throws Exception {
    String text =
        Report.of(source(status), ENGLISH, ZoneOffset.UTC)
            .markdown()
            .replace("\\", "")
            .replaceFirst("(?s)## Configuration.*", "");
    String now = all("\\*\\*pgha: (.*)\\*\\*", text).getFirst();
    return new Said(
        now,
        all("\\| (?:alice|bob) \\| ([^|]*) \\|.*", text),
        all("\\| (?:alice|bob) \\|[^|]*\\|[^|]*\\| ([^|]*) \\|.*", text),
        all("> \\*\\*(.*)\\*\\* *", text).stream().filter(title -> !title.equals(now)).toList());
  }

  private static List<String> all(String line, String text) {
    return Pattern.compile("(?m)^" + line + "$")
        .matcher(text)
        .results()
        .map((MatchResult match) -> match.group(1))
        .toList();
  }
}
