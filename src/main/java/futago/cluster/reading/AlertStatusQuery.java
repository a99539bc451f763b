package futago.cluster.reading;

import futago.cluster.model.Alerts;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.Subject;
import futago.cluster.model.Topic;
import futago.command.Facts;
import futago.command.Probe;
import futago.platform.program.AlertProgram;
import futago.platform.program.MailLoginCause;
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
            // Futago 0.1.0 reports "alerts.key".
            .filter(found -> texts.has(found.group(3) + ".cure"))
            .sorted(Comparator.comparingInt(found -> -Integer.parseInt(found.group(2))))
            .filter(found -> topics.add(found.group(1)))
            .toList();
    return new Alerts(
        lacking,
        channels,
        findings.stream()
            .map(found -> {
              Subject subject = Subject.ofProblem(found.group(1), output.keySet());
              return finding(found.group(3), found.group(4).split("\t", -1))
                  .about(subject.topic(), subject.node())
                  .withStep(
                      subject.topic() == Topic.DISK_SPACE ? NextStep.MAKE_ROOM : NextStep.NONE);
            })
            .toList(),
        findings.stream().anyMatch(found -> Integer.parseInt(found.group(2)) >= URGENT));
  }

  private static Finding finding(String key, String[] values) {
    if (key.equals("alerts.unsent") && values.length == 5 && values[3].matches(CAUSE)) {
      return unsent(
          values[0], values[1], values[2], MailLoginCause.of(values[3], values[4]), values[4]);
    }
    return Finding.of(key, (Object[]) values);
  }

  /// The finding that a node cannot deliver to a channel.
  ///
  /// @param cause the message key of the cause
  public static Finding unsent(
      String node, String channel, String since, String cause, String reply) {
    Finding general = Finding.of("alerts.unsent", node, channel, since, Message.of(cause), reply);
    return MailLoginCause.remedy(cause)
        .map(remedy -> new Finding(general.what(), remedy))
        .orElse(general);
  }

  /// Returns the channel's failure in one node's output, if it has one.
  public static Optional<Alerts.Failure> failure(AlertChannel channel, String output) {
    return parseChannel(channel, "", output).flatMap(Alerts.Way::failure);
  }

  private static Optional<Alerts.Way> parseChannel(
      AlertChannel channel, String node, String output) {
    for (Matcher line = CHANNEL.matcher(output); line.find(); ) {
      if (line.group(1).equals(channel.id())) {
        Optional<Alerts.Failure> failure =
            Optional.ofNullable(line.group(3))
                .map(since -> Instant.ofEpochSecond(Long.parseLong(since)))
                .map(since ->
                    new Alerts.Failure(
                        since, MailLoginCause.of(line.group(4), line.group(5)), line.group(5)));
        return Optional.of(
            new Alerts.Way(
                channel.id(), channel.displayName(), node, line.group(2) == null, failure));
      }
    }
    return Optional.empty();
  }
}
