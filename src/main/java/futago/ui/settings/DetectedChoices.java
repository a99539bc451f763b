package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.operation.build.VolumeGroup;
import futago.ui.theme.Choice;
import futago.ui.theme.Language;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The disks and interfaces that the connection test found on a host, as choices for its fields.
record DetectedChoices(int node, Form form) {

  /// Adds the drop-down list to a field.
  void offer(FormField field, Function<HostReport, Stream<Choice>> choices) {
    form.view(field)
        .addChoices(
            () -> of(choices),
            form.model().check(node),
            form.model().text(FormField.nodeInterface(node)));
  }

  private List<Choice> of(Function<HostReport, Stream<Choice>> choices) {
    return form.model().check(node).get() instanceof NodeCheck.Found(HostReport report)
        ? choices.apply(report).toList()
        : List.of();
  }

  Stream<Choice> interfaces(HostReport report) {
    return report.interfaces().stream()
        .collect(
            Collectors.groupingBy(
                HostReport.Interface::name,
                LinkedHashMap::new,
                Collectors.mapping(HostReport.Interface::address, Collectors.joining(", "))))
        .entrySet()
        .stream()
        .map(each ->
            new Choice(
                each.getKey(),
                each.getValue(),
                true,
                () -> set(FormField.nodeInterface(node), each.getKey())));
  }

  /// Returns the interfaces other than the node's own. Choosing one also fills in its address.
  Stream<Choice> replicationInterfaces(HostReport report) {
    String own = form.model().text(FormField.nodeInterface(node)).get().strip();
    return report.interfaces().stream()
        .filter(each -> !each.name().equals(own))
        .map(each ->
            new Choice(each.name(), each.address(), true, () -> chooseForReplication(each)));
  }

  private void chooseForReplication(HostReport.Interface chosen) {
    set(FormField.linkInterface(node), chosen.name());
    set(FormField.linkAddress(node), chosen.address());
  }

  Stream<Choice> disks(HostReport report) {
    return Stream.concat(
        DiskProposal.groups(report).map(this::choice), report.disks().stream().map(this::choice));
  }

  /// Describes the disk in the host's field, or says why none was proposed. Empty before the
  /// inspection.
  String describeChosenDisk() {
    if (form.model().value(FormField.nodeDisk(node)).isPresent()) {
      var chosen = new DiskProposal(form.model(), node);
      return chosen
          .existingDisk()
          .map(this::choice)
          .or(() -> chosen.groupOfNewVolume().map(this::choice))
          .map(Choice::detail)
          .orElse("");
    }
    return form.model()
        .report(node)
        .map(report ->
            report.disks().stream().anyMatch(HostReport.Disk::isSpare)
                ? "wizard.disk.choose"
                : "wizard.disk.none")
        .map(form.language()::format)
        .orElse("");
  }

  private Choice choice(VolumeGroup group) {
    Language language = form.language();
    return new Choice(
        group.unusedPath(),
        language.format("volume.wizard.new", group.name(), language.kib(group.freeBytes() / 1024)),
        true,
        () -> {
          set(FormField.nodeDisk(node), group.unusedPath());
          // A saved cluster gets no proposals.
          if (form.model().value(FormField.volumeSize(node)).isEmpty()) {
            set(FormField.volumeSize(node), new DiskProposal(form.model(), node).sizeGiB());
          }
        });
  }

  private Choice choice(HostReport.Disk disk) {
    Language language = form.language();
    return new Choice(
        disk.path(),
        language.format("ui.connect.disk-row", language.kib(disk.bytes() / 1024), content(disk)),
        disk.isUsable(),
        () -> set(FormField.nodeDisk(node), disk.path()));
  }

  private String content(HostReport.Disk disk) {
    Language language = form.language();
    if (disk.mount().isPresent()) {
      return language.format(
          "ui.connect.disk-mounted", disk.content().orElse("?"), disk.mount().get());
    }
    if (disk.partitioned()) {
      return language.format("ui.connect.disk-divided");
    }
    if (disk.usedBy().isPresent()) {
      return language.format("host.disk-in-use", disk.usedBy().get());
    }
    return disk.content()
        .map(content -> language.format("ui.connect.disk-holds", content))
        .orElseGet(() -> language.format("ui.connect.disk-empty"));
  }

  private void set(FormField field, String value) {
    form.model().text(field).set(value);
  }
}
