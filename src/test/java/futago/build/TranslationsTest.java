package futago.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.parser.Parser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Keeps the commands and headings of each Japanese page the same as those of its English original.
class TranslationsTest {
  private static final class Commands extends AbstractVisitor {
    final List<String> blockLines = new ArrayList<>();
    final Set<String> inline = new TreeSet<>();

    final List<Integer> headingLevels = new ArrayList<>();

    Commands(Path page) throws IOException {
      Parser.builder().build().parse(Files.readString(page)).accept(this);
    }

    @Override
    public void visit(FencedCodeBlock block) {
      if (List.of("sh", "json", "sql").contains(block.getInfo())) {
        block
            .getLiteral()
            .lines()
            .map(line -> line.replaceFirst("(^|\\s)# .*", "").strip())
            .filter(line -> !line.isEmpty())
            .forEach(blockLines::add);
      }
    }

    @Override
    public void visit(Heading heading) {
      headingLevels.add(heading.getLevel());
    }

    @Override
    public void visit(Code code) {
      if (code.getLiteral().matches("(futago |--).*")) {
        inline.add(code.getLiteral());
      }
    }
  }

  static List<Path> japanesePages() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("docs"))) {
      return Stream.concat(Stream.of(Path.of("README.ja.md")), files)
          .filter(file -> file.toString().endsWith(".ja.md"))
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("japanesePages")
  void bothLanguagesHaveTheSameCommandsAndHeadings(Path page) throws IOException {
    var english = new Commands(Path.of(page.toString().replace(".ja.", ".")));
    var japanese = new Commands(page);

    assertThat(japanese.blockLines).containsExactlyElementsOf(english.blockLines);
    assertThat(japanese.inline).containsExactlyElementsOf(english.inline);
    assertThat(japanese.headingLevels).isNotEmpty().isEqualTo(english.headingLevels);
  }

  @ParameterizedTest
  @MethodSource("japanesePages")
  void aLinkToAnEnglishPageSaysSo(Path page) throws IOException {
    assertThat(Files.readString(page))
        .doesNotContainPattern("\\[[^\\]英]*]\\([\\w./-]+(?<!\\.ja)\\.md[^)]*\\)(?! \\(英語\\))");
  }
}
