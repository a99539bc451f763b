package futago.cluster.reading;

import futago.cluster.model.ClientCheck;
import futago.cluster.model.Finding;
import futago.cluster.model.HistoryLogs;
import futago.cluster.model.HistoryRecord;
import futago.cluster.model.OutageCause;
import futago.command.Run;
import futago.platform.program.HealthProgram;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the logs of `futago-health` from both nodes; docs/dev/formats.md describes them.
public record HistoryReader(ClusterSpec spec, ClusterNodes nodes, InstantSource clock) {
  /// If the service is not running, nothing has been observed since it was last seen.
  private static final Run READ =
      Run.script(
              """
              if [ -e "$1/history" ]; then cat "$1/history"; elif [ -e "$2/history" ]; then cat "$2/history"; else exit 0; fi
              if [ -z "$(find "$1/status" -mmin -1 2>/dev/null)" ] && read -r seen boot <"$2/last-seen"; then
                echo "$seen unobserved"
              fi
              echo "$(date +%s) now"
              """,
              HealthProgram.RUN_DIRECTORY, HealthProgram.STATE_DIRECTORY)
          .within(Duration.ofSeconds(30));

  private static final Pattern LINE =
      Pattern.compile("(?m)^(\\d{1,11}) (check|cause|off|unobserved|now) ?(.*)$");

  /// Reads both logs. A node that does not answer is noted in the result.
  public HistoryLogs read() throws InterruptedException {
    var answers = new LinkedHashMap<String, FutureTask<String>>();
    for (NodeSpec node : spec.nodes()) {
      var answer = new FutureTask<>(() -> nodes.get(node.name()).run(READ).output());
      answers.put(node.name(), answer);
      Thread.ofVirtual().name("history of " + node.name()).start(answer);
    }
    var logs = new LinkedHashMap<String, String>();
    var errors = new ArrayList<Finding>();
    try {
      for (Map.Entry<String, FutureTask<String>> answer : answers.entrySet()) {
        try {
          logs.put(answer.getKey(), answer.getValue().get());
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof RemoteException remote)) {
            throw new IllegalStateException(e.getCause());
          }
          errors.add(new Finding(remote.userMessage(), remote.remedy()));
        }
      }
    } finally {
      answers.values().forEach(answer -> answer.cancel(true));
    }
    return parse(List.copyOf(answers.keySet()), logs, errors, clock.instant());
  }

  /// Parses the logs. Lines that a later release might add are skipped.
  ///
  /// @param logs by node; blank for a node without a log
  /// @param now used if no log gives the time
  public static HistoryLogs parse(
      List<String> nodes, Map<String, String> logs, List<Finding> errors, Instant now) {
    var records = new ArrayList<HistoryRecord>();
    logs.forEach((node, log) -> records.addAll(records(node, log)));
    Instant latest =
        logs.values().stream()
            .flatMap(log -> LINE.matcher(log).results())
            .filter(line -> line.group(2).equals("now"))
            .map(HistoryReader::time)
            .max(Comparator.naturalOrder())
            .orElse(now);
    List<String> read =
        nodes.stream().filter(node -> !logs.getOrDefault(node, "").isBlank()).toList();
    return new HistoryLogs(nodes, records, read, errors, latest);
  }

  /// Corrects the timestamps, trusting the order of the lines more than the clock. A node can boot
  /// with a clock that is behind, and a time that is later than the next one comes from a clock
  /// that was ahead.
  private static List<Instant> correctedTimes(List<MatchResult> lines) {
    var times = new ArrayList<Instant>();
    Instant lastOff = Instant.MIN;
    for (MatchResult line : lines) {
      times.add(
          time(line).isBefore(lastOff) && !line.group(2).equals("now") ? lastOff : time(line));
      lastOff = line.group(2).equals("off") ? times.getLast() : lastOff;
    }
    for (int i = times.size() - 2; i >= 0; i--) {
      times.set(i, Collections.min(times.subList(i, i + 2)));
    }
    return times;
  }

  /// Handles `cause` lines separately, because they are written in the background and therefore out
  /// of order.
  private static List<HistoryRecord> records(String node, String log) {
    Map<Boolean, List<MatchResult>> isClue =
        LINE.matcher(log)
            .results()
            .collect(Collectors.partitioningBy(line -> line.group(2).equals("cause")));
    var records = new ArrayList<HistoryRecord>();
    isClue.get(true).forEach(line -> clue(node, line).ifPresent(records::add));
    List<Instant> times = correctedTimes(isClue.get(false));
    for (int i = 0; i < times.size(); i++) {
      MatchResult line = isClue.get(false).get(i);
      Instant time = times.get(i);
      switch (line.group(2)) {
        case "check" ->
            ClientCheck.parse(node, line.group(3), "")
                .ifPresent(check -> records.add(new HistoryRecord.Checked(time, check)));
        case "off", "unobserved" ->
            records.add(new HistoryRecord.Gap(time, node, line.group(2).equals("off")));
        default -> {}
      }
    }
    return records;
  }

  private static Optional<HistoryRecord> clue(String node, MatchResult line) {
    String[] words = line.group(3).split(" ", 2);
    return Stream.of(OutageCause.values())
        .filter(cause -> words.length == 2 && cause.code().equals(words[0]))
        .findFirst()
        .map(cause -> new HistoryRecord.Clue(time(line), node, cause, words[1]));
  }

  private static Instant time(MatchResult line) {
    return Instant.ofEpochSecond(Long.parseLong(line.group(1)));
  }
}
