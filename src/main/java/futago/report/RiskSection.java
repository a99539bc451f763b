package futago.report;

import futago.cluster.health.EndOfSupport;
import futago.cluster.model.Finding;
import futago.report.ReportBlock.Callout;
import java.util.List;
import java.util.stream.Stream;

/// The report section on the risks of this configuration.
final class RiskSection {
  private RiskSection() {}

  static Section of(ReportSource source, ReportTexts texts) {
    return new Section(
        "risks",
        texts.of("report.risks"),
        texts.of("report.risks.lead"),
        risks(source)
            .<ReportBlock>map(
                risk -> new Callout(risk.tone(), texts.of(risk.what()), texts.of(risk.remedy())))
            .toList());
  }

  private static Stream<Risk> risks(ReportSource source) {
    List<Finding> notices =
        source
            .liveStatus()
            .map(status -> EndOfSupport.of(source.spec(), status, source.createdAt()))
            .orElseGet(() ->
                EndOfSupport.ofPostgresql(source.spec(), source.createdAt()).stream().toList());
    return Stream.concat(
            notices.stream()
                .map(notice -> new Risk(Emphasis.WARNING, notice.what(), notice.remedy())),
            Risks.of(source.spec(), source.platform().name(), source.watchdog()).stream())
        .sorted(Risk.MOST_SEVERE_FIRST);
  }
}
