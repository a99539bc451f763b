package futago.operation.recover;

import futago.spec.AlertChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Rebuilds the notification channels from the settings of `futago-alert`. Each channel must get
/// its old ID again, because the nodes store its secret under that ID.
final class RecoveredChannels {
  private static final Pattern DUPLICATE = Pattern.compile(" \\([0-9]+/[0-9]+\\)$");
  private static final int FIELDS = 7;

  private RecoveredChannels() {}

  /// An email channel has one queue per recipient. Any other channel has one queue.
  private record Queue(
      String channel,
      String kind,
      String shown,
      String recipient,
      String by,
      String user,
      String from) {}

  /// Returns the channels; none at all if one of them cannot be rebuilt.
  ///
  /// @param lines the tab-separated fields of each queue
  static List<AlertChannel> of(List<String> lines) {
    var byChannel = new LinkedHashMap<String, List<Queue>>();
    for (String line : lines) {
      String[] fields = Arrays.copyOf(line.split("\t", -1), FIELDS);
      Arrays.setAll(fields, index -> Objects.requireNonNullElse(fields[index], ""));
      var queue =
          new Queue(fields[0], fields[1], fields[2], fields[3], fields[4], fields[5], fields[6]);
      byChannel.computeIfAbsent(queue.channel(), _ -> new ArrayList<>()).add(queue);
    }
    List<AlertChannel> channels =
        byChannel.values().stream().flatMap(queues -> channel(queues).stream()).toList();
    return channels.size() == byChannel.size() ? channels : List.of();
  }

  private static Optional<AlertChannel> channel(List<Queue> queues) {
    Queue first = queues.getFirst();
    String name = DUPLICATE.matcher(first.shown()).replaceFirst("");
    String suffix = first.shown().substring(name.length());
    String server = name.replace(" (" + first.kind() + ")", "");
    Optional<AlertChannel.Mail> mail =
        Optional.of(queues).filter(_ -> !first.by().isEmpty()).map(RecoveredChannels::mail);
    // The settings do not say which scheme a URL has, but the ID depends on it.
    return Stream.of(AlertChannel.Kind.values())
        .filter(kind -> kind.id().equals(first.kind()))
        .flatMap(kind ->
            Stream.of(name, "https://" + server + "/...", "http://" + server + "/...")
                .map(to -> new AlertChannel(kind, to, mail, Optional.empty(), suffix)))
        .filter(channel -> channel.id().equals(first.channel()))
        .findFirst();
  }

  private static AlertChannel.Mail mail(List<Queue> queues) {
    Queue first = queues.getFirst();
    boolean isDefault =
        first.user().contains("@")
            ? first.from().equals(first.user())
            : queues.stream().allMatch(queue -> queue.from().equals(queue.recipient()));
    return new AlertChannel.Mail(
        first.by(),
        Optional.of(first.user()).filter(user -> !user.isEmpty()),
        Optional.of(first.from()).filter(_ -> !isDefault));
  }
}
