package futago.text;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Requirement;
import futago.text.TextCalls.Site;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that every message gets suitable arguments: one per placeholder, a number for a number
/// format, and nothing that would print as `Optional[bob]` or `PT5S`.
@Tag("slow")
class TextValuesTest {
  private static final Pattern PLACEHOLDER = Pattern.compile("(?<!')\\{(\\d+)(,?)");
  private static final Set<String> NUMBERS = Set.of("int", "long", "double", "Integer", "Long");
  private static final Set<String> READABLE =
      Set.of("String", "Message", "Path", "StepId", "StepNames.Name", "Keys");

  /// For each key with placeholders, all of its translations and variants, concatenated.
  private static final Map<String, String> TEXTS = new TreeMap<>();

  private static List<Site> product;

  @BeforeAll
  static void read() throws IOException {
    try (var files = Files.list(Path.of("installer-resources/text"))) {
      for (Path file : files.toList()) {
        var texts = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
          texts.load(reader);
        }
        texts.forEach((key, text) ->
            TEXTS.merge(
                key.toString().replaceFirst("\\.window$", ""), text.toString(), String::concat));
      }
    }
    TEXTS.values().removeIf(text -> !PLACEHOLDER.matcher(text).find());
    product = TextCalls.in(Path.of("src/main/java"));
  }

  @Test
  void everyTextIsGivenWhatItAsksFor() {
    assertThat(faults(product)).isEmpty();
  }

  @Test
  void noTextWithPlaceholdersEscapes() throws IOException {
    var left = new TreeSet<>(TEXTS.keySet());
    product.stream().flatMap(TextValuesTest::keys).forEach(left::remove);
    // The alert scripts on the nodes format these messages; the tests in stage/alert check the
    // result.
    try (var files = Files.list(Path.of("installer-resources/alert"))) {
      for (Path file : files.toList()) {
        // A key is in quotes, or is the last word of a quoted table entry.
        String program = Files.readString(file).replace(' ', '"');
        left.removeIf(key -> program.contains("\"" + key.replace(".cure", "") + "\""));
      }
    }
    // They get these from a table.
    left.removeIf(key -> Requirement.TEXTS.containsValue(key.replace(".cure", "")));
    // Only the alert program of commit 02821d5b reports "alerts.key".
    assertThat(left).containsExactly("alerts.key", "alerts.key.cure");
  }

  @Test
  void eachKindOfFaultIsFound(@TempDir Path sources) throws IOException {
    Files.writeString(
        sources.resolve("Bad.java"),
        """
        import futago.text.Message;
        class Bad {
          void say(boolean brief) {
            String key = brief ? "slide.seconds" : "report.drills.millis";
            Message.of(key, "39,002");
            Message.of("slide.stage", 1);
            Message.of("slide.hours", java.time.Duration.ZERO);
          }
        }
        """);
    assertThat(faults(TextCalls.in(sources)))
        .containsExactlyInAnyOrder(
            "Bad.java: report.drills.millis needs a number for {0}",
            "Bad.java: slide.stage gets nothing for {1}",
            "Bad.java: [slide.hours] cannot say Duration");
  }

  private static Set<String> faults(List<Site> sites) {
    var faults = new TreeSet<String>();
    for (Site site : sites) {
      site.values().stream()
          .flatMap(Set::stream)
          .filter(type -> !NUMBERS.contains(type) && !READABLE.contains(type))
          .forEach(type -> faults.add(site.file() + ": " + site.keys() + " cannot say " + type));
      for (String key : keys(site).toList()) {
        for (MatchResult place : PLACEHOLDER.matcher(TEXTS.get(key)).results().toList()) {
          int index = Integer.parseInt(place.group(1));
          if (index >= site.values().size()) {
            faults.add("%s: %s gets nothing for {%d}".formatted(site.file(), key, index));
          } else if (!place.group(2).isEmpty() && !NUMBERS.containsAll(site.values().get(index))) {
            faults.add("%s: %s needs a number for {%d}".formatted(site.file(), key, index));
          }
        }
      }
    }
    return faults;
  }

  private static Stream<String> keys(Site site) {
    return site.keys().stream()
        .filter(key -> !key.startsWith("*"))
        .flatMap(TextValuesTest::like)
        .filter(key -> !isOtherPartOfSlide(site, key));
  }

  /// The keys of a slide's parts are all computed by one method, but `LiveScript` asks only for
  /// results.
  private static boolean isOtherPartOfSlide(Site site, String key) {
    return site.file().equals("LiveScript.java")
        && key.startsWith("talk.page.")
        && !key.contains(".result");
  }

  /// Expands a computed key to all matching keys that no call site names literally.
  private static Stream<String> like(String key) {
    if (!key.contains("*")) {
      return Stream.of(key).filter(TEXTS::containsKey);
    }
    var pattern = Pattern.compile(Pattern.quote(key).replace("*", "\\E.*\\Q"));
    return TEXTS.keySet().stream()
        .filter(pattern.asMatchPredicate())
        .filter(each -> product.stream().noneMatch(site -> site.keys().contains(each)));
  }
}
