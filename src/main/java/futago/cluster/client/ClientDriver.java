package futago.cluster.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import futago.spec.IpFamily;
import java.net.URLEncoder;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The connection string of each driver, with the settings that let an application reconnect after
/// a failover. Without them, a client that waits for a reply from a node without power hangs for
/// two hours.
public enum ClientDriver {
  /// See "Parameter Key Words" in the libpq manual. Times are in seconds, except `tcp_user_timeout`
  /// (milliseconds).
  LIBPQ(
      "libpq",
      "psql, psycopg, PHP, Ruby",
      new Setting("connect_timeout=5", "report.clients.connect"),
      new Setting("keepalives_idle=5", "report.clients.idle"),
      new Setting("keepalives_interval=2", "report.clients.interval"),
      new Setting("keepalives_count=3", "report.clients.count"),
      new Setting("tcp_user_timeout=10000", "report.clients.unacknowledged")),

  /// psqlODBC silently ignores libpq's keywords, except inside `pqopt`.
  ODBC("ODBC", "psqlODBC, Microsoft Access, Excel", new Setting("pqopt", "report.clients.odbc")),

  /// See `PGProperty` in pgjdbc. Times are in seconds.
  JDBC(
      "JDBC",
      "pgjdbc",
      new Setting("connectTimeout=5", "report.clients.connect"),
      new Setting("tcpKeepAlive=true", "report.clients.system"),
      new Setting("socketTimeout=60", "report.clients.answer")),

  /// See `NpgsqlConnectionStringBuilder` in Npgsql. Times are in seconds.
  NPGSQL(
      ".NET",
      "Npgsql 6.0+",
      new Setting("Timeout=5", "report.clients.connect"),
      new Setting("TCP Keepalive Time=5", "report.clients.idle"),
      new Setting("TCP Keepalive Interval=2", "report.clients.interval"),
      new Setting("Command Timeout=30", "report.clients.answer"));

  private static final Pattern PLAIN = Pattern.compile("[\\w.:/-]+");

  private final String title;
  private final String programs;

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  private final List<Setting> failoverSettings;

  /// A setting with its value.
  ///
  /// @param why the message key of its purpose
  public record Setting(String text, String why) {}

  ClientDriver(String title, String programs, Setting... failoverSettings) {
    this.title = title;
    this.programs = programs;
    this.failoverSettings = List.of(failoverSettings);
  }

  public String title() {
    return title;
  }

  /// Names the libraries and applications that take this driver's string.
  public String programs() {
    return programs;
  }

  /// Returns the settings that need an explanation.
  public List<Setting> settings(ConnectionTarget target) {
    var verification = new Setting(verification(), "report.clients.encrypted");
    return Stream.concat(
            target.certificate().map(_ -> verification).stream(), failoverSettings.stream())
        .toList();
  }

  /// Returns the connection string, without a password.
  public String connection(ConnectionTarget target) {
    return switch (this) {
      case LIBPQ ->
          "host=%s port=%d dbname=%s "
                  .formatted(target.host(), target.port(), libpq(target.database()))
              + target.login().map(login -> "user=" + libpq(login) + " ").orElse("")
              + target.certificate().map(_ -> verification() + " ").orElse("")
              + rootCertificate(target)
              + joinedSettings(" ");
      case ODBC -> odbc(target);
      case JDBC ->
          "jdbc:postgresql://%s:%d/%s?"
                  .formatted(
                      IpFamily.bracketIfIpv6(target.host()), target.port(), url(target.database()))
              + target.login().map(login -> "user=" + url(login) + "&").orElse("")
              + target
                  .certificate()
                  .map(file -> verification() + "&sslrootcert=" + url(file) + "&")
                  .orElse("")
              + joinedSettings("&");
      case NPGSQL ->
          "Host=%s;Port=%d;Database=%s;"
                  .formatted(target.host(), target.port(), dotnet(target.database()))
              + target.login().map(login -> "Username=" + dotnet(login) + ";").orElse("")
              + target
                  .certificate()
                  .map(file -> verification() + ";Root Certificate=" + dotnet(file) + ";")
                  .orElse("")
              + joinedSettings(";");
    };
  }

  private String verification() {
    return switch (this) {
      case LIBPQ, JDBC -> "sslmode=verify-full";
      case ODBC -> "SSLmode=verify-full";
      case NPGSQL -> "SSL Mode=VerifyFull";
    };
  }

  private String joinedSettings(String separator) {
    return failoverSettings.stream().map(Setting::text).collect(Collectors.joining(separator));
  }

  private static String rootCertificate(ConnectionTarget target) {
    return target.certificate().map(file -> "sslrootcert=" + libpq(file) + " ").orElse("");
  }

  /// psqlODBC can quote only `pqopt`, so a name with one of ODBC's delimiters goes there. It
  /// rejects a `connect_timeout` that differs from the application's own login timeout.
  private String odbc(ConnectionTarget target) {
    var plain = new StringBuilder();
    var options = new StringBuilder();
    BiConsumer<List<String>, String> add =
        (keys, name) -> {
          if (name.matches("[^;{}\\s]([^;{}]*[^;{}\\s])?")) {
            plain.append(keys.getFirst()).append('=').append(name).append(';');
          } else {
            options.append(keys.getLast()).append('=').append(libpq(name)).append(' ');
          }
        };
    add.accept(List.of("Database", "dbname"), target.database());
    target.login().ifPresent(login -> add.accept(List.of("Uid", "user"), login));
    options.append(rootCertificate(target));
    options.append(LIBPQ.joinedSettings(" ").replaceFirst("connect_timeout=\\d+ ", ""));
    return "Driver={PostgreSQL Unicode};Server=%s;Port=%d;%s%spqopt={%s}"
        .formatted(
            target.host(),
            target.port(),
            plain,
            target.certificate().map(_ -> verification() + ";").orElse(""),
            options.toString().replace("}", "}}"));
  }

  private static String libpq(String value) {
    return PLAIN.matcher(value).matches()
        ? value
        : "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }

  private static String url(String value) {
    return URLEncoder.encode(value, UTF_8).replace("+", "%20");
  }

  private static String dotnet(String value) {
    return PLAIN.matcher(value).matches() ? value : '"' + value.replace("\"", "\"\"") + '"';
  }
}
