package futago.report;

import futago.report.ReportBlock.Cell;
import futago.text.Message;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the GUI observed while the cluster was open. A simulation has no other record of incidents.
///
/// @param simulated whether the nodes are simulated
/// @param events the times and descriptions of the events, oldest first
public record SessionSection(boolean simulated, List<Map.Entry<Instant, Message>> events) {
  Optional<Section> section(ReportTexts texts) {
    List<List<Cell>> rows =
        events.stream()
            .map(event ->
                List.of(
                    Cell.plain(texts.timeWithZone(event.getKey())),
                    Cell.plain(texts.of(event.getValue()))))
            .toList();
    var table =
        new ReportBlock.Table(
            List.of(texts.of("history.time"), texts.of("history.incident")), rows, true);
    return Optional.of(
            new Section(
                "session",
                texts.of("report.session"),
                texts.of("report.session.lead"),
                List.of(table)))
        .filter(_ -> !rows.isEmpty());
  }
}
