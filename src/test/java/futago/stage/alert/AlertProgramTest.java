package futago.stage.alert;

import static futago.stage.alert.AlertCluster.only;
import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClientCheck;
import futago.command.Shell;
import futago.spec.AlertsSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The main paths of `futago-alert`, quick enough for every build. [NotificationTest] has the rest.
@Tag("medium")
class AlertProgramTest {
  @TempDir private Path directory;

  @Test
  void anOutageThatPacemakerMissesIsUrgentAndItsEndIsReported() throws Exception {
    var cluster = new AlertCluster(directory).healthy();

    cluster.checks("no-answer true ok", "no-answer false ok");
    assertThat(cluster.after(10, 70)).as("while the cluster might recover by itself").isEmpty();
    List<AlertCluster.Sent> sent = cluster.after(10);
    assertThat(only(sent))
        .startsWith(
            "The database is down: clients get no response from 192.168.137.201.\nAct now:");
    assertThat(sent.getFirst().isUrgent()).isTrue();
    assertThat(cluster.after(10, 600)).isEmpty();

    cluster.checks("ok true ok", "ok false ok");
    assertThat(only(cluster.after(10, 20, 10, 60)))
        .startsWith("Resolved: the database is accepting writes again.")
        .contains("after 11 min without service");
  }

  @Test
  void aDeadStandbyIsReportedAfterAMinute() throws Exception {
    var cluster = new AlertCluster(directory).healthy();
    cluster.power(cluster.bob, false);
    cluster.shows("offline-bob");

    assertThat(cluster.after(10, 50)).isEmpty();
    assertThat(only(cluster.after(10)))
        .isEqualTo(
            """
            bob is offline, so there is no standby.
            Act today: Power on bob, or repair its network. It then rejoins automatically.

            The database is running on alice.
            alice cannot tell whether bob is off or is running the database too. Check bob before you reconnect it.
            Open the cluster in Futago for its current state, and for the buttons named here.

            Sent by alice in cluster pgha at 2027-01-15 08:01:20 UTC.\
            """);
  }

  @Test
  void judgesTheClientChecksAsStatusDoes() throws Exception {
    List<List<String>> rows =
        Files.readAllLines(Path.of("src/test/resources/cluster/client-access.csv")).stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> Stream.of(line.split(",", -1)).map(String::strip).toList())
            .toList();
    String calls =
        rows.stream()
            .map(row -> "judge_access " + Shell.quote(row.subList(0, 2)))
            .collect(Collectors.joining("\n"));
    List<String> expected = rows.stream().map(List::getLast).toList();

    assertThat(new AlertCluster(directory).alice.run(calls).lines()).isEqualTo(expected);
    assertThat(rows).map(AlertProgramTest::judgedByStatus).isEqualTo(expected);
  }

  private static String judgedByStatus(List<String> row) {
    List<ClientCheck> checks =
        row.subList(0, 2).stream()
            .flatMap(state -> ClientCheck.parse("node", state, "").stream())
            .toList();
    return ClientAccess.of(checks).name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Test
  void everyTopicOfTheProgramCanBeMutedExceptTheDatabase() throws Exception {
    String program =
        new AlertFiles(AlertExample.spec(AlertCluster.WEBHOOK))
            .files().stream().map(file -> file.content().shown()).collect(Collectors.joining());
    Stream<String> topics =
        Pattern.compile("(?:report(?:_ok|_since)? \"?|(?:PROBLEM|problem)=)([a-z]+):")
            .matcher(program)
            .results()
            .map(found -> found.group(1));

    assertThat(topics.filter(topic -> !topic.equals("database")).distinct())
        .containsExactlyInAnyOrderElementsOf(AlertsSpec.TOPICS);
  }
}
