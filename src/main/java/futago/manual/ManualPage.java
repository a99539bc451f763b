package futago.manual;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/// One Markdown file of the manual.
///
/// @param path its path in the repository, such as `docs/restore.ja.md`
record ManualPage(String path, Node document) {
  static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());

  private static final String RESOURCES = "/manual/";

  /// Reads the translation of an English page, or else that page.
  static ManualPage read(String englishPath, Locale language) {
    String translated = englishPath.replace(".md", "." + language.getLanguage() + ".md");
    String path = exists(translated) ? translated : englishPath;
    String markdown = new String(bytes(path), StandardCharsets.UTF_8);
    return new ManualPage(path, Parser.builder().extensions(EXTENSIONS).build().parse(markdown));
  }

  static boolean exists(String path) {
    return ManualPage.class.getResource(RESOURCES + path) != null;
  }

  static byte[] bytes(String path) {
    try (InputStream in = ManualPage.class.getResourceAsStream(RESOURCES + path)) {
      return Objects.requireNonNull(in, path).readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String englishPathOf(String path) {
    return path.replace(".ja.md", ".md");
  }

  String language() {
    return path.endsWith(".ja.md") ? "ja" : "en";
  }

  /// Returns the path of the file that a relative link leads to.
  String resolve(String link) {
    String file = link.replaceFirst("#.*", "");
    return file.isEmpty() ? path : URI.create(path).resolve(file).getPath();
  }

  /// All nodes of a type, in the order of the text.
  <T extends Node> List<T> all(Class<T> type) {
    var found = new ArrayList<T>();
    collect(document, type, found);
    return found;
  }

  private static <T extends Node> void collect(Node parent, Class<T> type, List<T> found) {
    for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
      if (type.isInstance(child)) {
        found.add(type.cast(child));
      }
      collect(child, type, found);
    }
  }

  /// The anchors of the headings. GitHub drops the punctuation, and turns spaces into hyphens.
  List<String> anchors() {
    return all(Heading.class).stream()
        .map(heading -> textOf(heading).toLowerCase(Locale.ROOT))
        .map(text -> text.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
        .toList();
  }

  static String textOf(Node node) {
    return TextContentRenderer.builder().build().render(node).strip();
  }
}
