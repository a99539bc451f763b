package futago.ui.diagram;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.animation.TranslateTransition;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.util.Duration;

/// Draws a node: its state, the virtual IP, PostgreSQL, and the disk with its rows.
final class HostView extends Canvas {
  static final int ROWS = 4;
  private static final double ROW_HEIGHT = 33;
  private static final double INNER_WIDTH = HOST_WIDTH - 28;
  private static final Duration MOVE = Duration.millis(300);

  private final Label name;
  private final Label state;
  private final Label address;
  private final Label addressValue = Widgets.label("", "address-value");
  private final Label database;
  private final Label symbol;
  private final Label disk;
  private final List<Label> rows = new ArrayList<>();
  private final Tooltip details = new Tooltip();
  private final TranslateTransition arrival = new TranslateTransition(MOVE);

  HostView(Language language) {
    super(language);
    Widgets.styled(this, "diagram-host");
    name = Widgets.label("", "diagram-text", "host-name");
    name.setTooltip(details);
    state = Widgets.noShrink(Widgets.label("", "diagram-text", "host-state"));
    state.setMaxHeight(Double.MAX_VALUE);
    place(new HBox(8, Widgets.growWidth(shrinking(name)), state), 16, 4, HOST_WIDTH - 32, 42);
    address = label(14, 46, 164, 52, "resource", "virtual-ip");
    database = shrinkingLabel(184, 46, 132, 52, "resource", "database");
    symbol = icon(HOST_WIDTH / 2, 66, 60, "host-symbol");
    disk = label(14, 104, INNER_WIDTH, 170, "disk");
    for (int row = 0; row < ROWS; row++) {
      rows.add(label(19, 138 + row * ROW_HEIGHT, INNER_WIDTH - 10, ROW_HEIGHT - 2, "disk-row"));
    }
    database.setText("PostgreSQL");

    address.setGraphic(addressValue);
    arrival.setNode(address);
  }

  void show(Host host, String virtualIp) {
    address.setText(language.format("diagram.address"));
    addressValue.setText(virtualIp);
    setId("node-" + host.name());
    name.setText(host.name());
    details.setText(host.name() + " · " + language.format(host.details()));
    state.setText(language.format(host.state().label));
    setTone(state, host.state().tone);
    show(address, host.address());
    show(database, host.database());
    Optional<Icon> absence = symbolOf(host);
    symbol.setGraphic(absence.map(icon -> icon.of(54)).orElse(null));
    Widgets.toggleStyle(this, "away", absence.isPresent());
    Widgets.toggleStyle(this, "active", host.state() == Host.State.ACTIVE);
    disk.setText(language.format(host.disk().label));
    setTone(disk, host.disk().tone);
    for (int i = 0; i < ROWS; i++) {
      rows.get(i).setVisible(i < host.rows().size());
      show(rows.get(i), host.rows().stream().skip(i).findFirst());
    }
    setAccessibleText(String.join(", ", host.name(), state.getText(), disk.getText()));
  }

  /// Moves the virtual IP into its place from this far to the right.
  void receiveAddress(double distance) {
    arrival.setFromX(distance);
    arrival.setToX(0);
    arrival.playFromStart();
  }

  private static Optional<Icon> symbolOf(Host host) {
    if (host.address() != Host.Resource.ABSENT || host.database() != Host.Resource.ABSENT) {
      return Optional.empty();
    }
    return switch (host.state()) {
      case OFF -> Optional.of(Icon.POWER);
      case FENCED, BEING_FENCED -> Optional.of(Icon.FENCE);
      case SILENT -> Optional.of(Icon.HELP);
      default -> Optional.empty();
    };
  }

  private static void show(Label box, Host.Resource resource) {
    box.setVisible(resource != Host.Resource.ABSENT);
    Widgets.toggleStyle(box, "changing", resource == Host.Resource.CHANGING);
    Widgets.toggleStyle(box, "failed", resource == Host.Resource.FAILED);
  }

  private void show(Label line, Optional<Host.Row> row) {
    line.setText(row.map(each -> language.format(each.text())).orElse(""));
    Host.Row.Kind kind = row.map(Host.Row::kind).orElse(Host.Row.Kind.STORED);
    Widgets.toggleStyle(line, "one-sided", kind == Host.Row.Kind.ONE_SIDED);
    Widgets.toggleStyle(line, "lost", kind == Host.Row.Kind.LOST);
    Widgets.toggleStyle(line, "fact", kind == Host.Row.Kind.FACT);
  }
}
