package futago.report;

import futago.cluster.health.ClusterHealth;
import futago.text.Texts;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/// A cluster report in one language, which can be rendered as HTML (for a browser or printer) or as
/// Markdown.
public final class Report {
  private final Document document;

  private Report(Document document) {
    this.document = document;
  }

  /// Builds the report. Contacts no node.
  ///
  /// @param texts the language
  /// @param zone the reader's time zone
  public static Report of(ReportSource source, Texts texts, ZoneId zone) {
    var reportTexts = new ReportTexts(texts, zone);
    List<Section> sections = new ArrayList<>();
    sections.add(StateSection.of(source, reportTexts));
    sections.add(ClusterSection.of(source, reportTexts));
    sections.add(VersionSection.of(source, reportTexts));
    sections.add(RunSection.of(source, reportTexts));
    VerifySection.of(source, reportTexts).ifPresent(sections::add);
    ImportSection.of(source, reportTexts).ifPresent(sections::add);
    sections.add(DrillSection.of(source, reportTexts));
    sections.add(AvailabilitySection.of(source, reportTexts));
    sections.add(ClientSection.of(source, reportTexts));
    sections.add(RiskSection.of(source, reportTexts));
    sections.add(RunbookSection.of(source, reportTexts));
    sections.add(CommandSection.of(source, reportTexts));
    return new Report(
        new Document(
            texts.locale().getLanguage().equals("ja") ? "ja" : "en",
            reportTexts.of("report.title", source.spec().name()),
            reportTexts.of(
                "report.subtitle",
                source.spec().firstNode().name(),
                source.spec().secondNode().name(),
                source.platform().title(),
                reportTexts.timeWithZone(source.createdAt())),
            verdict(source, reportTexts),
            tone(source),
            reportTexts.of("report.contents"),
            reportTexts.of(
                "report.footer",
                source.futagoVersion(),
                reportTexts.timeWithZone(source.createdAt())),
            sections));
  }

  /// Returns a copy that lists what the GUI observed, and says so in its title if it is simulated.
  public Report withSession(SessionSection session, Texts texts, ZoneId zone) {
    var reportTexts = new ReportTexts(texts, zone);
    var sections = new ArrayList<>(document.sections());
    session.section(reportTexts).ifPresent(section -> sections.add(1, section));
    String title =
        session.simulated()
            ? reportTexts.of("report.title.simulated", document.title())
            : document.title();
    return new Report(
        new Document(
            document.language(),
            title,
            document.subtitle(),
            document.verdict(),
            document.tone(),
            document.contents(),
            document.footer(),
            sections));
  }

  /// Renders the report as a self-contained HTML file.
  public String html() {
    return HtmlPage.of(document);
  }

  /// Renders the report as Markdown with tables.
  public String markdown() {
    return MarkdownPage.of(document);
  }

  private static String verdict(ReportSource source, ReportTexts reportTexts) {
    return source
        .status()
        .map(status ->
            reportTexts.of(
                "report.verdict",
                status.cluster(),
                ClusterHealth.of(status).headline().summary().what()))
        .orElseGet(() -> reportTexts.of("report.verdict.unseen"));
  }

  private static Emphasis tone(ReportSource source) {
    return source
        .status()
        .map(status -> Emphasis.of(ClusterHealth.of(status).headline().tone()))
        .orElse(Emphasis.WARNING);
  }
}
