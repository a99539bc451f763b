package futago.cluster.health;

import futago.cluster.model.Backups;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.Finding;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.WitnessVote;
import futago.text.Message;
import futago.text.TerminalText;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Formats a status for a terminal: the summary first, then the state and resources much like
/// `crm_mon`, then what needs attention. Pacemaker's and DRBD's terms are not translated, so that
/// users can look them up.
///
/// @param translate translates a message into the user's language
/// @param zone the user's time zone
public record StatusText(Function<Message, String> translate, ZoneId zone) {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  /// The status as lines without line breaks.
  public List<String> lines(ClusterStatus status) {
    return lines(status, ClusterHealth.of(status));
  }

  /// The status as lines without line breaks.
  ///
  /// @param health the assessment of the status
  public List<String> lines(ClusterStatus status, ClusterHealth health) {
    var lines = new ArrayList<String>();
    String time = TIME.format(status.taken().atZone(zone));
    lines.add(
        status
            .pacemaker()
            .map(view -> translate("cluster.text.head", status.cluster(), time, view.seenFrom()))
            .orElseGet(() -> translate("cluster.text.head-unseen", status.cluster(), time)));
    lines.addAll(now(health));
    lines.addAll(state(status, health));
    lines.addAll(attention(health));
    // Names and states come from the nodes, and are untrusted.
    lines.replaceAll(TerminalText::clean);
    return lines;
  }

  /// What is happening now, and what to do.
  public List<String> now(ClusterHealth health) {
    Finding now = health.headline().summary();
    return Stream.concat(
            Stream.of(translate.apply(now.what()), translate.apply(now.remedy())),
            details(now, "  - "))
        .toList();
  }

  private Stream<String> details(Finding cause, String prefix) {
    return cause.details().stream().map(each -> prefix + TerminalText.clean(translate.apply(each)));
  }

  /// Nodes, data and resources.
  public List<String> state(ClusterStatus status, ClusterHealth health) {
    var lines = new ArrayList<String>();
    lines.add("");
    lines.add(translate("cluster.text.nodes"));
    health.nodes().forEach(node -> lines.add("  " + node(node, status)));
    status.witness().ifPresent(witness -> witness(witness, lines));
    LinkHealth.of(status).forEach(network -> lines.add("  " + translate.apply(network.describe())));
    Fencing.latest(status)
        .ifPresent(last ->
            lines.add(
                "  "
                    + translate(
                        "cluster.text.fenced",
                        last.by(),
                        last.target(),
                        TIME.format(last.time().atZone(zone)))));
    if (status.hasDrbd()) {
      lines.add("");
      lines.add("DRBD " + status.drbdResource());
      health.nodes().forEach(node -> lines.add("  " + node.name() + ": " + drbd(node)));
    }
    dataDisk(status, lines);
    status.currentView().ifPresent(view -> resources(view, status, lines));
    status
        .backups()
        .ifPresent(backups -> {
          lines.add("");
          lines.addAll(backups(backups));
        });
    return lines;
  }

  /// The last backup and the possible recovery targets.
  public List<String> backups(Backups backups) {
    return Stream.concat(
            Stream.of(translate.apply(BackupMessages.last(Optional.of(backups)))),
            BackupMessages.recoverySummary(backups).stream()
                .map(each -> "  " + translate.apply(each)))
        .toList();
  }

  /// What else needs attention, and what to do about it.
  public List<String> attention(ClusterHealth health) {
    if (health.headline().rest().isEmpty()) {
      return List.of();
    }
    var lines = new ArrayList<String>();
    lines.add("");
    lines.add(translate("cluster.text.attention"));
    for (Finding finding : health.headline().rest()) {
      lines.add("  * " + TerminalText.clean(translate.apply(finding.what())));
      lines.add("    " + TerminalText.clean(translate.apply(finding.remedy())));
      details(finding, "      - ").forEach(lines::add);
    }
    return List.copyOf(lines);
  }

  private void dataDisk(ClusterStatus status, List<String> lines) {
    List<Message> messages = StorageMessages.of(status, zone);
    if (!messages.isEmpty()) {
      lines.add("");
      lines.add(translate("storage.heading"));
      messages.forEach(line -> lines.add("  " + translate.apply(line)));
      FailoverEstimate.of(status)
          .ifPresent(time -> lines.add("  " + translate.apply(time.describe())));
    }
  }

  private void witness(WitnessVote witness, List<String> lines) {
    if (!witness.givenTo().isEmpty()) {
      lines.add("  " + translate("cluster.text.witness", String.join(", ", witness.givenTo())));
    }
    if (!witness.missedBy().isEmpty()) {
      lines.add(
          "  " + translate("cluster.text.witness-missed", String.join(", ", witness.missedBy())));
    }
  }

  private String node(NodeHealth node, ClusterStatus status) {
    return node.name()
        + ": "
        + translate.apply(node.label())
        + (node.dc() ? ", DC" : "")
        + (node.hasAddress() ? ", " + status.virtualIp() : "");
  }

  private String drbd(NodeHealth node) {
    if (node.drbd().isEmpty()) {
      return translate.apply(node.copy().label());
    }
    DrbdDevice device = node.drbd().get();
    var line = new StringBuilder();
    line.append(device.role()).append(", ").append(device.disk());
    line.append(", ").append(device.connection());
    device
        .resync()
        .ifPresent(resync -> {
          line.append(", ").append(percent(resync.percent()));
          resync
              .left()
              .ifPresent(
                  left -> line.append(", ").append(translate("cluster.text.left", of(left))));
        });
    if (device.outOfSyncKib() > 0) {
      line.append(", ").append(translate("cluster.text.out-of-sync", device.outOfSyncKib()));
    }
    if (node.copy() != DataCopy.PRIMARY) {
      line.append(", ").append(translate.apply(node.copy().label()));
    }
    return line.toString();
  }

  private void resources(PacemakerView view, ClusterStatus status, List<String> lines) {
    lines.add("");
    lines.add(translate("cluster.text.resources"));
    lines.addAll(new ResourceText(translate, status.platform()).lines(view.resources()));
  }

  private String translate(String key, Object... arguments) {
    return translate.apply(Message.of(key, arguments));
  }

  private static String percent(double percent) {
    return String.format(Locale.ROOT, "%.1f %%", percent);
  }

  private static String of(Duration time) {
    return "%d:%02d:%02d".formatted(time.toHours(), time.toMinutesPart(), time.toSecondsPart());
  }
}
