package futago.spec;

import futago.text.AsciiNormalizer;
import futago.text.Message;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads and validates `postgresql.settings`. PostgreSQL itself checks whether names and values are
/// valid, before anything is changed.
final class SettingsMapper {
  static final String PATH = "postgresql.settings";

  private static final String FIELD = "settings";
  private static final int MAX_SETTINGS = 100;
  private static final int MAX_VALUE_LENGTH = 1024;
  private static final Pattern NAME =
      Pattern.compile("[a-z_][a-z0-9_]{0,62}(\\.[a-z_][a-z0-9_]{0,62})?");
  private static final Pattern QUANTITY = Pattern.compile("-?[0-9.]+ ?[A-Za-z]{0,3}");

  /// Parameters that Pacemaker and Futago rely on.
  private static final Pattern RESERVED =
      Pattern.compile(
          "listen_addresses|data_directory|(config|hba|ident|external_pid)_file"
              + "|unix_socket_directories|include(_dir|_if_exists)?");

  private static final Pattern SECRET =
      Pattern.compile("primary_conninfo|ssl_passphrase_command|.*\\..*(password|secret).*");
  private static final Pattern BACKUP_PARAMETERS =
      Pattern.compile("archive_(mode|command|library|timeout)");
  private static final Pattern OFF = Pattern.compile("(?i)of|off|f(alse)?|no?|0");

  private SettingsMapper() {}

  static SortedMap<String, String> read(FieldReader postgresql) {
    Map<String, Json> members = postgresql.freeMembers(FIELD);
    var settings = new TreeMap<String, String>();
    if (members.size() > MAX_SETTINGS) {
      postgresql.reject(FIELD, Message.of("spec.list.long", members.size(), MAX_SETTINGS));
      return settings;
    }
    members.forEach((typed, json) -> {
      String name = typed.strip().toLowerCase(Locale.ROOT);
      Optional<String> value = value(json);
      Optional<Message> problem =
          settings.containsKey(name)
              ? Optional.of(Message.of("spec.settings.twice", name))
              : validateName(name).or(() -> validateValue(name, value));
      problem.ifPresentOrElse(
          why -> postgresql.rejectMember(FIELD, typed, why),
          () -> settings.put(name, value.orElseThrow()));
    });
    return settings;
  }

  private static Optional<String> value(Json json) {
    return switch (json) {
      case Json.Numeral(String literal) -> Optional.of(literal);
      case Json.Flag(boolean on) -> Optional.of(on ? "on" : "off");
      case Json.Text(String text) -> Optional.of(plain(text));
      case Json.Items(List<Json> items) when items.stream().allMatch(Json.Text.class::isInstance) ->
          Optional.of(
              items.stream()
                  .flatMap(item -> value(item).stream())
                  .collect(Collectors.joining(", ")));
      default -> Optional.empty();
    };
  }

  /// Strips the quotes from a value copied from `postgresql.conf`, and converts a quantity in
  /// full-width characters to ASCII. Any other text is unchanged.
  private static String plain(String text) {
    String unquoted = text.matches("'[^']*'") ? text.substring(1, text.length() - 1) : text;
    String plain = AsciiNormalizer.text(unquoted);
    return QUANTITY.matcher(plain).matches() ? plain : unquoted;
  }

  private static Optional<Message> validateName(String name) {
    if (!NAME.matcher(name).matches()) {
      return Optional.of(Message.of("spec.settings.name", DisplayText.of(name)));
    }
    if (name.equals("port")) {
      return Optional.of(Message.of("spec.settings.conflict", name, "postgresql.port"));
    }
    if (SECRET.matcher(name).matches()) {
      return Optional.of(Message.of("spec.settings.secret", name));
    }
    return Optional.of(Message.of("spec.settings.reserved", name))
        .filter(_ -> RESERVED.matcher(name).matches());
  }

  private static Optional<Message> validateValue(String name, Optional<String> value) {
    if (value
        .filter(text -> text.length() <= MAX_VALUE_LENGTH && !DisplayText.hasInvisible(text))
        .isEmpty()) {
      return Optional.of(Message.of("spec.settings.value", MAX_VALUE_LENGTH));
    }
    boolean unsafe = name.matches("fsync|full_page_writes") && isOff(value.get());
    return Optional.of(Message.of("spec.settings.unsafe", name)).filter(_ -> unsafe);
  }

  private static boolean isOff(String value) {
    return OFF.matcher(value).matches();
  }

  /// Rejects settings that conflict with another field.
  static void check(ClusterSpec spec, Problems problems) {
    spec.postgresql()
        .settings()
        .forEach((name, value) ->
            decidingField(spec, name, value)
                .ifPresent(field ->
                    problems.add(
                        JsonPath.member(PATH, name),
                        Message.of("spec.settings.conflict", name, field))));
  }

  private static Optional<String> decidingField(ClusterSpec spec, String name, String value) {
    if (name.equals("ssl") && isOff(value) && spec.postgresql().access().requiresTls()) {
      return Optional.of("postgresql.tls");
    }
    if (name.equals("max_wal_size") && spec.failover().recoverySeconds().isPresent()) {
      return Optional.of("failover.recoverySeconds");
    }
    boolean breaksBackups =
        BACKUP_PARAMETERS.matcher(name).matches()
            || (name.equals("wal_level") && value.equalsIgnoreCase("minimal"));
    return spec.backup().filter(_ -> breaksBackups).map(_ -> "backup");
  }
}
