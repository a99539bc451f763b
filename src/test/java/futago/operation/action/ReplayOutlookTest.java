package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.command.Facts.Answer;
import futago.operation.action.TimelineCommands.Replay;
import futago.text.Message;
import futago.text.Texts;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the owner is told before and after `serve-old-data`.
class ReplayOutlookTest {
  @Test
  void aReadableArchiveIsPromisedAndRequired() {
    ReplayOutlook outlook = outlook(0, "", "result: archived\t1800000000\n");

    assertThat(outlook.replay()).isEqualTo(Replay.REPLAY);
    assertThat(Texts.in(Locale.ENGLISH).format(outlook.announcement().orElseThrow()))
        .contains("2027-01-15 08:00");
  }

  @ParameterizedTest
  @CsvSource({
    "0, '', 'result: lost\t3', unreadable",
    "0, '', 'result: archived', no-archive",
    "0, '', 'futago-backup: unable to connect', unreadable",
    "0, '', '', unreadable",
    "0, 'failed FATAL: no', 'result: archived\t1', failed",
    "1, '', 'result: archived\t1', old-programs"
  })
  void nothingElseIsPromised(int agent, String outcome, String archive, String key) {
    ReplayOutlook outlook = outlook(agent, outcome, archive);

    assertThat(outlook.replay()).isEqualTo(Replay.TRY);
    assertThat(outlook.announcement().map(Message::key)).contains("timeline.expect." + key);
    assertThat(outlook.followsFailure()).isEqualTo(key.equals("failed"));
  }

  @ParameterizedTest
  @CsvSource({
    "started 2 replayed 2027-01-05T10:00:00Z, started replayed until",
    "started 2 short 2027-01-05T10:00:00Z, started short until",
    "started 2 kept, started",
    "started 1 minimal, minimal",
    "'', nothing"
  })
  void theOutcomeSaysOnlyWhatTheAgentHasReported(String line, String keys) {
    assertThat(new TimelineOutcome("bob", line).describe(ZoneOffset.UTC))
        .map(message -> message.key().replace("timeline.done.", ""))
        .containsExactly(keys.split(" "));
  }

  private static ReplayOutlook outlook(int agent, String outcome, String archive) {
    Map<String, Answer> answers =
        Map.of(
            ReplayOutlook.SUPPORTED.name(), new Answer(agent, ""),
            TimelineOutcome.PROBE.name(), new Answer(0, outcome),
            ReplayOutlook.ARCHIVE.name(), new Answer(0, archive));
    return ReplayOutlook.of(new Facts("bob", answers), ZoneOffset.UTC);
  }
}
