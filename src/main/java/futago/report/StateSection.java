package futago.report;

import futago.cluster.health.AlertMessages;
import futago.cluster.health.BackupMessages;
import futago.cluster.health.ClusterHealth;
import futago.cluster.health.FailoverEstimate;
import futago.cluster.health.NodeHealth;
import futago.cluster.health.StorageMessages;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.engine.RunOutcome;
import futago.report.ReportBlock.Callout;
import futago.report.ReportBlock.Cell;
import futago.report.ReportBlock.Code;
import futago.report.ReportBlock.Picture;
import futago.report.ReportBlock.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The report section on the cluster's state: the live status if a node responded, otherwise the
/// outcome of the last run.
final class StateSection {
  private StateSection() {}

  static Section of(ReportSource source, ReportTexts texts) {
    return new Section(
        "state",
        texts.of("report.state"),
        source
            .liveStatus()
            .map(status -> texts.of("report.state.seen", texts.timeWithZone(status.taken())))
            .orElseGet(() -> texts.of("report.state.journal")),
        source
            .liveStatus()
            .map(status -> fromStatus(source, status, texts))
            .orElseGet(() -> fromJournal(source, texts)));
  }

  private static List<ReportBlock> fromStatus(
      ReportSource source, ClusterStatus status, ReportTexts texts) {
    ClusterHealth health = ClusterHealth.of(status);
    var blocks = new ArrayList<ReportBlock>();
    blocks.add(new Picture(new ClusterDrawing(source.spec(), status, health, texts)));
    blocks.addAll(attention(health, texts));
    blocks.add(replication(health, texts));
    if (status.dataDisk().isPresent()) {
      blocks.add(dataDisk(status, texts));
    }
    status
        .backups()
        .ifPresent(backups ->
            blocks.add(
                new Callout(
                    Emphasis.PLAIN,
                    texts.of(BackupMessages.last(status.backups())),
                    BackupMessages.recoverySummary(backups).stream()
                        .map(texts::of)
                        .collect(Collectors.joining(" ")))));
    status
        .alerts()
        .ifPresent(alerts ->
            blocks.add(
                new Callout(
                    Emphasis.PLAIN,
                    texts.of(AlertMessages.channelSummary(source.spec())),
                    alerts.ways().stream()
                        .filter(channel -> channel.failure().isEmpty())
                        .map(channel -> texts.of(AlertMessages.of(channel)))
                        .collect(Collectors.joining(" ")))));
    status
        .pacemaker()
        .ifPresent(view ->
            blocks.add(
                new Code(
                    Optional.of(texts.of("report.state.text", view.seenFrom())), view.text())));
    return blocks;
  }

  private static Callout dataDisk(ClusterStatus status, ReportTexts texts) {
    return new Callout(
        Emphasis.PLAIN,
        FailoverEstimate.of(status)
            .map(estimate -> texts.of(estimate.describe()))
            .orElseGet(() -> texts.of("storage.heading")),
        StorageMessages.of(status, texts.zone()).stream()
            .map(texts::of)
            .collect(Collectors.joining(" ")));
  }

  private static List<Callout> attention(ClusterHealth health, ReportTexts texts) {
    Emphasis tone = Emphasis.of(health.headline().tone());
    return Stream.concat(Stream.of(health.headline().summary()), health.headline().rest().stream())
        .map(finding -> new Callout(tone, texts.of(finding.what()), texts.of(finding.remedy())))
        .toList();
  }

  private static Table replication(ClusterHealth health, ReportTexts texts) {
    var rows = new ArrayList<List<Cell>>();
    for (NodeHealth node : health.nodes()) {
      rows.add(
          List.of(
              Cell.plain(node.name()),
              Cell.plain(texts.of(node.label())),
              cell(node, device -> device.role().toString(), texts),
              Cell.plain(texts.of(node.data())),
              cell(node, device -> device.connection().toString(), texts),
              node.drbd()
                  .map(device -> Cell.number(device.outOfSyncKib() + " KiB"))
                  .orElseGet(() -> Cell.plain("–"))));
    }
    return new Table(
        List.of(
            texts.of("report.node"),
            texts.of("report.state.condition"),
            texts.of("report.state.role"),
            texts.of("report.state.disk"),
            texts.of("report.state.connection"),
            texts.of("report.state.out-of-sync")),
        rows,
        false);
  }

  private static Cell cell(NodeHealth node, Function<DrbdDevice, String> word, ReportTexts texts) {
    return node.drbd()
        .map(device -> Cell.code(word.apply(device)))
        .orElseGet(() -> Cell.plain(texts.of("report.unknown")));
  }

  private static List<ReportBlock> fromJournal(ReportSource source, ReportTexts texts) {
    var blocks = new ArrayList<ReportBlock>();
    source.status().ifPresent(silent -> blocks.addAll(attention(ClusterHealth.of(silent), texts)));
    blocks.add(lastRun(source, texts));
    return blocks;
  }

  private static Callout lastRun(ReportSource source, ReportTexts texts) {
    if (source.history().runs().isEmpty()) {
      return new Callout(
          Emphasis.WARNING, texts.of("report.state.none"), texts.of("report.state.none.text"));
    }
    PastRun last = source.history().runs().getLast();
    boolean done = last.outcome().filter(RunOutcome.Done.class::isInstance).isPresent();
    return new Callout(
        done ? Emphasis.PLAIN : Emphasis.WARNING,
        texts.of("report.state.last-run", texts.timeWithZone(last.last())),
        RunSection.describeOutcome(last, texts));
  }
}
