package futago.stage.alert;

import futago.command.Shell;
import futago.platform.ManualCommands;
import futago.platform.SupportPeriod;
import futago.platform.program.AlertProgram;
import futago.platform.program.BackupCause;
import futago.platform.program.BackupProgram;
import futago.platform.program.HealthProgram;
import futago.platform.program.MailLoginCause;
import futago.platform.program.NodeLibrary;
import futago.platform.program.StorageProgram;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The values for the templates of `futago-alert`, quoted for the shell.
record AlertSettings(ClusterSpec spec, List<AlertChannel> channels) {
  AlertSettings(ClusterSpec spec) {
    this(spec, spec.alerts().channels());
  }

  /// An outbox queue. Email has one queue per recipient, so that a rejected address does not block
  /// the others.
  private record Queue(String name, AlertChannel channel, Optional<String> recipient) {}

  Map<String, Object> values() {
    var values = new HashMap<String, Object>();
    scalars().forEach((name, value) -> values.put(name, Shell.quote(value)));
    lists()
        .forEach((name, list) ->
            values.put(name, list.stream().map(Shell::quote).collect(Collectors.joining(" "))));
    values.putAll(new AlertTables(spec).values());
    values.put("protected", spec.witness().isPresent() || spec.hasFenceDevices());
    values.put("pause", spec.failover().timeouts().pauseSeconds());
    values.put("directory", AlertFiles.PARTS);
    values.put("library", NodeLibrary.text("node", "clock", "drbd", "space").strip());
    values.put("device", Shell.quote(spec.drbd().device()));
    values.put("minor", spec.drbd().minor());
    values.put("full", StorageProgram.FULL_BYTES);
    values.put("old", BackupProgram.MAX_BACKUP_AGE.toSeconds());
    values.put("slow", BackupProgram.MAX_ARCHIVE_DELAY.toSeconds());
    values.put(
        "signs",
        spec.backup().stream()
            .flatMap(_ -> BackupCause.unattendedPatterns())
            .map(Shell::quote)
            .toList());
    values.put(
        "support",
        SupportPeriod.all().stream()
            .map(period -> "['%s']=%s".formatted(period.product(), period.lastDay()))
            .toList());
    values.put("logins", MailLoginCause.patterns().map(Shell::quote).toList());
    values.put(
        "settings",
        queues()
            .map(queue -> Map.of("queue", queue.name(), "values", assignments(queue)))
            .toList());
    return values;
  }

  private Map<String, String> scalars() {
    return Map.ofEntries(
        Map.entry("self", AlertProgram.PATH),
        Map.entry("run", AlertFiles.RUN),
        Map.entry("state", AlertFiles.STATE_DIRECTORY),
        Map.entry("secrets", AlertFiles.SECRETS),
        Map.entry("health", HealthProgram.RUN_DIRECTORY),
        Map.entry("backup", BackupProgram.PATH),
        Map.entry("backupState", BackupProgram.STATE_DIRECTORY),
        Map.entry("storage", StorageProgram.PATH),
        Map.entry("cluster", spec.name()),
        Map.entry("address", spec.virtualIp().address()),
        Map.entry("mount", spec.drbd().mount()),
        Map.entry("resource", spec.drbd().resource()),
        Map.entry("witness", spec.witness().map(WitnessSpec::address).orElse("")),
        Map.entry("muted", String.join(" ", spec.alerts().muted())),
        Map.entry("start", ManualCommands.of(Optional.empty()).start()));
  }

  private Map<String, List<String>> lists() {
    return Map.of(
        "nodes", spec.nodes().stream().map(NodeSpec::name).toList(),
        "addresses", spec.nodes().stream().map(NodeSpec::address).toList(),
        "networks", spec.hasReplicationNetwork() ? List.of(network(0), network(1)) : List.of(),
        "channels", channels.stream().map(AlertChannel::id).toList(),
        "queues", queues().map(Queue::name).toList());
  }

  private String network(int index) {
    return spec.nodes().stream()
        .map(node -> node.addresses().toList().get(index))
        .collect(Collectors.joining(" – "));
  }

  private Stream<Queue> queues() {
    return channels.stream().flatMap(AlertSettings::queues);
  }

  private static Stream<Queue> queues(AlertChannel channel) {
    if (channel.mail().isEmpty()) {
      return Stream.of(new Queue(channel.id(), channel, Optional.empty()));
    }
    List<String> recipients = channel.recipients();
    return IntStream.range(0, recipients.size())
        .mapToObj(at ->
            new Queue(channel.id() + "-" + (at + 1), channel, Optional.of(recipients.get(at))));
  }

  private static String assignments(Queue queue) {
    AlertChannel channel = queue.channel();
    var values = new LinkedHashMap<String, String>();
    values.put("kind", channel.kind().id());
    values.put("shown", channel.displayName());
    if (channel.kind() == AlertChannel.Kind.WATCH) {
      values.put("to", channel.to().replaceAll("[\\[\\]]", ""));
    }
    if (channel.mail().isPresent()) {
      AlertChannel.Mail mail = channel.mail().get();
      values.put("to", String.join(" ", channel.recipients()));
      values.put("recipient", queue.recipient().orElseThrow());
      values.put("by", mail.by());
      values.put("user", mail.user().orElse(""));
      values.put("from", sender(mail).orElse(queue.recipient().orElseThrow()));
    }
    return values.entrySet().stream()
        .map(value -> value.getKey() + "=" + Shell.quote(value.getValue()))
        .collect(Collectors.joining(" "));
  }

  /// Returns the configured sender, or else the login name, because most servers that require a
  /// login accept no other sender. If the result is empty, each recipient is its own sender, so
  /// that a deleted address does not block the other recipients.
  private static Optional<String> sender(AlertChannel.Mail mail) {
    return mail.from().or(() -> mail.user().filter(user -> user.matches("[\\w.+-]+@[\\w.-]+")));
  }
}
