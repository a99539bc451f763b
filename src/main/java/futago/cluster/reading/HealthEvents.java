package futago.cluster.reading;

import futago.cluster.model.Rollback;
import futago.cluster.model.Thaw;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses the events that `futago-health` lists among its warnings.
final class HealthEvents {
  private static final Pattern ROLLBACK =
      Pattern.compile(
          "(?m)^event\trolled-back\t(\\d{1,11})\t\\S+\t(\\d{1,11})\t(pending|resynchronized)$");
  private static final Pattern THAW =
      Pattern.compile("(?m)^event\tthawed\t(\\d{1,11})\t\\S+\t(/.*)$");

  private HealthEvents() {}

  static Optional<Rollback> rollback(String node, String status) {
    return ROLLBACK
        .matcher(status)
        .results()
        .findFirst()
        .map(line ->
            new Rollback(
                node,
                time(line.group(1)),
                Optional.of(time(line.group(2))).filter(Instant.EPOCH::isBefore),
                line.group(3).equals("resynchronized")));
  }

  static Optional<Thaw> thaw(String node, String status) {
    return THAW.matcher(status)
        .results()
        .findFirst()
        .map(line -> new Thaw(node, time(line.group(1)), List.of(line.group(2).split(", "))));
  }

  private static Instant time(String seconds) {
    return Instant.ofEpochSecond(Long.parseLong(seconds));
  }
}
