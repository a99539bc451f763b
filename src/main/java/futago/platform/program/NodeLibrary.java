package futago.platform.program;

import futago.command.Shell;
import futago.command.Template;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The shell functions that the node programs share (`installer-resources/library`).
public final class NodeLibrary {
  private NodeLibrary() {}

  /// Returns the text of these files, which are named without `.sh`.
  public static String text(String... names) {
    return Stream.of(names)
        .map(name -> Template.render("library/" + name + ".sh", Map.of()))
        .collect(Collectors.joining());
  }

  /// Returns the resource for a file that a program installs: its own, or else the library's.
  public static String resource(String program, String file) {
    return (Template.exists(program + "/" + file) ? program : "library") + "/" + file;
  }

  /// Turns each resource into a shell constant, such as `IS_EMPTY_SQL` for `import/is-empty.sql`.
  public static String constants(List<String> resources) {
    var text = new StringBuilder();
    for (String resource : resources) {
      String name =
          resource.replaceFirst(".*/", "").toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
      text.append(
          "readonly %s=%s\n".formatted(name, Shell.quote(Template.render(resource, Map.of()))));
    }
    return text.toString();
  }
}
