package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Shows the result of a host's connection test, with its disks and interfaces to pick from.
final class CheckView extends VBox {
  private static final long MIB = 1024 * 1024;

  private final int node;
  private final ConnectModel model;
  private final Language language;

  CheckView(int node, Form form) {
    super(6);
    this.node = node;
    this.model = form.model();
    this.language = form.language();
    Widgets.styled(this, "#check-" + node, "check");
    language.observe(
        this::update,
        model.check(node),
        model.text(FormField.nodeDisk(node)),
        model.text(FormField.nodeInterface(node)),
        model.diskKind());
  }

  private void update() {
    NodeCheck check = model.check(node).get();
    getChildren().clear();
    Widgets.setShown(this, !(check instanceof NodeCheck.None));
    switch (check) {
      case NodeCheck.None _ -> {}
      case NodeCheck.Testing _ -> addNote(language.format("ui.connect.asking"));
      case NodeCheck.Failed failed -> {
        line(Icon.FAILED, language.format(failed.why().getFirst()), "check-bad");
        failed.why().stream().skip(1).forEach(why -> addNote(language.format(why)));
      }
      case NodeCheck.Found found -> found(found.report());
    }
  }

  private void found(HostReport report) {
    line(
        report.supported() ? Icon.CHECK : Icon.WARNING,
        language.format(
            "ui.connect.found", report.system(), language.kib(report.memoryMib() * 1024)),
        report.supported() ? "check-good" : "check-warn");
    warn(!report.supported(), "ui.connect.unsupported");
    warn(!report.root(), "ui.connect.not-root");
    String typed = model.text(FormField.nodeName(node)).get().strip();
    warn(!report.hostName().equals(typed), "ui.connect.other-name", report.hostName(), typed);
    Duration off = report.clockAhead();
    warn(
        !off.isZero(),
        off.isNegative() ? "ui.connect.clock-behind" : "ui.connect.clock-ahead",
        language.format(off.abs()));
    if (off.isZero()) {
      addNote(language.format("ui.connect.clock-same"));
    }
    addNote(
        report.installed().isEmpty()
            ? language.format("ui.connect.nothing-installed")
            : language.format("ui.connect.installed", String.join(", ", report.installed())));
    interfaces(report.interfaces());
    if (model.diskKind().get() == ConnectModel.DiskKind.DEVICE) {
      disks(report.disks());
    }
  }

  private void interfaces(List<HostReport.Interface> interfaces) {
    if (interfaces.isEmpty()) {
      return;
    }
    group("ui.connect.interfaces");
    interfaces.stream()
        .collect(
            Collectors.groupingBy(
                HostReport.Interface::name,
                LinkedHashMap::new,
                Collectors.mapping(HostReport.Interface::address, Collectors.joining(", "))))
        .forEach((name, addresses) -> pick(FormField.nodeInterface(node), name, addresses, true));
  }

  private void disks(List<HostReport.Disk> disks) {
    group("ui.connect.disks");
    if (disks.isEmpty()) {
      addNote(language.format("ui.connect.no-disks"));
    }
    for (HostReport.Disk disk : disks) {
      String size = language.kib(disk.bytes() / 1024);
      pick(
          FormField.nodeDisk(node),
          disk.path(),
          language.format("ui.connect.disk-row", size, content(disk)),
          disk.mount().isEmpty() && !disk.partitioned() && disk.bytes() >= 256 * MIB);
    }
  }

  private String content(HostReport.Disk disk) {
    if (disk.mount().isPresent()) {
      return language.format(
          "ui.connect.disk-mounted", disk.content().orElse("?"), disk.mount().get());
    }
    if (disk.partitioned()) {
      return language.format("ui.connect.disk-divided");
    }
    return disk.content()
        .map(content -> language.format("ui.connect.disk-holds", content))
        .orElseGet(() -> language.format("ui.connect.disk-empty"));
  }

  /// Adds a choice. A disk that is in use is disabled but still listed, so that it does not seem to
  /// be missing.
  private void pick(FormField field, String value, String detail, boolean possible) {
    boolean chosen = model.text(field).get().strip().equals(value);
    Button button =
        PickButton.of("pick-" + node, value, detail, chosen, () -> model.text(field).set(value));
    button.setDisable(!possible);
    getChildren().add(button);
  }

  private void group(String key) {
    getChildren().add(Widgets.label(language.format(key), "field-group"));
  }

  private void warn(boolean holds, String key, Object... arguments) {
    if (holds) {
      line(Icon.WARNING, language.format(key, arguments), "check-warn");
    }
  }

  private void line(Icon icon, String message, String style) {
    Label label = Widgets.wrappingLabel(message, style);
    label.setGraphic(icon.of(16));
    getChildren().add(label);
  }

  private void addNote(String message) {
    getChildren().add(Widgets.wrappingLabel(message, "remedy"));
  }
}
