package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.ClusterHealth;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.cluster.reading.Situation;
import futago.command.Shell;
import futago.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that the alert scripts agree with `status`, whose logic they duplicate because the nodes
/// have no Java. For every captured cluster state, both must find a problem or neither, with the
/// same message.
@Tag("slow")
class SameJudgementTest {
  private static final Path GOLDEN = Path.of("src/test/resources/cluster/golden");

  /// Maps a node's finding to the more specific findings that `status` may report instead, because
  /// it also has both nodes' history and its own view.
  private static final Map<String, String> PLAINER =
      Map.of(
          "drbd-stand-alone",
          "split-brain",
          "offline",
          "partitioned|left-.*|old-data|not-running|not-installed|being-fenced",
          "drbd-not-connected",
          "old-data|split-brain",
          "switch",
          "switch-reason",
          "no-promotion",
          "settling",
          "not-fenced",
          "being-fenced",
          "not-running",
          "not-installed");

  static Stream<String> clusters() throws IOException {
    try (Stream<Path> files = Files.list(GOLDEN)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList().stream()
          // Alerts are supported only on Corosync clusters that Futago built.
          .filter(name -> !name.matches("(el6|foreign|pacemaker-1).*"))
          // Skip states that only Futago can detect: a mismatch with its spec, its lock, or an
          // unreachable or unreadable node.
          .filter(name ->
              !name.matches(
                  "(other-address|somebody-moves|both-away|unreadable|.*just-started.txt).*"));
    }
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void theNodesSayWhatStatusSays(String name, @TempDir Path directory) throws Exception {
    Situation situation =
        Situation.of(
            Files.readAllLines(GOLDEN.resolve(name)).stream()
                .takeWhile(line -> line.startsWith("> "))
                .map(line -> line.substring(2))
                .toList());
    ClusterStatus status = situation.status();
    Files.writeString(directory.resolve("now"), "1800000000");
    var found = new ArrayList<List<String>>();
    String speaker = status.pacemaker().map(PacemakerView::seenFrom).orElse("alice");
    var node = new AlertNode(directory, speaker);
    for (NodeReport report : status.nodes()) {
      // Some states were captured on only one node.
      if (report.answered() && (report.trouble().isEmpty() || report.node().equals(speaker))) {
        var each =
            new AlertNode(directory, report.node())
                .install(AlertExample.spec(AlertExample.MAIL_AND_SLACK));
        each.shows(situation);
        each.run(
                "(check_cluster) >cluster.found; [ $NODE != "
                    + speaker
                    + " ] || cat cluster.found; cat node.found")
            .lines()
            .map(line -> List.of(line.split("\t", -1)))
            .filter(line -> line.size() > 3)
            .forEach(found::add);
      }
    }
    var judged =
        ClusterHealth.of(status).findings().stream()
            // Ignore failed actions (sent as events), a stopped database (found by the client
            // check), and problems between Futago and the nodes.
            .filter(finding ->
                !finding
                    .what()
                    .key()
                    .matches(
                        ".*failed-action.*|.*(group-stopped|group-under-way|settling).*|remote.*|cluster.unreadable.*"))
            .toList();
    Optional<List<String>> gravest =
        found.stream().min(Comparator.comparingInt(line -> -Integer.parseInt(line.get(1))));
    assertThat(gravest.isPresent())
        .as("%s: %s, %s", name, found, judged)
        .isEqualTo(!judged.isEmpty());
    if (gravest.isEmpty()) {
      return;
    }
    List<String> line = gravest.get();
    String said = node.run("say " + Shell.quote(line.subList(3, line.size()))).strip();
    String finer =
        "cluster\\.finding\\.("
            + PLAINER.getOrDefault(line.get(3).replace("cluster.finding.", ""), "")
            + ")";
    Texts texts = Texts.forWindow(Locale.ENGLISH);
    assertThat(judged)
        .as("%s: %s", name, said)
        .anyMatch(finding ->
            texts.format(finding.what()).equals(said) || finding.what().key().matches(finer));
  }
}
