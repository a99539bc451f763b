package futago.report;

import static futago.report.RunbookCommands.line;

import futago.operation.action.SingleNodeCommands;
import futago.operation.action.TimelineCommands;
import futago.operation.action.TimelineCommands.Replay;
import futago.platform.ClusterShell;
import futago.platform.ManualCommands;
import futago.platform.ResourceNames;
import futago.report.ReportBlock.Blanks;
import futago.report.ReportBlock.Callout;
import futago.report.ReportBlock.Command;
import futago.report.ReportBlock.Commands;
import futago.report.ReportBlock.Heading;
import futago.report.ReportBlock.Paragraph;
import futago.spec.BackupSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The runbook: a printable guide to operating this cluster manually. Only the backup and restore
/// procedures use Futago.
final class RunbookSection {
  private final ReportSource source;
  private final ReportTexts texts;
  private final RunbookCommands runbook;
  private final ManualCommands manual;
  private final ClusterShell shell;
  private final SingleNodeCommands singleNode;
  private final String act;
  private final String sby;
  private final List<ReportBlock> blocks = new ArrayList<>();

  private RunbookSection(ReportSource source, ReportTexts texts) {
    this.source = source;
    this.texts = texts;
    this.runbook = new RunbookCommands(source.spec(), source.platform());
    this.manual = ManualCommands.of(Optional.of(source.platform().name()));
    this.shell = source.platform().shell();
    this.singleNode = new SingleNodeCommands(source.spec(), source.platform());
    this.act = source.spec().firstNode().name();
    this.sby = source.spec().secondNode().name();
  }

  static Section of(ReportSource source, ReportTexts texts) {
    return new RunbookSection(source, texts).section();
  }

  private Section section() {
    if (source.status().filter(status -> !status.service().builtByFutago()).isPresent()) {
      blocks.add(new Paragraph(texts.of("report.book.foreign")));
    } else {
      byHand();
    }
    blocks.add(new Heading(texts.of("report.book.call")));
    blocks.add(
        new Blanks(
            List.of(
                texts.of("report.book.call.who"),
                texts.of("report.book.call.power"),
                texts.of("report.book.call.backups"))));
    return new Section(
        "runbook",
        texts.of("report.book", source.spec().name()),
        texts.of("report.book.lead", act, sby, source.spec().virtualIp().address()),
        true,
        blocks);
  }

  private void byHand() {
    checkStatus();
    switchOver();
    standby();
    cleanUp();
    startAlone();
    splitBrain();
    stopAll();
    replace();
    source.spec().backup().ifPresentOrElse(this::restore, this::backUp);
  }

  private void checkStatus() {
    chapter(
        "report.book.look",
        "report.book.look.text",
        either(runbook.status(), "report.book.look.status"),
        both(runbook.drbdStatus(), "report.book.look.drbd"),
        both(runbook.links(), "report.book.look.links"),
        both("tail -n 100 /var/log/ha-log", "report.book.look.log"),
        client(runbook.client("SELECT now()"), "report.book.look.client"));
  }

  private void switchOver() {
    chapter(
        "report.book.switchover",
        "report.book.switchover.text",
        both(runbook.drbdStatus(), "report.book.switchover.ready"),
        on(
            texts.of("report.book.active"),
            runbook.checkpoint(),
            "report.book.switchover.checkpoint"),
        either(manual.move(ResourceNames.GROUP, sby), "report.book.switchover.move"),
        either(runbook.status(), "report.book.switchover.wait"),
        either(manual.undoMove(ResourceNames.GROUP), "report.book.switchover.clear"));
  }

  private void standby() {
    chapter(
        "report.book.standby",
        "report.book.standby.text",
        either(line(shell.standby(sby)), "report.book.standby.on"),
        either(line(shell.online(sby)), "report.book.standby.off"),
        either(line(shell.maintenance(true)), "report.book.maintenance.on"),
        either(line(shell.maintenance(false)), "report.book.maintenance.off"));
  }

  private void cleanUp() {
    chapter(
        "report.book.cleanup",
        "report.book.cleanup.text",
        either(runbook.cleanUp(ResourceNames.GROUP), "report.book.cleanup.command"));
  }

  private void startAlone() {
    title("report.book.alone");
    blocks.add(
        new Callout(
            Emphasis.DANGER,
            texts.of("report.book.alone.danger"),
            texts.of("report.book.alone.check", act, sby)));
    var lines = new ArrayList<Command>();
    lines.add(on(act, manual.start(), "report.book.alone.start"));
    boolean hasRecord = source.spec().witness().isPresent();
    lines.add(
        hasRecord
            ? on(act, "futago-record show", "timeline.book.record")
            : on(act, runbook.newest(), "report.book.alone.newest"));
    timeline()
        .ifPresent(it -> lines.add(on(act, line(it.choose(Replay.TRY)), "timeline.book.choose")));
    singleNode
        .cancelWaitForAll()
        .ifPresent(run -> lines.add(on(act, line(run), "report.book.alone.quorum")));
    lines.add(on(act, runbook.drbdStatus(), "report.book.alone.disk"));
    lines.add(on(act, runbook.forceUpToDate(), "report.book.alone.old"));
    if (!hasRecord) {
      lines.add(on(act, line(singleNode.raiseAdminEpoch()), "report.book.alone.prevail"));
      lines.add(on(act, line(singleNode.allowPromotionOnlyOn(act)), "report.book.alone.serve"));
    }
    lines.add(on(act, runbook.cleanUp(ResourceNames.DRBD_CLONE), "report.book.alone.cleanup"));
    lines.add(on(act, runbook.status(), "report.book.alone.look"));
    blocks.add(new Commands(lines));
  }

  private void splitBrain() {
    String resource = source.spec().drbd().resource();
    title("report.book.split");
    blocks.add(new Paragraph(texts.of("report.book.split.text", act, sby)));
    String victim = texts.of("report.book.victim");
    String survivor = texts.of("report.book.survivor");
    var lines = new ArrayList<Command>();
    lines.add(both(runbook.drbdStatus(), "report.book.split.look"));
    if (source.spec().witness().isPresent()) {
      timeline()
          .ifPresent(
              it -> lines.add(on(survivor, line(it.choose(Replay.KEEP)), "timeline.book.keep")));
      lines.add(on(survivor, runbook.forceUpToDate(), "timeline.book.revive"));
    } else {
      lines.add(either(line(singleNode.allowPromotionOnBoth()), "report.book.split.move"));
    }
    lines.add(on(victim, "drbdadm disconnect " + resource, "report.book.split.disconnect"));
    lines.add(on(victim, runbook.discardData(), "report.book.split.discard"));
    lines.add(on(survivor, "drbdadm connect " + resource, "report.book.split.connect"));
    lines.add(both(runbook.drbdStatus(), "report.book.split.wait"));
    lines.add(either(runbook.cleanUp(ResourceNames.GROUP), "report.book.split.cleanup"));
    timeline()
        .ifPresent(it ->
            lines.add(
                on(texts.of("report.book.active"), line(it.restart()), "timeline.book.restart")));
    blocks.add(new Commands(lines));
  }

  private Optional<TimelineCommands> timeline() {
    return Optional.of(new TimelineCommands(source.spec()))
        .filter(_ -> source.platform().name().hasCorosync());
  }

  private void stopAll() {
    chapter(
        "report.book.stop",
        "report.book.stop.text",
        on(texts.of("report.book.waiting"), manual.stop(), "report.book.stop.first"),
        on(texts.of("report.book.active"), manual.stop(), "report.book.stop.second"),
        both(manual.start(), "report.book.stop.start"));
  }

  private void replace() {
    title("report.book.replace");
    if (!source.platform().name().hasCorosync()) {
      blocks.add(new Paragraph(texts.of("report.book.replace.heartbeat")));
      return;
    }
    blocks.add(new Paragraph(texts.of("report.book.replace.text")));
    blocks.add(
        new Commands(
            List.of(
                on(
                    texts.of("report.book.desk"),
                    "futago replace-node cluster.json",
                    "report.book.replace.run"))));
  }

  private void backUp() {
    chapter(
        "report.book.backup",
        "report.book.backup.text",
        client(
            runbook.dump(),
            runbook.dumpsAll() ? "report.book.backup.dump" : "report.book.backup.dump-one"),
        either(line(shell.maintenance(true)), "report.book.backup.restore"));
  }

  private void restore(BackupSpec backup) {
    String desk = texts.of("report.book.desk");
    title("report.book.backup");
    blocks.add(
        new Paragraph(
            texts.of("report.book.backups.text", backup.to(), backup.at(), backup.keepDays())));
    commands(
        on(texts.of("report.book.active"), "futago-backup backup", "report.book.backups.now"),
        on(desk, "futago backups cluster.json", "report.book.backups.list"),
        on(
            desk,
            "futago restore cluster.json --to \"2026-12-24 10:15\" --table orders",
            "report.book.backups.table"));
    chapter(
        "report.book.lost",
        "report.book.lost.text",
        on(desk, "futago restore cluster.json --everything", "report.book.lost.restore"));
    blocks.add(new Blanks(List.of(texts.of("report.book.lost.key"))));
  }

  private void chapter(String key, String text, Command... commands) {
    title(key);
    blocks.add(new Paragraph(texts.of(text, act, sby)));
    commands(commands);
  }

  private void title(String key) {
    blocks.add(new Heading(texts.of(key)));
  }

  private void commands(Command... commands) {
    blocks.add(new Commands(List.of(commands)));
  }

  private Command on(String where, String line, String remark) {
    return new Command(where, line, texts.of(remark, act, sby));
  }

  private Command either(String line, String remark) {
    return on(texts.of("report.book.either"), line, remark);
  }

  private Command both(String line, String remark) {
    return on(texts.of("report.book.both"), line, remark);
  }

  private Command client(String line, String remark) {
    return on(texts.of("report.book.client"), line, remark);
  }
}
