package futago.cluster.reading;

import futago.cluster.model.Alerts;
import futago.cluster.model.Finding;
import futago.command.Facts;
import futago.command.Probe;
import futago.platform.program.AlertProgram;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.text.Texts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the state of `futago-alert`, if the spec enables alerts. Its findings are passed on
/// without being evaluated again.
public final class AlertStatusQuery {
  private static final Probe PROBE = Probe.unchecked("alerts", AlertProgram.STATE);
  private static final String CAUSE = "alerts\\.cause\\.[a-z]+";
  private static final Pattern CHANNEL =
      Pattern.compile(
          "(?m)^way\t(\\w+)\t(?:works|(untried)|fails\t(\\d{1,11})\t(" + CAUSE + ")\t(.{1,600}))$");
  private static final Pattern FOUND =
      Pattern.compile("(?m)^found\t(\\S+)\t(\\d\\d)\t\\d+\t(alerts\\.[a-z]+)\t(.{1,2000})$");

  /// The severity from which a finding needs action now.
  private static final int URGENT = 40;

  private AlertStatusQuery() {}

  static List<Probe> of(ClusterSpec spec) {
    return spec.alerts().channels().isEmpty() ? List.of() : List.of(PROBE);
  }

  static String rawOutput(Facts facts) {
    return facts.answers().containsKey(PROBE.name()) ? facts.of(PROBE).output() : "";
  }

  /// Combines the output of the nodes.
  ///
  /// @param output the output by node; empty for a node that did not answer
  public static Alerts read(ClusterSpec spec, Map<String, String> output) {
    var lacking = new ArrayList<String>();
    var channels = new ArrayList<Alerts.Way>();
    for (String node : output.keySet().stream().sorted().toList()) {
      String text = output.get(node).strip();
      List<Alerts.Way> nodeChannels =
          spec.alerts().channels().stream()
              .flatMap(channel -> parseChannel(channel, node, text).stream())
              .toList();
      channels.addAll(nodeChannels);
      boolean complete = text.equals(AlertProgram.ABSENT) || text.endsWith("end");
      if (complete && nodeChannels.size() < spec.alerts().channels().size()) {
        lacking.add(node);
      }
    }
    var topics = new HashSet<String>();
    Texts texts = Texts.in(Locale.ENGLISH);
    List<MatchResult> findings =
        output.keySet().stream()
            .sorted()
            .flatMap(node -> FOUND.matcher(output.get(node)).results())
            // Skip unknown keys, because another release might have installed the program. Only
            // commit 02821d5b reports "alerts.key".
            .filter(found -> texts.has(found.group(3) + ".cure"))
            .sorted(Comparator.comparingInt(found -> -Integer.parseInt(found.group(2))))
            .filter(found -> topics.add(found.group(1)))
            .toList();
    return new Alerts(
        lacking,
        channels,
        findings.stream().map(found -> Finding.of(found.group(3), values(found.group(4)))).toList(),
        findings.stream().anyMatch(found -> Integer.parseInt(found.group(2)) >= URGENT));
  }

  private static Object[] values(String line) {
    return Stream.of(line.split("\t"))
        .map(value -> value.matches(CAUSE) ? Message.of(value) : value)
        .toArray();
  }

  private static Optional<Alerts.Way> parseChannel(
      AlertChannel channel, String node, String output) {
    for (Matcher line = CHANNEL.matcher(output); line.find(); ) {
      if (line.group(1).equals(channel.id())) {
        Optional<Alerts.Failure> failure =
            Optional.ofNullable(line.group(3))
                .map(since -> Instant.ofEpochSecond(Long.parseLong(since)))
                .map(since -> new Alerts.Failure(since, line.group(4), line.group(5)));
        return Optional.of(
            new Alerts.Way(
                channel.id(), channel.displayName(), node, line.group(2) == null, failure));
      }
    }
    return Optional.empty();
  }
}
