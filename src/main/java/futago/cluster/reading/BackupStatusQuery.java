package futago.cluster.reading;

import futago.cluster.model.Backups;
import futago.command.Facts;
import futago.command.Probe;
import futago.platform.program.BackupProgram;
import futago.platform.program.CorruptCopy;
import futago.spec.ClusterSpec;
import futago.text.TimestampParser;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the backup state that the nodes have recorded, if the spec enables backups. The repository
/// is not queried, because it might hang.
public final class BackupStatusQuery {
  private static final String ABSENT = "absent";

  /// On a cluster that Futago 1.0.0 has configured, only the argument adds the free space.
  private static final Probe PROBE =
      Probe.unchecked(
          "backups",
          "if [ -e %1$s ]; then %1$s state room; else echo %2$s; fi"
              .formatted(BackupProgram.PATH, ABSENT));

  /// Matches every line that `futago-backup state` can print; `#` stands for a timestamp.
  private static final Pattern LINE =
      Pattern.compile(
          """
          now #
          waiting \\d+( #)?
          archived # \\S+
          gap # # (dropped|missed|parted|restored|upgraded)
          period # #
          backup [0-9A-Z_-]+ # # \\d{1,18} \\d{1,18}
          trouble (archive|list|backup) # .+
          proven # \\S+
          unproven # \\S+ .+
          (replaced|copy|newest|made|foreign|corrupt|damaged) \\S+
          interrupted (finished|undone) \\S+
          unlogged .+
          (room|copy-size|tight) \\d{1,18}
          ample|read-only|end
          corrupt-copy corrupt-[0-9a-f]{8} [0-9A-Za-z_-]+ \\S+ .+
          vault-(attempt|stopped) #
          vault-tight \\d{1,18} \\d{1,18}
          offsite-(copied|overdue|unrotated) #
          offsite-error .+
          """
              .replace('\n', '|')
              .replace("#", "\\d{1,11}"),
          Pattern.DOTALL);

  private static final DateTimeFormatter TARGET =
      new DateTimeFormatterBuilder()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .appendPattern("xx")
          .toFormatter(Locale.ROOT);

  private BackupStatusQuery() {}

  private record Line(String node, List<String> words) {
    Instant time(int at) {
      return Instant.ofEpochSecond(number(at));
    }

    String rest() {
      return String.join(" ", words.subList(1, words.size()));
    }

    long number(int at) {
      return Long.parseLong(words.get(at));
    }

    Backups.Trouble failure(String work, int timeAt) {
      return new Backups.Trouble(
          work, node, time(timeAt), String.join(" ", words.subList(3, words.size())));
    }
  }

  static List<Probe> of(ClusterSpec spec) {
    return spec.backup().isPresent() ? List.of(PROBE) : List.of();
  }

  static String rawOutput(Facts facts) {
    return facts.answers().containsKey(PROBE.name()) ? facts.of(PROBE).output() : "";
  }

  /// Combines the output of the nodes. Output that cannot be parsed completely is ignored, because
  /// the missing line might report a WAL gap.
  ///
  /// @param output the output by node
  /// @param hasOffsite whether the spec has an off-site copy
  public static Backups read(String to, boolean hasOffsite, Map<String, String> output) {
    List<String> nodes = output.keySet().stream().sorted().toList();
    List<Line> all = nodes.stream().flatMap(node -> lines(node, output.get(node))).toList();
    Optional<String> active = kind(all, "waiting").map(Line::node).findFirst();
    List<Line> activeLines =
        all.stream().filter(line -> active.equals(Optional.of(line.node()))).toList();
    Optional<Instant> proven = latest(all, "proven");
    return new Backups(
        to,
        nodes.stream().filter(node -> output.get(node).strip().equals(ABSENT)).toList(),
        kind(all, "now")
            .collect(
                Collectors.toMap(
                    Line::node, line -> line.time(1), (one, _) -> one, LinkedHashMap::new)),
        active,
        kind(activeLines, "backup")
            .map(line ->
                new Backups.Backup(
                    line.words().get(1),
                    line.time(2),
                    line.time(3),
                    line.number(4),
                    line.number(5)))
            .toList(),
        kind(activeLines, "archived").map(line -> line.time(1)).findFirst(),
        kind(activeLines, "waiting")
            .filter(line -> line.words().size() > 2)
            .map(line -> line.time(2))
            .findFirst(),
        kind(activeLines, "gap")
            .map(line -> new Backups.Gap(line.time(1), line.time(2), line.words().get(3)))
            .toList(),
        Stream.concat(
                kind(activeLines, "trouble").map(line -> line.failure(line.words().get(1), 2)),
                kind(all, "unproven")
                    .map(line -> line.failure("drill", 1))
                    .filter(drill -> proven.filter(drill.since()::isBefore).isEmpty()))
            .toList(),
        proven,
        kind(activeLines, "replaced").map(line -> line.words().get(1)).toList(),
        kind(all, "copy").map(Line::node).distinct().toList(),
        kind(activeLines, "read-only").findAny().isPresent(),
        kind(activeLines, "foreign").map(Line::rest).toList(),
        kind(activeLines, "corrupt").map(Line::rest).toList(),
        kind(activeLines, "damaged").map(Line::rest).toList(),
        kind(activeLines, "period")
            .map(line -> new Backups.Span(line.time(1), line.time(2)))
            .toList(),
        kind(activeLines, "interrupted")
            .map(line ->
                new Backups.Interruption(
                    line.words().get(1).equals("finished"), line.words().get(2)))
            .findFirst(),
        kind(activeLines, "unlogged").map(Line::rest).toList(),
        kind(activeLines, "corrupt-copy").findFirst().flatMap(BackupStatusQuery::corruptCopy),
        space(all),
        vault(all),
        Optional.of(offsite(all)).filter(_ -> hasOffsite));
  }

  /// The node that knows of the latest copy has asked the witness last.
  private static Backups.Offsite offsite(List<Line> all) {
    Optional<Line> latest =
        kind(all, "offsite-copied").max(Comparator.comparing(line -> line.time(1)));
    List<Line> lines =
        all.stream()
            .filter(line -> latest.map(Line::node).equals(Optional.of(line.node())))
            .toList();
    return new Backups.Offsite(
        latest.isPresent(),
        latest.map(line -> line.time(1)).filter(Instant.EPOCH::isBefore),
        kind(lines, "offsite-error").map(Line::rest).findFirst(),
        latest(lines, "offsite-overdue"),
        latest(lines, "offsite-unrotated").isPresent());
  }

  private static Optional<Instant> latest(List<Line> lines, String kind) {
    return kind(lines, kind).map(line -> line.time(1)).max(Comparator.naturalOrder());
  }

  private static Backups.Vault vault(List<Line> lines) {
    return new Backups.Vault(
        latest(lines, "vault-attempt"),
        latest(lines, "vault-stopped"),
        kind(lines, "vault-tight")
            .map(line -> new Backups.Shortage(line.number(1), line.number(2)))
            .findFirst());
  }

  private static Backups.Space space(List<Line> lines) {
    return new Backups.Space(
        kind(lines, "copy-size").mapToLong(line -> line.number(1)).max().orElse(0),
        kind(lines, "room")
            .collect(
                Collectors.toMap(
                    Line::node, line -> line.number(1), Math::min, LinkedHashMap::new)),
        kind(lines, "tight").map(line -> line.number(1)).findFirst());
  }

  private static Optional<CorruptCopy> corruptCopy(Line line) {
    List<String> words = line.words();
    String target = words.get(3);
    try {
      return Optional.of(
          new CorruptCopy(
              words.get(1),
              unlessLast(words.get(2)),
              unlessLast(target.replaceFirst("#.*", ""))
                  .map(time -> ZonedDateTime.parse(time, TARGET)),
              TimestampParser.occurrence(target),
              String.join(" ", words.subList(4, words.size()))));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  private static Optional<String> unlessLast(String word) {
    return Optional.of(word).filter(each -> !each.equals("last"));
  }

  private static Stream<Line> lines(String node, String output) {
    List<String> lines = output.lines().map(String::strip).toList();
    boolean complete =
        output.startsWith("now ")
            && lines.contains("end")
            && lines.stream().allMatch(LINE.asMatchPredicate());
    return complete
        ? lines.stream().map(line -> new Line(node, List.of(line.split(" "))))
        : Stream.empty();
  }

  private static Stream<Line> kind(List<Line> lines, String kind) {
    return lines.stream().filter(line -> line.words().getFirst().equals(kind));
  }
}
