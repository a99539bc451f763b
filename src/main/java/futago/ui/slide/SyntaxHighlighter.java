package futago.ui.slide;

import futago.command.Secret;
import futago.ui.slide.CodeSpan.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A language-agnostic syntax highlighter for commands and files. It recognizes line comments,
/// options, quoted strings, masked secrets and spec values.
public final class SyntaxHighlighter {
  private static final int LONGEST_QUOTE = 200;

  private final Pattern parts;

  /// @param values the spec's values to highlight
  public SyntaxHighlighter(SpecValues values) {
    // A comment starts at the beginning of a line or after whitespace; an option only after
    // whitespace.
    this.parts =
        Pattern.compile(
            "(?<secret>"
                + Pattern.quote(Secret.MASK)
                + ")|(?<comment>(?m)(?:^|(?<=\\s))#(?!!)[^\\n]*)"
                + values.pattern().map(each -> "|(?<value>" + each + ")").orElse("|(?<value>(?!))")
                + "|(?<quoted>\"[^\"\\n]{1,"
                + LONGEST_QUOTE
                + "}\"|'[^'\\n]{1,"
                + LONGEST_QUOTE
                + "}')|(?<option>(?<=\\s)--?[A-Za-z][\\w-]*)");
  }

  /// Splits a text into consecutive spans that cover it completely.
  public List<CodeSpan> of(String text) {
    return spans(text, Kind.PLAIN);
  }

  private List<CodeSpan> spans(String text, Kind between) {
    var spans = new ArrayList<CodeSpan>();
    Matcher matcher = parts.matcher(text);
    int done = 0;
    while (matcher.find()) {
      add(spans, between, text.substring(done, matcher.start()));
      addPart(spans, matcher.toMatchResult());
      done = matcher.end();
    }
    add(spans, between, text.substring(done));
    return spans;
  }

  private void addPart(List<CodeSpan> spans, MatchResult part) {
    if (part.group("quoted") != null) {
      quoted(spans, part.group());
      return;
    }
    for (Kind kind : List.of(Kind.SECRET, Kind.COMMENT, Kind.VALUE, Kind.OPTION)) {
      if (part.group(kind.style()) != null) {
        add(spans, kind, part.group());
      }
    }
  }

  /// Adds a quoted string, highlighting spec values inside it too.
  private void quoted(List<CodeSpan> spans, String text) {
    String inner = text.substring(1, text.length() - 1);
    add(spans, Kind.QUOTED, text.substring(0, 1));
    spans(inner, Kind.QUOTED).forEach(span -> add(spans, span.kind(), span.text()));
    add(spans, Kind.QUOTED, text.substring(text.length() - 1));
  }

  private static void add(List<CodeSpan> spans, Kind kind, String text) {
    if (text.isEmpty()) {
      return;
    }
    if (!spans.isEmpty() && spans.getLast().kind() == kind) {
      text = spans.removeLast().text() + text;
    }
    spans.add(new CodeSpan(kind, text));
  }
}
