package futago.cluster.reading;

import futago.cluster.model.RecordReport;
import futago.cluster.model.RecordReport.Agreement;
import futago.cluster.model.RecordReport.Standing;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Template;
import futago.spec.ClusterSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the files in which `futago-record` publishes its state, if the spec has a witness. The
/// probe starts no program, so every poll can run it. `futago-alert` applies the same limits.
final class RecordStatusQuery {
  /// The service rewrites its status every second, unless it waits for Pacemaker.
  private static final long STALE_SECONDS = 30;

  /// After this long, the service itself regards the witness as away.
  private static final long AWAY_SECONDS = 12;

  private static final Probe PROBE =
      Probe.unchecked("record", Template.render("scripts/record-status.sh", Map.of()));

  private static final Pattern STATUS =
      Pattern.compile(
          "(\\d+) (holder|behind|older|blank|away|incomplete|unreadable|unknown) (\\S+)"
              + " (none|promised|leave)");

  private RecordStatusQuery() {}

  static List<Probe> of(ClusterSpec spec) {
    return spec.witness().isPresent() ? List.of(PROBE) : List.of();
  }

  /// Empty for a node without the service.
  static Optional<RecordReport> parse(Facts facts) {
    return Optional.ofNullable(facts.answers().get(PROBE.name()))
        .flatMap(answer -> parse(answer.output()));
  }

  /// Each line is a file's name and one line of that file. The last line of a file counts.
  static Optional<RecordReport> parse(String answer) {
    var values = new HashMap<String, String>();
    answer
        .lines()
        .map(line -> line.strip().split("\\s+", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> values.put(words[0], words[1]));
    return number(values.get("now")).map(now -> report(now, values));
  }

  private static RecordReport report(long now, Map<String, String> values) {
    Matcher status = STATUS.matcher(values.getOrDefault("status", ""));
    if (!status.matches()
        || number(status.group(1)).filter(written -> now - written <= STALE_SECONDS).isEmpty()) {
      return RecordReport.STOPPED;
    }
    Standing standing = Standing.valueOf(status.group(2).toUpperCase(Locale.ROOT));
    boolean away = standing == Standing.AWAY;
    return new RecordReport(
        true,
        standing,
        status.group(3).equals("-") ? List.of() : List.of(status.group(3).split(",", -1)),
        Agreement.valueOf(status.group(4).toUpperCase(Locale.ROOT)),
        away && number(values.get("away")).filter(since -> now - since >= AWAY_SECONDS).isPresent(),
        away ? values.getOrDefault("witness-error", "") : "");
  }

  private static Optional<Long> number(String text) {
    return Optional.ofNullable(text).filter(each -> each.matches("\\d{1,12}")).map(Long::valueOf);
  }
}
