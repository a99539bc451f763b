package futago.cluster.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.cluster.model.PacemakerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that truncated, colored, altered or unrecognized `crm_mon` output is rejected, because a
/// partial state is worse than none.
@Tag("medium")
class CrmMonTextRefusalTest {
  private static final String HEALTHY = Captures10.text("s1-both-online");
  private static final String HEAD = HEALTHY.substring(0, HEALTHY.indexOf("Online:"));

  @Test
  void cutAnywhereItIsNoState() {
    for (String screen : Captures10.screens()) {
      String whole = Captures10.answer(screen);
      for (int length = 0; length < whole.length(); length++) {
        assertUnreadable(whole.substring(0, length));
      }
    }
  }

  @Test
  void linesLostInTheMiddleOfTheHeadOrTheNodes() {
    for (String screen : Captures10.screens()) {
      List<String> lines = screen.lines().toList();
      for (int lost = 0; lost < lines.size(); lost++) {
        String line = lines.get(lost);
        if (line.matches("=+|Current DC.*|\\d.*|Online.*|OFFLINE.*|Node .*| \\S.*|Failed.*")) {
          var rest = new ArrayList<>(lines);
          rest.remove(lost);
          assertUnreadable(Captures10.answer(String.join("\n", rest)));
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\u001b[31m", "\u001b[0m", "\b", "\r", "\u0000"})
  void colouredItIsNoState(String control) {
    for (String screen : Captures10.screens()) {
      String whole = Captures10.answer(screen);
      for (int at = 0; at < whole.length(); at += 7) {
        assertUnreadable(whole.substring(0, at) + control + whole.substring(at));
      }
    }
  }

  /// Checks the view parsed from a screen in which one word was replaced.
  private interface Reading {
    void of(String screen, String replaced, PacemakerView view) throws UnreadableException;
  }

  /// Replaces each word of the first `screens` screens with each of the given words.
  ///
  /// @return the number of variants that the parser rejected
  private static int refusals(int screens, List<String> words, Reading reading) {
    int refused = 0;
    for (String whole : Captures10.screens().stream().limit(screens).toList()) {
      String screen = whole.strip();
      for (MatchResult found : Pattern.compile("\\S+").matcher(screen).results().toList()) {
        for (String word : words) {
          try {
            String changed =
                screen.substring(0, found.start()) + word + screen.substring(found.end());
            reading.of(whole, found.group(), Captures10.view(changed));
          } catch (UnreadableException e) {
            refused++;
          }
        }
      }
    }
    return refused;
  }

  /// An unknown word must either be rejected or be parsed as a name without changing anything else.
  @Test
  void anyWordThatIsAnother() {
    int refused =
        refusals(
            Integer.MAX_VALUE,
            List.of("Xyzzy"),
            (screen, replaced, view) ->
                assertThat(view.toString().replace("Xyzzy", replaced))
                    .isEqualTo(Captures10.view(screen).toString()));
    assertThat(refused).isGreaterThan(1000);
  }

  /// A misplaced keyword must produce either a view or an `UnreadableException`.
  @Test
  void knownWordsInTheWrongPlace() {
    String known =
        "Started Stopped Slave Masters: Slaves: Stopped: [ ] FAILED (unmanaged) Online: OFFLINE:"
            + " Node NONE alice carol 2 7 Set: Resource Clone Failed actions: (node=alice,"
            + " ============";
    var read = new AtomicInteger();
    int refused =
        refusals(
            12,
            List.of(known.split(" ")),
            (_, _, view) -> {
              assertThat(view.nodes()).hasSize(2);
              read.incrementAndGet();
            });
    assertThat(refused).isGreaterThan(read.get());
  }

  @Test
  void lengthDoesNotHurt() {
    assertUnreadable(Captures10.answer(HEAD + "Online: [" + " a".repeat(50_000) + "\n"));
    assertUnreadable(Captures10.answer(HEAD + "a".repeat(200_000)));
    assertUnreadable(Captures10.answer("=".repeat(200_000)));
    assertUnreadable(
        Captures10.answer(HEALTHY.replace("Started alice", "Started" + " ".repeat(200_000) + "x")));
  }

  private static void assertUnreadable(String answer) {
    assertThatThrownBy(() -> CrmMonText.parse("alice", answer, ConfiguredResources.NONE))
        .as("%s", answer)
        .isInstanceOfSatisfying(
            UnreadableException.class,
            e -> {
              assertThat(e.what().key()).isEqualTo("cluster.unreadable");
              assertThat(e.what().arguments().toString().toLowerCase(Locale.ROOT))
                  .contains("crm_mon -1 -r")
                  .doesNotContainPattern("[\\p{Cntrl}]")
                  .hasSizeLessThan(300);
            });
  }
}
