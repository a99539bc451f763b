package futago.platform;

import futago.command.Template;
import java.util.Map;

/// Assembles scripts from the parts in `installer-resources/postgresql`. Each script runs as
/// `postgres`, with PostgreSQL's binary directory and the data directory as its first arguments.
public final class PostgresqlScripts {
  private PostgresqlScripts() {}

  /// Returns the text of one part.
  public static String part(String name) {
    return Template.render("postgresql/" + name + ".sh", Map.of());
  }

  /// Prepends the functions of `superuser.sh` and `server.sh` to the commands.
  public static String withServer(String commands) {
    return Superuser.functions() + part("server") + commands;
  }

  /// Prepends the functions of `server.sh` and `errors.sh` to the commands.
  public static String withErrorCheck(String commands) {
    return withServer(part("errors") + commands);
  }

  /// Returns the script that prints the configuration's errors, or else what a node needs in order
  /// to serve the database. Its further arguments are the mount point of the data disk and the
  /// virtual IP.
  public static String listRequirements() {
    return withRequirements("print_requirements\n");
  }

  private static String withRequirements(String commands) {
    return withErrorCheck(
        part("memory") + part("restart") + part("unmet") + part("requirements") + commands);
  }

  /// Like [#listRequirements], but of the extensions, libraries and dictionaries, it prints only
  /// those that do not work on the active node.
  public static String listBrokenItems() {
    String onlyBroken =
        "without_broken_items() { sort -u | grep -E '^(extension|library|symbol|dictionary)\\|'"
            + " | print_unmet; }\n";
    return withRequirements(onlyBroken + "print_requirements\n");
  }

  /// Returns the script that reads such requirements, and prints those that the node does not meet.
  /// It needs no data directory.
  public static String unmetRequirements() {
    return "programs=$1\nexport LC_ALL=C\ncd /\n"
        + part("memory")
        + part("unmet")
        + "report_unmet\n";
  }

  /// Returns the script that keeps the settings of the running server for [#fallback].
  public static String keepRunningSettings() {
    return withServer(part("running"));
  }

  /// Returns the script with which the resource agent corrects a configuration that does not start.
  public static String fallback() {
    return withErrorCheck(part("fallback"));
  }
}
