package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.platform.Platform;
import futago.text.AsciiNormalizer;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.Duration;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Shows the result of a host's connection test.
final class CheckView extends VBox {
  private final int node;
  private final ConnectModel model;
  private final Language language;

  CheckView(int node, Form form) {
    super(6);
    this.node = node;
    this.model = form.model();
    this.language = form.language();
    Widgets.styled(this, "#check-" + node, "check");
    language.observe(this::update, model.check(node), model.draftJson());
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
    warn(!report.root(), "ui.connect.not-root");
    String address = AsciiNormalizer.text(model.text(FormField.hostAddress(node)).get());
    boolean expires = report.expiring().contains(address);
    if (node == ConnectModel.WITNESS) {
      warn(expires, "host.expiring.witness", address);
      return;
    }
    if (report.container().isPresent()) {
      line(
          Icon.FAILED,
          language.format("host.container", report.hostName(), report.container().get()),
          "check-bad");
      return;
    }
    warn(expires, "host.expiring", report.hostName(), address);
    warn(!report.supported(), "ui.connect.unsupported");
    report
        .platform()
        .flatMap(Platform::untestedNotice)
        .ifPresent(notice -> line(Icon.WARNING, language.format(notice), "check-warn"));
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
