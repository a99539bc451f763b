package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.platform.SupportPeriod;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Notices about software whose support has ended or is about to. They are not findings of {@link
/// ClusterHealth}: the cluster is as healthy as before, and exit statuses do not change.
public final class EndOfSupport {
  private static final Period LEAD_TIME = Period.ofMonths(6);

  private EndOfSupport() {}

  /// Returns the notices for the nodes' operating systems and for PostgreSQL.
  public static List<Finding> of(ClusterSpec spec, ClusterStatus status, Instant now) {
    if (!status.isManagedWithCorosync()) {
      return List.of();
    }
    Stream<Finding> systems =
        status.nodes().stream()
            .flatMap(node -> node.system().flatMap(SupportPeriod::of).stream())
            .distinct()
            .flatMap(period -> notice(period, now, "support.system.cure").stream());
    return Stream.concat(systems, ofPostgresql(spec, now).stream()).toList();
  }

  /// Returns the notice for PostgreSQL, which needs no answer from a node.
  public static Optional<Finding> ofPostgresql(ClusterSpec spec, Instant now) {
    return SupportPeriod.ofPostgresql(spec.postgresql().version())
        .flatMap(period -> notice(period, now, "support.postgresql.cure"));
  }

  private static Optional<Finding> notice(SupportPeriod period, Instant now, String remedy) {
    return describe(period, LocalDate.ofInstant(now, ZoneOffset.UTC))
        .map(what -> new Finding(what, Message.of(remedy)));
  }

  private static Optional<Message> describe(SupportPeriod period, LocalDate today) {
    if (today.isBefore(period.end().minus(LEAD_TIME))) {
      return Optional.empty();
    }
    String product = period.product();
    LocalDate last = period.lastDay();
    if (today.isAfter(last)) {
      return Optional.of(Message.of("support.ended", product, last.toString()));
    }
    if (period.longTermEnd().isEmpty()) {
      return Optional.of(Message.of("support.ends", product, last.toString()));
    }
    String key = today.isAfter(period.end()) ? "support.regular-ended" : "support.regular-ends";
    return Optional.of(Message.of(key, product, period.end().toString(), last.toString()));
  }
}
