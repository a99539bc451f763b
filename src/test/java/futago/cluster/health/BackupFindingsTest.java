package futago.cluster.health;

import static futago.cluster.reading.BackupExample.NOW;
import static futago.cluster.reading.BackupExample.state;
import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Backups;
import futago.cluster.reading.BackupExample;
import futago.cluster.reading.BackupStatusQuery;
import futago.text.Texts;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the findings derived from the backup state that the nodes record.
class BackupFindingsTest {
  @ParameterizedTest
  @CsvSource({
    "1797818460,",
    "1797818461, 20261221-020012F",
    "1797980000, 20261221-020012F_20261222-020140D",
    "1797980001,",
    "1798077815,",
    "1798164619, 20261221-020012F_20261225-020009D",
    "1798164620,"
  })
  void aMomentIsReachedFromTheLastBackupWithoutAGapBetween(long moment, String label) {
    assertThat(state("").baseBackupFor(Instant.ofEpochSecond(moment)).map(Backups.Backup::label))
        .isEqualTo(Optional.ofNullable(label));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          trouble archive 1798164600 [28] No space left on device | archiving has been failing … : the repository is full.
          trouble archive 1798164600 [064]: unable to write '/nas/1' [FileWriteError] on retry | archiving has been failing … : the repository is full.
          trouble archive 1798164600 [064]: unable to write '/nas/1': [13] Permission denied | archiving has been failing … : the repository is not writable or not readable.
          trouble list 1798164600 no answer in time               | unable to read the backups … : the repository did not respond in time.
          waiting 9 1798164000                                    | The backup repository is slow
          gap 1798164588 1798164600 dropped                       | until the next backup: WAL was discarded
          damaged 20261221-020012F_20261225-020009D               | 020009D cannot be restored
          interrupted undone last                                 | interrupted before the switch
          interrupted finished last                               | The restored data is in service
          vault-attempt 1798164600                                | Protected backups … deleted or changed
          vault-stopped 1798160000                                | has not protected new backups
          vault-tight 3145728 314572800                           | will be full soon: 3 … 300
          unproven 1798164600 F F cannot be read back: zst error  | the backup is damaged (zst error).
          """)
  void eachIsSaidInOneSentence(String line, String said) {
    assertThat(BackupFindings.of(state(line), NOW))
        .singleElement()
        .satisfies(finding ->
            assertThat(Texts.in(Locale.ENGLISH).format(finding.what()))
                .containsSubsequence(said.split(" … ", -1)));
  }

  @Test
  void anOlderBackupCoversADamagedOneButNoneCoversATimeThatTheClockSkipped() {
    Backups backups =
        state(
            "damaged 20261221-020012F_20261222-020140D\nperiod 0 1797850000\n"
                + "period 1797860000 1798164619");

    assertThat(backups.labelFor(Instant.ofEpochSecond(1797950000))).contains("20261221-020012F");
    assertThat(backups.canTryRestoreTo(Instant.ofEpochSecond(1797855000), 0)).isFalse();
    assertThat(backups.recoveryRanges())
        .extracting(span -> span.from().getEpochSecond())
        .containsExactly(1797818461L, 1797860000L, 1798077816L);
    assertThat(BackupFindings.of(backups, NOW)).isEmpty();
  }

  @Test
  void aClosedGapNeedsNobodyAndAWrongClockDoes() {
    assertThat(BackupFindings.of(state(""), NOW)).isEmpty();
    assertThat(BackupFindings.of(state(""), NOW.plusSeconds(3600)))
        .extracting(each -> each.what().key())
        .containsOnly("backups.clock");
  }

  @Test
  void nothingIsRestorableOrVerifiedWhileTheRepositoryCannotBeRead() {
    Backups backups = state("trouble list 1798164600 missing stanza path");

    assertThat(backups.recoveryRanges()).isEmpty();
    assertThat(BackupMessages.last(Optional.of(backups)).key()).isEqualTo("backups.unreadable");
    assertThat(backups.canTryRestoreTo(NOW, 0)).isTrue();
    assertThat(state("trouble backup 1798164600 no answer in time").recoveryRanges()).isNotEmpty();
  }

  @Test
  void theDrillOfABackupThatIsGoneVerifiesNothing() {
    String earlierDrill = "now 1798164619\nproven 1797000000 20261211-020012F\nend";
    Backups backups =
        BackupStatusQuery.read(
            "/mnt/nas",
            false,
            Map.of("alice", BackupExample.ofActiveNode(""), "bob", earlierDrill));

    assertThat(BackupMessages.last(Optional.of(backups)).key()).isEqualTo("backups.last-unproven");
    assertThat(BackupMessages.last(Optional.of(state(""))).key()).isEqualTo("backups.last");
  }

  @Test
  void nothingIsPromisedByAnAnswerThatIsNotUnderstood() {
    assertThat(state("gap 17981").recoveryRanges()).isEmpty();
  }
}
