package futago.ui.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that the availability timeline shows only what polling observed.
class PolledOutagesTest {

  /// @param looks one poll per second: the active node, `-` for none, `2` for both, `?` for
  ///   unknown, `_` for no poll
  /// @param drawn the seconds between polls: `G` for green, `R` for red, `S` for split brain, `.`
  ///   for a gap
  @ParameterizedTest
  @CsvSource({
    "aaaa, GGG, 0",
    "--aa, G, 0",
    "aa??--bb, GRRRRRG, 5",
    "aa??aa, G...G, 0",
    "aabb, GRG, 1",
    "aa2bb, GSGG, 0",
    "a22-bb, SSRRG, 2",
    "aa____aa, G.....G, 0",
    "a---aa-aa, RRRRGRRG, 2",
    "aa--, GRR, 2"
  })
  void looksBecomeStretches(String looks, String drawn, long last) {
    var watched = new PolledOutages(Duration.ofSeconds(3));
    for (int i = 0; i < looks.length(); i++) {
      Instant when = Instant.ofEpochSecond(i);
      switch (looks.charAt(i)) {
        case '-' -> watched.down(when);
        case '?' -> watched.unknown(when);
        case '2' -> watched.splitBrain(when);
        case '_' -> {}
        default -> watched.runs(looks.substring(i, i + 1), when);
      }
    }
    AvailabilityTimeline strip = watched.shown().get();
    char[] seconds = ".".repeat((int) (strip.untilMillis() / 1000)).toCharArray();
    strip
        .intervals()
        .forEach(each ->
            Arrays.fill(
                seconds,
                (int) (each.fromMillis() / 1000),
                (int) (each.untilMillis() / 1000),
                colorOf(each)));
    assertThat(new String(seconds)).isEqualTo(drawn);
    assertThat(strip.lastOutageMillis()).isEqualTo(last * 1000);
    assertThat(strip.down()).isEqualTo(looks.endsWith("-"));
  }

  private static char colorOf(AvailabilityTimeline.Interval interval) {
    if (interval.splitBrain()) {
      return 'S';
    }
    return interval.available() ? 'G' : 'R';
  }
}
