package futago.operation.importing;

import futago.spec.SystemLocale;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/// Chooses the locales of the copies, and collects those that the nodes need.
final class Locales {
  private final Optional<SystemLocale> replacement;
  private final ImportFindings findings;
  private final SequencedSet<SystemLocale> needed = new LinkedHashSet<>();

  /// @param replacement the locale that the user wants in place of the source's
  Locales(Optional<SystemLocale> replacement, ImportFindings findings) {
    this.replacement = replacement;
    this.findings = findings;
  }

  /// Returns the locale by which a database sorts and classifies text.
  SystemLocale ofDatabase(String database, String name, String encoding) {
    if (replacement.isPresent() && !replacement.get().suits(encoding)) {
      findings.obstacle(
          "import.obstacle.locale-encoding", database, encoding, replacement.get().name());
    }
    SystemLocale chosen =
        replacement.or(() -> LocaleMapping.find(name, encoding)).orElseGet(() -> unknown(name));
    boolean isSubstitute = replacement.isPresent() || LocaleMapping.isForeign(name);
    if (isSubstitute
        && !chosen.name().equals(name)
        && (replacement.isPresent() || !chosen.equals(SystemLocale.C))) {
      findings.warning("import.warning.locale", database, name, chosen.name());
    }
    needed.add(chosen);
    return chosen;
  }

  /// Returns the locale for a setting or a collation. The user's choice applies only if there is no
  /// equivalent.
  SystemLocale equivalent(String name, String encoding) {
    SystemLocale chosen =
        LocaleMapping.find(name, encoding).or(() -> replacement).orElseGet(() -> unknown(name));
    needed.add(chosen);
    return chosen;
  }

  private SystemLocale unknown(String name) {
    findings.obstacle("import.obstacle.locale", name);
    return SystemLocale.C;
  }

  /// Returns the locales that must be generated.
  List<SystemLocale> needed() {
    return needed.stream().filter(locale -> !locale.isBuiltIn()).toList();
  }
}
