package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Backups;
import futago.cluster.reading.BackupStatusQuery;
import futago.text.Texts;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsiteFindingsTest {
  private static final Texts TEXTS = Texts.in(Locale.ENGLISH);

  private static Backups read(String active, String standby) {
    String state = "now 1798200000\n%s\nend";
    String backup = "waiting 0\nbackup 20261225-020000F 1798164000 1798164060 1 1\n";
    return BackupStatusQuery.read(
        "/nas",
        true,
        Map.of(
            "alice", state.formatted(backup + active.replace(';', '\n')),
            "bob", state.formatted(standby.replace(';', '\n'))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                                   | is not set up
          offsite-copied 0;offsite-overdue 1798100000                          | reports no error
          offsite-copied 1;offsite-error [login];offsite-overdue 1798100000    | rejected the login
          offsite-copied 1;offsite-error [no-disk] A;offsite-overdue 1798100000 | the label A
          offsite-copied 1798199000;offsite-unrotated 1798100000               | for five weeks
          """)
  void aCopyThatNoLongerProtectsIsAFinding(String lines, String words) {
    assertThat(TEXTS.format(OffsiteFindings.of(read(lines, "")).orElseThrow().what()))
        .contains(words);
  }

  @Test
  void aDiskThatWasJustCarriedAwayIsOnlyMentioned() {
    Backups backups = read("offsite-copied 1798192800;offsite-error [no-disk] A", "");

    assertThat(OffsiteFindings.of(backups)).isEmpty();
    assertThat(TEXTS.format(OffsiteFindings.age(backups).orElseThrow()))
        .contains("2 h ago", "No disk");
  }

  @Test
  void theNodeThatKnowsOfALaterCopyIsBelieved() {
    Backups backups =
        read("offsite-copied 1;offsite-overdue 1798100000", "offsite-copied 1798199940");

    assertThat(OffsiteFindings.of(backups)).isEmpty();
    assertThat(TEXTS.format(OffsiteFindings.age(backups).orElseThrow())).contains("1 min ago");
  }
}
