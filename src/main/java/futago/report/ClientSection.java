package futago.report;

import futago.cluster.client.ClientDriver;
import futago.cluster.client.ConnectionTarget;
import futago.report.ReportBlock.Cell;
import futago.report.ReportBlock.Code;
import futago.report.ReportBlock.Heading;
import futago.report.ReportBlock.Paragraph;
import futago.report.ReportBlock.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The report section with the connection strings, and the purpose of their settings.
final class ClientSection {
  /// pgjdbc leaves the keepalive timing to the operating system; see tcp(7).
  private static final String SYSTEM_TIMES =
      """
      net.ipv4.tcp_keepalive_time = 5
      net.ipv4.tcp_keepalive_intvl = 2
      net.ipv4.tcp_keepalive_probes = 3\
      """;

  private ClientSection() {}

  static Section of(ReportSource source, ReportTexts texts) {
    var target = ConnectionTarget.of(source.spec());
    var blocks = new ArrayList<ReportBlock>();
    blocks.addAll(blocks(ClientDriver.LIBPQ, target, texts));
    blocks.addAll(blocks(ClientDriver.ODBC, target, texts));
    blocks.addAll(blocks(ClientDriver.JDBC, target, texts));
    blocks.add(new Code(Optional.of(texts.of("report.clients.system.times")), SYSTEM_TIMES));
    blocks.addAll(blocks(ClientDriver.NPGSQL, target, texts));
    blocks.add(new Paragraph(texts.of("report.clients.again")));
    return new Section(
        "clients", texts.of("report.clients"), texts.of("report.clients.lead"), blocks);
  }

  private static List<ReportBlock> blocks(
      ClientDriver driver, ConnectionTarget target, ReportTexts texts) {
    return List.of(
        new Heading(driver.title() + ": " + driver.programs()),
        new Code(Optional.empty(), driver.connection(target)),
        new Table(
            List.of(texts.of("report.clients.setting"), texts.of("report.clients.why")),
            driver.settings(target).stream()
                .map(setting ->
                    List.of(Cell.code(setting.text()), Cell.plain(texts.of(setting.why()))))
                .toList(),
            false));
  }
}
