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
}
