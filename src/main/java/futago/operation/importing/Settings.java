package futago.operation.importing;

import futago.operation.importing.catalog.CatalogReader;
import futago.operation.importing.catalog.DatabaseContents;
import futago.operation.importing.catalog.SourceServer;
import futago.operation.importing.catalog.SourceServer.Setting;
import futago.spec.DatabaseEncodings;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Decides which settings the copies get. The source's server-wide settings become settings of each
/// database, because a locale or time zone in `postgresql.conf` would affect every database, and
/// could keep the server from starting.
///
/// @param cluster the cluster's own settings by lowercase name; empty before it is built
record Settings(
    ImportRequest request,
    SourceServer server,
    Optional<Map<String, String>> cluster,
    Locales locales,
    ImportFindings findings) {
  static final String READ_ONLY = "default_transaction_read_only";

  /// They name things of the source's host.
  private static final Pattern OF_THE_HOST =
      Pattern.compile(
          "default_tablespace|temp_tablespaces|.*_preload_libraries|dynamic_library_path");

  /// Returns the settings of a database, by lowercase name.
  NavigableMap<String, String> of(DatabaseSelection.Selected database) {
    var settings = new TreeMap<String, String>();
    for (DatabaseContents.Default setting : database.contents().defaults()) {
      String name = setting.name().toLowerCase(Locale.ROOT);
      // A file has only the locale of its amounts of money.
      if (request.isFile() ? name.equals("lc_monetary") : !name.equals(CatalogReader.LIBRARIES)) {
        settings.put(name, setting.value());
      }
    }
    // Before the build, the JDBC driver hides the time zone and the date style.
    settings
        .entrySet()
        .removeIf(setting ->
            cluster
                .map(own -> isSame(own.get(setting.getKey()), setting.getValue()))
                .orElse(!setting.getKey().startsWith("lc_")));
    settings.putAll(setOn("", ""));
    settings.putAll(setOn(database.source().name(), ""));
    if (request.has(ImportRequest.Choice.WRITABLE)) {
      settings.remove(READ_ONLY);
    }
    return usable(settings, database.name(), database.source().encoding());
  }

  /// Returns the settings of a role, by lowercase name.
  ///
  /// @param database the source's database for which they apply; empty for all
  NavigableMap<String, String> ofRole(String role, String database) {
    return usable(setOn(database, role), role, DatabaseEncodings.UTF8);
  }

  private NavigableMap<String, String> setOn(String database, String role) {
    var settings = new TreeMap<String, String>();
    for (Setting setting : server.settings()) {
      if (setting.database().equals(database) && setting.role().equals(role)) {
        settings.put(setting.name().toLowerCase(Locale.ROOT), setting.value());
      }
    }
    return settings;
  }

  private static boolean isSame(String own, String value) {
    return own != null && own.replace(" ", "").equalsIgnoreCase(value.replace(" ", ""));
  }

  private NavigableMap<String, String> usable(
      NavigableMap<String, String> settings, String owner, String encoding) {
    var usable = new TreeMap<String, String>();
    settings.forEach((name, value) -> {
      boolean isKnown =
          name.contains(".")
              || name.equals("role")
              || cluster.map(own -> own.containsKey(name)).orElse(true);
      if (!isKnown || OF_THE_HOST.matcher(name).matches()) {
        findings.warning("import.warning.setting", owner, name + " = " + value);
      } else if (name.equals("timezone") && value.equals("localtime")) {
        findings.obstacle("import.obstacle.local-time", owner);
      } else if (name.startsWith("lc_") && !value.isEmpty()) {
        usable.put(name, locales.equivalent(value, encoding).name());
      } else {
        usable.put(name, value);
      }
    });
    return usable;
  }
}
