package futago.platform;

import futago.command.Run;
import futago.command.Template;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How the extensions of one PostgreSQL version are packaged on a platform.
public record ExtensionPackages(Platform platform, String version) {
  private static final String IN_SERVER = "server";
  private static final String NONE = "-";
  private static final String APT_KEEPS_SERVER =
      """
      plan=$(LC_ALL=C apt-get --simulate --no-install-recommends install "$@") || exit 2
      ! echo "$plan" | grep -E '^Inst postgresql-[0-9.]+ \\['
      """;
  private static final String DNF_KEEPS_SERVER =
      """
      ! LC_ALL=C dnf --assumeno install "$@" | grep -E '^ postgresql[0-9]*-server '
      """;

  private static final List<List<String>> TABLE =
      Template.render("import/extensions.txt", Map.of())
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> List.of(line.split(" ")))
          .toList();

  /// Whether Futago knows a package that has the extension.
  public boolean isKnown(String extension) {
    return entry(extension).isPresent();
  }

  /// Returns the package to install besides the server's own, if any.
  public Optional<String> packageOf(String extension) {
    return entry(extension)
        .filter(name -> !name.equals(IN_SERVER))
        .map(name -> name.formatted(version));
  }

  /// Returns a command that exits with 1 if installing these packages would update the server. Some
  /// of them depend on its exact version.
  public Run requireSameServer(List<String> packages) {
    return Run.script(isDebian() ? APT_KEEPS_SERVER : DNF_KEEPS_SERVER, packages)
        .within(PackageManager.TIMEOUT);
  }

  /// Returns the directory of the control files.
  public String directory() {
    return isDebian()
        ? "/usr/share/postgresql/" + version + "/extension"
        : platform.postgresqlPrograms(version).replaceFirst("/bin$", "/share/extension");
  }

  private Optional<String> entry(String extension) {
    return TABLE.stream()
        .filter(row -> row.subList(2, row.size()).contains(extension))
        .map(row -> row.get(isDebian() ? 0 : 1))
        .filter(name -> !name.equals(NONE))
        .findFirst();
  }

  private boolean isDebian() {
    return platform.repositories().isEmpty();
  }
}
