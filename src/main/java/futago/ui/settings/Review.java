package futago.ui.settings;

import futago.cluster.health.AlertMessages;
import futago.cluster.health.StorageMessages;
import futago.operation.build.HostReport;
import futago.spec.Advice;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.WitnessRepository;
import futago.stage.LargeDisk;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What the build will do with a spec, as far as the inspections show.
record Review(ClusterSpec spec, ConnectModel model) {
  /// Packages, configuration and the final tests.
  private static final Duration STEPS = Duration.ofMinutes(10);

  /// What gigabit Ethernet carries.
  private static final long SYNC_BYTES_PER_SECOND = 100L << 20;

  /// @param isGood whether it is reassuring, rather than a warning
  record Line(boolean isGood, Message text) {}

  List<Line> erased() {
    return Stream.of(0, 1).map(this::erasedOn).toList();
  }

  private Line erasedOn(int node) {
    NodeSpec host = spec.nodes().get(node);
    if (spec.diskOf(host) instanceof DiskSpec.Image(String path, _)) {
      return new Line(true, Message.of("wizard.review.image", host.name(), path));
    }
    String path = model.text(FormField.nodeDisk(node)).get().strip();
    Optional<HostReport.Disk> disk = disk(node);
    if (spec.diskOf(host) instanceof DiskSpec.Volume volume && disk.isEmpty()) {
      return created(node, volume);
    }
    if (mightBeBuilt(node)) {
      return new Line(false, Message.of("wizard.review.erased-if-new", host.name(), path));
    }
    Message content =
        disk.map(each ->
                each.isSpare()
                    ? Message.of("wizard.review.empty", StorageMessages.size(each.bytes()))
                    : Message.of("wizard.review.not-empty"))
            .orElse(Message.of("wizard.review.uninspected"));
    return new Line(false, Message.of("wizard.review.erased", host.name(), path, content));
  }

  private boolean mightBeBuilt(int node) {
    return model.report(node).map(HostReport::hasPacemaker).orElse(model.isSavedCluster());
  }

  private Optional<HostReport.Disk> disk(int node) {
    return new DiskProposal(model, node).existingDisk();
  }

  private Line created(int node, DiskSpec.Volume volume) {
    String host = spec.nodes().get(node).name();
    Message text =
        new DiskProposal(model, node)
            .groupOfNewVolume()
            .map(group ->
                Message.of(
                    "volume.review",
                    host,
                    volume.device(),
                    volume.sizeGiB(),
                    Math.max(0, group.freeBytes() - volume.bytes()) >> 30))
            .orElse(
                Message.of("volume.review.uninspected", host, volume.device(), volume.sizeGiB()));
    return new Line(true, text);
  }

  /// Returns the size of a node's disk, if it is known.
  private Optional<Long> bytes(int node) {
    Optional<Long> found = disk(node).map(HostReport.Disk::bytes);
    return switch (spec.diskOf(spec.nodes().get(node))) {
      case DiskSpec.Image image -> Optional.of((long) image.sizeMiB() << 20);
      case DiskSpec.Volume volume -> Optional.of(found.orElse(volume.bytes()));
      case DiskSpec.Device _ -> found;
    };
  }

  List<Line> failures() {
    Advice advice = Advice.of(spec);
    var lines = new ArrayList<Line>();
    lines.add(new Line(advice.isSafe() && !spec.hasFenceDevices(), advice.survives()));
    lines.add(
        spec.backup()
            .map(backup -> new Line(true, Message.of("wizard.review.backups", backup.keepDays())))
            .orElse(new Line(false, Message.of("wizard.question.backups.none.text"))));
    if (WitnessRepository.isUsedBy(spec)) {
      lines.add(
          spec.offsite()
              .map(place -> new Line(true, Message.of("offsite.wizard.review", place.text())))
              .orElse(new Line(false, Message.of("offsite.none"))));
    }
    model
        .savedRepository()
        .filter(old -> spec.backup().isPresent() && !spec.backup().get().to().equals(old))
        .ifPresent(old -> lines.add(new Line(false, Message.of("wizard.review.moved", old))));
    lines.add(alerts());
    AlertMessages.retirements(spec.alerts().channels())
        .forEach(caution -> lines.add(new Line(false, caution)));
    spec.failover()
        .toleratedPauseSeconds()
        .ifPresent(
            seconds -> lines.add(new Line(true, Message.of("wizard.review.pause", seconds))));
    Advice.aboutClients(spec).ifPresent(warning -> lines.add(new Line(false, warning)));
    Advice.aboutFenceSecrets(spec).forEach(warning -> lines.add(new Line(false, warning)));
    for (int host = 0; host < spec.hosts().size(); host++) {
      NodeSpec machine = spec.hosts().get(host);
      model.report(host).stream()
          .flatMap(report -> report.expiring().warnings(machine).stream())
          .forEach(warning -> lines.add(new Line(false, warning)));
    }
    return lines;
  }

  private Line alerts() {
    if (spec.alerts().channels().stream().anyMatch(AlertChannel::notifiesPeople)) {
      return new Line(true, Message.of("wizard.review.alerts"));
    }
    boolean declined = model.safeguards().alerts.get() == Safeguards.Alerts.NONE;
    return new Line(
        false,
        Message.of(declined ? "wizard.question.alerts.none.text" : "wizard.review.monitoring"));
  }

  Message duration() {
    if (mightBeBuilt(0)) {
      return Message.of("wizard.review.time.changes");
    }
    Optional<Long> bytes = Stream.of(0, 1).flatMap(node -> bytes(node).stream()).min(Long::compare);
    if (bytes.isEmpty()) {
      return Message.of("wizard.review.time.unknown", roughly(STEPS));
    }
    Optional<LargeDisk> large = LargeDisk.ofSize(bytes.get());
    return large.isPresent() && spec.platform().map(PlatformName::hasCorosync).orElse(true)
        ? Message.of("wizard.review.time.background", roughly(STEPS), large.get().notice())
        : Message.of(
            "wizard.review.time",
            roughly(STEPS.plus(syncTime(bytes.get()))),
            StorageMessages.size(bytes.get()));
  }

  private static Duration syncTime(long bytes) {
    return Duration.ofSeconds(bytes / SYNC_BYTES_PER_SECOND);
  }

  private static Message roughly(Duration time) {
    return time.toHours() < 2
        ? Message.of("slide.minutes", Math.ceilDiv(time.toMinutes(), 5) * 5)
        : Message.of("slide.hours", Math.round(time.toMinutes() / 60.0));
  }
}
