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
import org.commonmark.parser.Parser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Keeps the commands of each Japanese page the same as those of its English original.
class TranslationsTest {
  private static final class Commands extends AbstractVisitor {
    final List<String> blockLines = new ArrayList<>();
    final Set<String> inline = new TreeSet<>();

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
    public void visit(Code code) {
      if (code.getLiteral().matches("(futago |--).*")) {
        inline.add(code.getLiteral());
      }
    }
  }

  static List<Path> japanesePages() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("docs"))) {
      return files.filter(file -> file.toString().endsWith(".ja.md")).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("japanesePages")
  void bothLanguagesHaveTheSameCommands(Path page) throws IOException {
    String name = page.getFileName().toString().replace(".ja.", ".");
    var english =
        new Commands(name.equals("README.md") ? Path.of(name) : page.resolveSibling(name));
    var japanese = new Commands(page);

    assertThat(japanese.blockLines).containsExactlyElementsOf(english.blockLines);
    assertThat(japanese.inline).isNotEmpty().containsExactlyElementsOf(english.inline);
  }
}
