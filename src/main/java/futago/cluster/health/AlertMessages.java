package futago.cluster.health;

import futago.cluster.model.Alerts;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.Topic;
import futago.cluster.reading.AlertStatusQuery;
import futago.platform.program.Exporter;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.RetiredService;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Messages and findings about a cluster's alerts.
public final class AlertMessages {
  private AlertMessages() {}

  /// All findings that need the user's attention.
  public static List<Finding> findings(Alerts alerts) {
    return Stream.concat(lacking(alerts), alerts.findings().stream()).toList();
  }

  /// All problems that prevent notifications from being delivered, including those that have only
  /// just begun.
  public static List<Finding> deliveryProblems(Alerts alerts) {
    return Stream.of(
            lacking(alerts),
            alerts.findings().stream().filter(each -> each.isAbout(Topic.MONITORING)),
            alerts.ways().stream().flatMap(channel -> failure(channel).stream()))
        .flatMap(each -> each)
        .toList();
  }

  private static Stream<Finding> lacking(Alerts alerts) {
    return Stream.of(
            Finding.of("alerts.not-set-up", String.join(", ", alerts.lacking()))
                .withStep(NextStep.APPLY))
        .filter(_ -> !alerts.lacking().isEmpty());
  }

  /// The state of a notification channel that is not failing.
  public static Message of(Alerts.Way channel) {
    return Message.of(
        channel.tried() ? "alerts.works" : "alerts.untried", channel.node(), channel.shown());
  }

  private static Optional<Finding> failure(Alerts.Way channel) {
    return channel
        .failure()
        .map(failure ->
            AlertStatusQuery.unsent(
                channel.node(),
                channel.shown(),
                BackupMessages.time(failure.since()),
                failure.cause(),
                failure.code()));
  }

  /// Warnings about settings that are valid, but known to cause problems.
  public static List<Message> cautions(ClusterSpec spec) {
    var cautions = new ArrayList<>(retirements(spec.alerts().channels()));
    spec.alerts().channels().stream()
        .flatMap(channel -> channel.mail().stream())
        .filter(mail -> mail.by().matches("smtps://.*:(25|587)"))
        .forEach(mail -> cautions.add(Message.of("alerts.starttls-port", mail.by())));
    String version = spec.postgresql().version();
    if (!spec.alerts().prometheus().isEmpty() && Double.parseDouble(version) >= 17) {
      cautions.add(Message.of("alerts.old-exporter", version));
    }
    return cautions;
  }

  /// Warnings about channels whose service has ended or is about to.
  public static List<Message> retirements(List<AlertChannel> channels) {
    return channels.stream()
        .flatMap(channel -> RetiredService.of(channel).map(it -> it.caution(channel)).stream())
        .distinct()
        .toList();
  }

  /// Lists the notification channels.
  public static Message channelSummary(ClusterSpec spec) {
    List<AlertChannel> channels = spec.alerts().channels();
    return channels.isEmpty()
        ? Message.of("alerts.none")
        : Message.of(
            "alerts.places",
            channels.stream().map(AlertChannel::displayName).collect(Collectors.joining("; ")));
  }

  /// The Prometheus scrape targets, if exporters are enabled. The PostgreSQL exporter is scraped at
  /// the virtual IP.
  public static Optional<Message> targets(ClusterSpec spec) {
    String all =
        Stream.of(Exporter.values())
            .flatMap(exporter ->
                (exporter == Exporter.POSTGRES
                        ? Stream.of(spec.virtualIp().address())
                        : spec.nodes().stream().map(NodeSpec::address))
                    .map(host ->
                        (host.contains(":") ? "[" + host + "]" : host) + ":" + exporter.port()))
            .collect(Collectors.joining(", "));
    return Optional.of(Message.of("alerts.targets", all))
        .filter(_ -> !spec.alerts().prometheus().isEmpty());
  }
}
