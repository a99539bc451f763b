package futago.ui.cluster;

import futago.cluster.reading.NodeLog;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Scrolling;
import futago.ui.theme.Segments;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// The log lines around one point in time, of the node that the user selects.
final class IncidentLogView extends VBox {
  /// The dialog takes its size before the lines have arrived.
  private static final double LOG_HEIGHT = 440;

  private final IncidentLogs logs;
  private final Language language;
  private final String time;
  private final Value<String> node;
  private final VBox lines = Widgets.styled(new VBox(6), "#incident-log");

  /// @param time the time in a form that [NodeLog#read] takes
  IncidentLogView(IncidentLogs logs, String first, String time) {
    super(8);
    this.logs = logs;
    this.language = logs.language();
    this.time = time;
    node = new Value<>(first);
    lines.setMinHeight(LOG_HEIGHT);
    List<String> names = logs.spec().nodes().stream().map(NodeSpec::name).toList();
    getChildren()
        .addAll(
            Widgets.row(
                10,
                Widgets.label(language.format("ui.cluster.log.title"), "section-title"),
                Segments.of(names, SimpleStringProperty::new, node, node::set)),
            lines);
    node.subscribe(name -> {
      say(Message.of("ui.cluster.log.reading", name));
      Thread.startVirtualThread(() -> read(name));
    });
  }

  private void read(String name) {
    try {
      Optional<NodeLog> log = NodeLog.read(logs.nodes().get(name), time);
      ifStillSelected(
          name,
          () ->
              log.ifPresentOrElse(
                  found -> show(name, found),
                  () -> say(Message.of("ui.cluster.log.failed", name))));
    } catch (RemoteException e) {
      ifStillSelected(name, () -> say(Message.of("cluster.now.but", e.userMessage(), e.remedy())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void ifStillSelected(String name, Runnable update) {
    logs.fxExecutor()
        .execute(() -> {
          if (node.get().equals(name)) {
            update.run();
          }
        });
  }

  private void show(String name, NodeLog log) {
    List<String> all = Stream.concat(log.before().stream(), log.after().stream()).toList();
    if (all.isEmpty()) {
      say(Message.of("ui.cluster.log.empty", name));
      return;
    }
    Widgets.setChildren(
        lines,
        Widgets.button(
            Icon.COPY.of(14),
            language.bind("ui.copy"),
            () -> Widgets.copy(String.join("\n", all)),
            "link"));
    add(log.before());
    if (!log.after().isEmpty()) {
      Label mark = Widgets.label(language.format("ui.cluster.log.incident"), "log-incident");
      lines.getChildren().add(mark);
      add(log.after());
      if (getScene() != null) {
        Scrolling.to(mark);
      }
    }
  }

  private void add(List<String> part) {
    if (!part.isEmpty()) {
      lines
          .getChildren()
          .add(Widgets.wrappingLabel(String.join("\n", part), "md-block", "connection"));
    }
  }

  private void say(Message message) {
    Widgets.setChildren(lines, Widgets.wrappingLabel(language.format(message), "remedy"));
  }
}
