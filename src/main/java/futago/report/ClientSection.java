package futago.report;

import futago.report.ReportBlock.Cell;
import futago.report.ReportBlock.Code;
import futago.report.ReportBlock.Heading;
import futago.report.ReportBlock.Paragraph;
import futago.report.ReportBlock.Table;
import futago.spec.AccessSpec;
import futago.spec.ClusterSpec;
import futago.spec.IpFamily;
import futago.text.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The report section with connection settings that let an application reconnect after a failover.
/// Without them, a client that is waiting for a reply when the node loses power hangs for two
/// hours. For measurements, see `docs/benchmarks.md`.
public final class ClientSection {
  /// See "Parameter Key Words" in the libpq manual. Times are in seconds, except `tcp_user_timeout`
  /// (milliseconds).
  private static final Driver LIBPQ =
      new Driver(
          "libpq: psql, psycopg, PHP, Ruby",
          "host=%s port=%d dbname=%s ",
          "user=%s ",
          " ",
          "sslmode=require",
          List.of(
              new Setting("connect_timeout=5", Message.of("report.clients.connect")),
              new Setting("keepalives_idle=5", Message.of("report.clients.idle")),
              new Setting("keepalives_interval=2", Message.of("report.clients.interval")),
              new Setting("keepalives_count=3", Message.of("report.clients.count")),
              new Setting("tcp_user_timeout=10000", Message.of("report.clients.unacknowledged"))));

  /// psqlODBC silently ignores libpq's keywords, except inside `pqopt`.
  private static final Driver ODBC =
      new Driver(
          "ODBC: psqlODBC, Microsoft Access, Excel",
          "Driver={PostgreSQL Unicode};Server=%s;Port=%d;Database=%s;",
          "Uid=%s;",
          ";",
          "SSLmode=require",
          List.of(
              new Setting(
                  LIBPQ.always().stream()
                      .map(Setting::text)
                      .collect(Collectors.joining(" ", "pqopt={", "}")),
                  Message.of("report.clients.odbc"))));

  /// See `PGProperty` in pgjdbc. Times are in seconds.
  private static final Driver JDBC =
      new Driver(
          "JDBC: pgjdbc",
          "jdbc:postgresql://%s:%d/%s?",
          "user=%s&",
          "&",
          "sslmode=require",
          List.of(
              new Setting("connectTimeout=5", Message.of("report.clients.connect")),
              new Setting("tcpKeepAlive=true", Message.of("report.clients.system")),
              new Setting("socketTimeout=60", Message.of("report.clients.answer"))));

  /// See `NpgsqlConnectionStringBuilder` in Npgsql. Times are in seconds.
  private static final Driver NPGSQL =
      new Driver(
          ".NET: Npgsql 5.0+",
          "Host=%s;Port=%d;Database=%s;",
          "Username=%s;",
          ";",
          "SSL Mode=Require;Trust Server Certificate=true",
          List.of(
              new Setting("Timeout=5", Message.of("report.clients.connect")),
              new Setting("TCP Keepalive Time=5", Message.of("report.clients.idle")),
              new Setting("TCP Keepalive Interval=2", Message.of("report.clients.interval")),
              new Setting("Command Timeout=30", Message.of("report.clients.answer"))));

  /// pgjdbc leaves the keepalive timing to the operating system; see tcp(7).
  private static final String SYSTEM_TIMES =
      """
      net.ipv4.tcp_keepalive_time = 5
      net.ipv4.tcp_keepalive_intvl = 2
      net.ipv4.tcp_keepalive_probes = 3\
      """;

  private ClientSection() {}

  /// A client driver and its connection string syntax.
  ///
  /// @param targetFormat the format of the first part, with placeholders for the address, port and
  ///   database
  /// @param userFormat the format of the user part, with a placeholder for the role; omitted if
  ///   there is no application role
  /// @param separator the separator between settings
  /// @param encrypted the setting that requires TLS; the nodes generate their own certificate
  /// @param always all other settings
  private record Driver(
      String name,
      String targetFormat,
      String userFormat,
      String separator,
      String encrypted,
      List<Setting> always) {
    List<Setting> settings(ClusterSpec spec) {
      var tls = new Setting(encrypted, Message.of("report.clients.encrypted"));
      return Stream.concat(
              Stream.of(tls).filter(_ -> spec.postgresql().access().requiresTls()), always.stream())
          .toList();
    }

    String connection(ClusterSpec spec) {
      String address = spec.virtualIp().address();
      String host = targetFormat.contains("%s:") ? IpFamily.bracketIfIpv6(address) : address;
      AccessSpec access = spec.postgresql().access();
      String place =
          targetFormat.formatted(host, spec.postgresql().port(), access.usedDatabase())
              + access.owner().map(userFormat::formatted).orElse("");
      return settings(spec).stream()
          .map(Setting::text)
          .collect(Collectors.joining(separator, place, ""));
    }
  }

  /// A setting with its value, and the reason for it.
  private record Setting(String text, Message why) {}

  /// Returns the connection strings for a cluster, keyed by the driver's short name.
  public static Map<String, String> connections(ClusterSpec spec) {
    var all = new LinkedHashMap<String, String>();
    for (Driver driver : List.of(LIBPQ, ODBC, JDBC, NPGSQL)) {
      all.put(driver.name().replaceFirst(":.*", ""), driver.connection(spec));
    }
    return all;
  }

  static Section of(ReportSource source, ReportTexts texts) {
    var blocks = new ArrayList<ReportBlock>();
    blocks.addAll(blocks(LIBPQ, source.spec(), texts));
    blocks.addAll(blocks(ODBC, source.spec(), texts));
    blocks.addAll(blocks(JDBC, source.spec(), texts));
    blocks.add(new Code(Optional.of(texts.of("report.clients.system.times")), SYSTEM_TIMES));
    blocks.addAll(blocks(NPGSQL, source.spec(), texts));
    blocks.add(new Paragraph(texts.of("report.clients.npgsql")));
    blocks.add(new Paragraph(texts.of("report.clients.again")));
    return new Section(
        "clients", texts.of("report.clients"), texts.of("report.clients.lead"), blocks);
  }

  private static List<ReportBlock> blocks(Driver driver, ClusterSpec spec, ReportTexts texts) {
    return List.of(
        new Heading(driver.name()),
        new Code(Optional.empty(), driver.connection(spec)),
        new Table(
            List.of(texts.of("report.clients.setting"), texts.of("report.clients.why")),
            driver.settings(spec).stream()
                .map(setting ->
                    List.of(Cell.code(setting.text()), Cell.plain(texts.of(setting.why()))))
                .toList(),
            false));
  }
}
