package futago.platform.program;

import futago.command.Shell;
import futago.command.Template;
import futago.platform.DiskProgram;
import futago.spec.ClusterSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The shell functions that the node programs share (`installer-resources/library`).
///
/// Each program has its own copy of the files that it needs. They are written first, together with
/// any part that the previous release lacks. The main script that loads them follows, and then the
/// parts that rely on them. So a program that is being replaced can start between any two files.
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

  /// Renders a file that a program installs. Its template can use the values of `cluster.sh` too.
  public static String render(String program, String file, ClusterSpec spec, Map<String, ?> own) {
    var values = new HashMap<String, Object>(own);
    values.put("firstNode", spec.firstNode().name());
    values.put("secondNode", spec.secondNode().name());
    values.put("resource", spec.drbd().resource());
    values.put("device", spec.drbd().device());
    values.put("minor", spec.drbd().minor());
    values.put("mount", spec.drbd().mount());
    values.put("diskProgram", DiskProgram.PATH);
    values.put("nodeNames", text("node").strip());
    return Template.render(resource(program, file), values);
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
