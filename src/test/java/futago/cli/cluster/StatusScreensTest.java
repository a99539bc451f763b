package futago.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.Cli;
import futago.cli.progress.Style;
import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.ClusterWatch;
import futago.text.Texts;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the live status display while nodes fail and recover.
@Timeout(60)
class StatusScreensTest {
  private static final String OLD = "Last known status, as of";

  @TempDir private Path home;
  private final CapturedCluster cluster = new CapturedCluster("healthy");
  @AutoClose private final ClusterWatch watch = cluster.watch();

  private StatusScreens screens() {
    var nowhere = new PrintStream(PrintStream.nullOutputStream());
    return new StatusScreens(
        new Cli(
            new TestCli(home).context(nowhere, nowhere), Texts.in(Locale.ENGLISH), Style.PLAIN));
  }

  @Test
  void aNodeThatDiesIsSilentAndTheOtherOneStillTells() throws Exception {
    StatusScreens screens = screens();
    assertThat(screens.next(watch.read())).noneMatch(line -> line.contains("not responding"));
    cluster.dies("alice");

    List<String> screen = screens.next(watch.read());

    assertThat(screen)
        .anyMatch(line -> line.matches("  alice: online, no response for \\d+ s.*"))
        .anyMatch(line ->
            line.matches("alice has not responded for \\d+ s. If it has failed, bob will take.*"))
        .noneMatch(line -> line.startsWith("  bob: ") && line.contains("no response"))
        .noneMatch(line -> line.startsWith(OLD));
  }

  @Test
  void whatWasSeenLastStaysMarkedAsOldUntilANodeAnswersAgain() throws Exception {
    StatusScreens screens = screens();
    List<String> healthy = screens.next(watch.read());
    cluster.dies("alice").dies("bob");

    List<String> silent = screens.next(watch.read());
    cluster.shows("offline-bob");
    List<String> back = screens.next(watch.read());

    assertThat(silent.getFirst()).startsWith("Neither alice nor bob has responded for ");
    assertThat(silent)
        .anyMatch(line -> line.startsWith(OLD))
        .endsWith(healthy.subList(3, healthy.size()).toArray(String[]::new))
        .anyMatch(line -> line.contains("alice") && line.startsWith("  * "))
        .anyMatch(line -> line.contains("bob") && line.startsWith("  * "));
    assertThat(back).noneMatch(line -> line.startsWith(OLD)).isNotEqualTo(healthy);
  }

  @Test
  void whereNobodyHasEverAnsweredNothingIsOld() throws Exception {
    cluster.dies("alice").dies("bob");

    assertThat(screens().next(watch.read()))
        .noneMatch(line -> line.startsWith(OLD))
        .anyMatch(line -> line.contains("not responding"));
  }
}
