package futago.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the links and headings of the README and the manual.
class ManualTest {
  private static final Path DOCS = Path.of("docs");

  /// The headings and link targets of a Markdown file.
  private static final class Page extends AbstractVisitor {
    final List<String> headings = new ArrayList<>();
    final List<String> links = new ArrayList<>();

    Page(Path file) {
      Parser.builder().build().parse(read(file)).accept(this);
    }

    @Override
    public void visit(Heading heading) {
      headings.add(TextContentRenderer.builder().build().render(heading).strip());
    }

    @Override
    public void visit(Link link) {
      links.add(link.getDestination());
      visitChildren(link);
    }

    @Override
    public void visit(Image image) {
      links.add(image.getDestination());
    }

    /// GitHub derives an anchor by dropping punctuation and replacing spaces with hyphens.
    boolean hasAnchor(String anchor) {
      return headings.stream()
          .map(text -> text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", ""))
          .anyMatch(text -> text.replace(' ', '-').equals(anchor));
    }
  }

  @Test
  void everyLinkHasATarget() throws IOException {
    assertThat(pages().stream().flatMap(ManualTest::brokenLinks)).isEmpty();
  }

  @Test
  void brokenLinksAreFound(@TempDir Path directory) throws IOException {
    Path page =
        Files.writeString(
            directory.resolve("page.md"),
            """
            # Fencing (`STONITH`)

            [good](#fencing-stonith) [anchor](page.md#fencing) [page](other.md) ![](none.png)
            """);

    assertThat(brokenLinks(page))
        .containsExactly(page + ": page.md#fencing", page + ": other.md", page + ": none.png");
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs", "docs/dev"})
  void theContentsListEveryPage(Path directory) throws IOException {
    Path contents = directory.resolve("README.md");
    List<Path> listed = new Page(contents).links.stream().map(directory::resolve).toList();

    assertThat(pages())
        .filteredOn(page -> directory.equals(page.getParent()) && !page.equals(contents))
        .filteredOn(page -> !page.toString().endsWith(".ja.md"))
        .isSubsetOf(listed);
  }

  /// Users have the manual as one HTML file.
  @Test
  void noMessageNamesAMarkdownFile() throws IOException {
    try (Stream<Path> bundles = Files.list(Path.of("installer-resources/text"))) {
      assertThat(bundles.flatMap(file -> read(file).lines()))
          .noneMatch(line -> line.matches("[^#].*docs/[\\w.-]+\\.md.*"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stonith",
        "failover time",
        "split brain",
        "rpo",
        "pitr",
        "ports",
        "uninstall",
        "requirements",
        "upgrade",
        "troubleshooting"
      })
  void commonSearchTermsHaveAHeading(String term) throws IOException {
    assertThat(pages().stream().flatMap(page -> new Page(page).headings.stream()))
        .anyMatch(heading -> heading.toLowerCase(Locale.ROOT).matches(".*\\b" + term + "\\b.*"));
  }

  private static Stream<String> brokenLinks(Path page) {
    return new Page(page)
        .links.stream()
            .filter(link -> !link.matches("(https?|mailto):.*") && !leadsSomewhere(page, link))
            .map(link -> page + ": " + link);
  }

  private static boolean leadsSomewhere(Path page, String link) {
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
    return Files.exists(target) && (parts.length == 1 || new Page(target).hasAnchor(parts[1]));
  }

  private static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(DOCS)) {
      return Stream.concat(Stream.of(Path.of("README.md"), Path.of("README.ja.md")), files)
          .filter(file -> file.toString().endsWith(".md"))
          .toList();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
