package futago.command;

import com.samskivert.mustache.Mustache;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Renders the Mustache templates for configuration files, which are kept in `installer-resources`
/// so that they read like the real files. They use `{{name}}` for values and `{{#list}} …
/// {{/list}}` for repetition.
public final class Template {
  /// Checks render the same templates many times in a run. A compiled template is thread-safe.
  private static final Map<String, com.samskivert.mustache.Template> COMPILED =
      new ConcurrentHashMap<>();

  private Template() {}

  /// Renders a template.
  ///
  /// @param resource the path below `installer-resources`, such as `debian-corosync/corosync.conf`
  /// @param values the values of the placeholders; list elements are maps
  /// @throws IllegalStateException if the template or a value is missing, which is a bug in the
  ///   step
  public static String render(String resource, Map<String, ?> values) {
    try {
      return COMPILED.computeIfAbsent(resource, Template::compile).execute(values);
    } catch (com.samskivert.mustache.MustacheException e) {
      throw new IllegalStateException("template " + resource + ": " + e.getMessage(), e);
    }
  }

  public static boolean exists(String resource) {
    return Template.class.getResource("/" + resource) != null;
  }

  private static com.samskivert.mustache.Template compile(String resource) {
    return Mustache.compiler().escapeHTML(false).strictSections(true).compile(text(resource));
  }

  private static String text(String resource) {
    try (InputStream in = Template.class.getResourceAsStream("/" + resource)) {
      if (in == null) {
        throw new IllegalStateException("no template " + resource);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
