package futago.operation.importing.source;

import futago.command.Content;
import futago.command.Secret;
import futago.operation.PlanningException;
import futago.spec.IpFamily;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A running PostgreSQL server, as a libpq URI names it.
///
/// @param database the database in the URI, if any
/// @param password the password in the URI, if any
/// @param parameters the further libpq parameters that apply, by name
/// @param files the certificate and key files on this computer, by parameter name
public record ServerUri(
    String host,
    int port,
    String user,
    Optional<String> database,
    Optional<Secret> password,
    Map<String, String> parameters,
    Map<String, Path> files)
    implements ImportSource {
  private static final Pattern URI =
      Pattern.compile(
          "(?is)(?:jdbc:)?postgres(?:ql)?://(?:(?<user>[^:/?]*?)(?::(?<password>.*))?@(?![^/?]*@))?"
              + "(?<host>\\[[0-9a-f:.]+]|[^:/?@]*)(?::(?<port>[^/?]*))?(?:/(?<database>[^?]*))?(?:\\?(?<query>.*))?");
  private static final List<String> ADDRESS = List.of("host", "port", "user", "password", "dbname");
  private static final List<String> PASSED_ON = List.of("sslmode", "channel_binding", "options");
  private static final List<String> FILES = List.of("sslrootcert", "sslcert", "sslkey");

  /// Futago chooses these itself.
  private static final List<String> IGNORED =
      List.of("application_name", "connect_timeout", "client_encoding", "target_session_attrs");

  private static final List<String> PARAMETERS =
      Stream.of(ADDRESS, PASSED_ON, FILES, IGNORED).flatMap(List::stream).toList();
  private static final Pattern QUERY =
      Pattern.compile("(?s)\\?(" + String.join("|", PARAMETERS) + ")=.*");

  private static final List<String> SSL_MODES =
      List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");

  /// The value of `sslrootcert` that selects the operating system's certificate authorities.
  public static final String SYSTEM_CERTIFICATES = "system";

  public ServerUri {
    parameters = Map.copyOf(parameters);
    files = Map.copyOf(files);
  }

  static ServerUri parse(String typed, Path home) throws PlanningException {
    Matcher uri = matcher(matcher(typed).matches() ? typed : AsciiNormalizer.text(typed));
    if (!uri.matches()) {
      throw PlanningException.invalidInput(Message.of("import.source.form"));
    }
    Map<String, String> values = valuesOf(uri);
    var files = new TreeMap<String, Path>();
    for (String name : FILES) {
      if (values.containsKey(name) && !values.get(name).equals(SYSTEM_CERTIFICATES)) {
        files.put(name, ImportSource.expand(values.remove(name), home));
      }
    }
    List<Message> problems = problems(values, files);
    if (!problems.isEmpty()) {
      throw new PlanningException(PlanningException.Kind.INVALID_INPUT, problems);
    }
    var parameters = new TreeMap<>(values);
    parameters.keySet().removeIf(name -> ADDRESS.contains(name) || IGNORED.contains(name));
    return new ServerUri(
        values.getOrDefault("host", "localhost").replaceAll("[\\[\\]]", ""),
        Integer.parseInt(values.getOrDefault("port", "5432")),
        values.getOrDefault("user", "postgres"),
        Optional.ofNullable(values.get("dbname")),
        Optional.ofNullable(values.get("password")).map(Secret::of),
        parameters,
        files);
  }

  private static Matcher matcher(String text) {
    return URI.matcher(withEscapedQuery(text));
  }

  /// An `@` in a parameter must not be taken for the end of the user's name and password.
  private static String withEscapedQuery(String text) {
    return QUERY
        .matcher(text)
        .replaceFirst(query -> Matcher.quoteReplacement(query.group().replace("@", "%40")));
  }

  private static Map<String, String> valuesOf(Matcher uri) {
    var values = new TreeMap<String, String>();
    for (String name : ADDRESS) {
      values.put(
          name, decode(Objects.toString(uri.group(name.equals("dbname") ? "database" : name), "")));
    }
    for (String pair : Objects.toString(uri.group("query"), "").split("&", -1)) {
      String[] parts = pair.split("=", 2);
      values.put(decode(parts[0]), parts.length == 2 ? decode(parts[1]) : "");
    }
    values.values().removeIf(String::isEmpty);
    return values;
  }

  /// A percent sign that starts no escape stands for itself, and so does a plus sign.
  private static String decode(String text) {
    return URLDecoder.decode(
        text.replaceAll("%(?![0-9A-Fa-f]{2})|%(?=00)", "%25").replace("+", "%2B"),
        StandardCharsets.UTF_8);
  }

  private static List<Message> problems(Map<String, String> values, Map<String, Path> files) {
    var problems = new ArrayList<Message>();
    String port = values.getOrDefault("port", "5432");
    if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535) {
      problems.add(Message.of("import.source.port"));
    }
    if (!values.getOrDefault("host", "localhost").matches("[\\w.:\\[\\]-]{1,255}")) {
      problems.add(Message.of("import.source.host"));
    }
    if (!SSL_MODES.contains(values.getOrDefault("sslmode", "prefer"))) {
      problems.add(Message.of("import.source.sslmode", String.join(", ", SSL_MODES)));
    }
    values.keySet().stream()
        .filter(name -> !PARAMETERS.contains(name))
        .forEach(name ->
            problems.add(
                Message.of("import.source.parameter", name, String.join(", ", PARAMETERS))));
    files.values().stream()
        .filter(file -> !new Content.LocalFile(file).isReadable())
        .forEach(file -> problems.add(Message.of("import.source.no-certificate", file.toString())));
    return problems;
  }

  @Override
  public String label() {
    return IpFamily.bracketIfIpv6(host) + ":" + port;
  }

  /// Whether the host is the computer that Futago runs on.
  public boolean isLocal() {
    return host.matches("(?i)localhost|127\\.[0-9.]+|::1");
  }

  /// Returns a copy with this password.
  public ServerUri withPassword(Secret other) {
    return new ServerUri(host, port, user, database, Optional.of(other), parameters, files);
  }

  /// Returns the password in a URI, if there is one.
  public static Optional<Secret> passwordIn(String text) {
    Matcher uri = matcher(text.strip());
    return uri.matches()
        ? Optional.ofNullable(valuesOf(uri).get("password")).map(Secret::of)
        : Optional.empty();
  }

  /// Returns a URI, or any other text, without the password in it.
  public static String withoutPassword(String text) {
    return withEscapedQuery(text)
        .replaceFirst("(?s)(://[^:/?]*):.*@", "$1@")
        .replaceAll("(?<=[?&])password=[^&]*&?", "");
  }
}
