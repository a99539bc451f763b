package futago.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks the message bundles against each other and the sources. Every message must exist in both
/// languages, and none may be missing or unused.
class TextsTest {
  private static final Path BUNDLES = Path.of("installer-resources/text");

  /// Prefixes of keys that are computed at run time and so never appear as a complete literal.
  /// Examples are keys built from a step id, stage name, diagnosis name, command and option, drill
  /// id, or fence device and field.
  private static final List<String> COMPUTED_PREFIXES =
      List.of(
          "step.",
          "stage.",
          "slide.page.",
          "diagnosis.",
          "alerts.trial.fix.",
          "backups.cause.",
          "backups.gap.",
          "backups.said.",
          "offsite.ask.",
          "offsite.error.",
          "backups.version.",
          "import.failed.",
          "import.result.",
          "upgrade.failed.",
          "upgrade.obstacle.",
          "upgrade.result.",
          "ui.alert.type.",
          "ui.switch.",
          "ui.repository.",
          "wizard.page.",
          "wizard.question.",
          "wizard.review.title.",
          "talk.page.",
          "talk.nines.",
          "workshop.exercise.",
          "workshop.task.",
          "cli.help.",
          "drill.title.",
          "drill.story.",
          "drill.restores.",
          "drill.danger.");

  private static final Pattern LITERAL =
      Pattern.compile("\"([a-z]+(?:\\.[A-Za-z0-9-]*[A-Za-z0-9])+)\"");

  /// Matches calls whose first argument is a message key, so that a missing bundle is also
  /// detected.
  private static final Pattern MESSAGE =
      Pattern.compile(
          "\\b(?:Message\\.of|StepState\\.missing|texts\\.format)\\(\\s*" + LITERAL.pattern());

  /// The remedy for a finding or a node error uses the same key with the suffix `.cure`.
  private static final String REMEDY =
      "((?:activity|alerts|backups|cluster|databases|growth|health|import|offsite|operation|power|release|remote|replacement|storage|updates|upgrade)\\..*)\\.cure";

  private static final Pattern TROUBLE =
      Pattern.compile(
          "(?:RemoteException\\.of|refused|new Refusal)\\([^;{}]*?\"(remote\\.[a-z-]+)\"");

  /// The GUI variant of a message uses the same key with the suffix `.window`.
  private static final String WINDOW = ".window";

  /// Matches CLI commands and options, which GUI messages must not mention. The README of the
  /// exported scripts is exempt because it describes the CLI in both front ends. The GUI never
  /// shows the `cli` and `lab` bundles.
  private static final Pattern TYPED =
      Pattern.compile("\\bfutago [a-z]+|\\bapply\\b|--database|--erase|--from");

  private static final Set<String> NEVER_IN_THE_WINDOW = Set.of("cli", "lab", "report");

  private static final Pattern STEP_ID =
      Pattern.compile("\\bStepId\\.of\\(\\s*" + LITERAL.pattern());

  /// Matches file names, which look like message keys.
  private static final Pattern FILE_NAME =
      Pattern.compile(".*\\.(conf|css|json|log|md|properties|service|sh)");

  private static final Map<String, Properties> ENGLISH = bundles(false);
  private static final Map<String, Properties> JAPANESE = bundles(true);

  @Test
  void bothLanguagesHaveTheSameKeys() {
    assertThat(JAPANESE.keySet()).isEqualTo(ENGLISH.keySet());
    ENGLISH.forEach((room, english) ->
        assertThat(JAPANESE.get(room).stringPropertyNames())
            .as(room)
            .containsExactlyInAnyOrderElementsOf(english.stringPropertyNames()));
  }

  @Test
  void everyKeyStandsInTheBundleOfItsRoom() {
    ENGLISH.forEach((room, texts) ->
        assertThat(texts.stringPropertyNames()).allMatch(key -> key.startsWith(room + ".")));
  }

  @Test
  void bothLanguagesFillInTheSamePlaceholders() {
    ENGLISH.forEach((room, english) ->
        assertThat(placeholders(JAPANESE.get(room))).as(room).isEqualTo(placeholders(english)));
  }

  @Test
  void theWindowNeverTellsAPersonToTypeACommandOfFutago() {
    for (Map<String, Properties> language : List.of(ENGLISH, JAPANESE)) {
      language.forEach((room, texts) -> {
        if (!NEVER_IN_THE_WINDOW.contains(room)) {
          assertThat(texts.stringPropertyNames())
              .filteredOn(key -> !key.startsWith("slide.read-me"))
              .filteredOn(key -> !texts.containsKey(key + WINDOW))
              .allSatisfy(key ->
                  assertThat(TYPED.matcher(texts.getProperty(key)).find())
                      .as("%s: %s", key, texts.getProperty(key))
                      .isFalse());
        }
      });
    }
  }

  @Test
  void aWordingForTheWindowBelongsToAText() {
    for (Map<String, Properties> language : List.of(ENGLISH, JAPANESE)) {
      language
          .values()
          .forEach(texts ->
              assertThat(texts.stringPropertyNames())
                  .filteredOn(key -> key.endsWith(WINDOW))
                  .allMatch(key -> texts.containsKey(base(key))));
    }
  }

  @Test
  void theWindowSaysWhatToPressAndTheCommandLineWhatToType() {
    Message remedy = Message.of("cluster.finding.standby.cure", "bob");
    assertThat(Texts.in(Locale.ENGLISH).format(remedy)).contains("futago online cluster.json bob");
    assertThat(Texts.forWindow(Locale.ENGLISH).format(remedy))
        .isEqualTo("Click \"Bring bob online\" so that the node can run resources again.");
    Message other = Message.of("diagnosis.clock", "bob", "x");
    assertThat(Texts.forWindow(Locale.JAPANESE).format(other))
        .isEqualTo(Texts.in(Locale.JAPANESE).format(other));
  }

  @Test
  void noTextIsEmptyOrQuotesByAccident() {
    Stream.concat(ENGLISH.values().stream(), JAPANESE.values().stream())
        .forEach(texts ->
            texts.forEach((key, text) ->
                assertThat(text.toString().replaceAll("''|'[{}]'", ""))
                    .as("%s: not empty, apostrophes doubled", key)
                    .isNotEmpty()
                    .doesNotContain("'")));
  }

  @Test
  void everyTextThatIsAskedForIsThere() {
    Set<String> asked = new TreeSet<>();
    for (String source : sources()) {
      keys(MESSAGE, source).forEach(asked::add);
      keys(TROUBLE, source).map(key -> key + ".cure").forEach(asked::add);
      Set<String> steps = keys(STEP_ID, source).collect(Collectors.toSet());
      keys(LITERAL, source)
          .filter(key -> ENGLISH.containsKey(room(key)) && !steps.contains(key))
          .filter(key -> !FILE_NAME.matcher(key).matches())
          .forEach(asked::add);
    }
    assertThat(asked)
        .allMatch(key -> ENGLISH.getOrDefault(room(key), new Properties()).containsKey(key));
  }

  @Test
  void everyTextIsAskedFor() {
    Set<String> literals =
        sources().stream().flatMap(source -> keys(LITERAL, source)).collect(Collectors.toSet());
    List<String> leftOver =
        ENGLISH.values().stream()
            .flatMap(texts -> texts.stringPropertyNames().stream())
            .filter(key -> COMPUTED_PREFIXES.stream().noneMatch(key::startsWith))
            .filter(key -> !literals.contains(base(key).replaceFirst(REMEDY, "$1")))
            .sorted()
            .toList();
    assertThat(leftOver).isEmpty();
  }

  private static String base(String key) {
    return key.endsWith(WINDOW) ? key.substring(0, key.length() - WINDOW.length()) : key;
  }

  private static String room(String key) {
    return key.substring(0, key.indexOf('.'));
  }

  private static Stream<String> keys(Pattern pattern, String source) {
    return pattern.matcher(source).results().map(result -> result.group(1));
  }

  /// Returns the placeholder indexes of each message, including nested placeholders.
  private static Map<String, Set<String>> placeholders(Properties texts) {
    Map<String, Set<String>> placeholders = new TreeMap<>();
    texts.forEach((key, text) -> {
      // Throws if the pattern is invalid.
      new MessageFormat(text.toString());
      placeholders.put(
          key.toString(),
          Pattern.compile("(?<!')\\{([0-9]+)")
              .matcher(text.toString())
              .results()
              .map(MatchResult::group)
              .collect(Collectors.toCollection(TreeSet::new)));
    });
    return placeholders;
  }

  private static List<String> sources() {
    try (var java = Files.walk(Path.of("src/main/java"));
        var shell = Files.list(Path.of("installer-resources/alert"))) {
      Stream<Path> files = Stream.concat(java, shell);
      List<String> sources = new ArrayList<>();
      for (Path file : files.filter(path -> path.toString().matches(".*\\.(java|sh)")).toList()) {
        sources.add(Files.readString(file));
      }
      return sources;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Map<String, Properties> bundles(boolean japanese) {
    try (var files = Files.list(BUNDLES)) {
      Map<String, Properties> bundles = new TreeMap<>();
      for (Path file : files.toList()) {
        String name = file.getFileName().toString().replace(".properties", "");
        if (name.endsWith("_ja") == japanese) {
          bundles.put(name.replace("_ja", ""), read(file));
        }
      }
      return bundles;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Properties read(Path file) throws IOException {
    var texts = new UniqueProperties(file);
    try (Reader reader = Files.newBufferedReader(file)) {
      texts.load(reader);
    }
    return texts;
  }

  /// Rejects duplicate keys. Plain `Properties` silently keeps the last value.
  private static final class UniqueProperties extends Properties {
    private final transient Path file;

    UniqueProperties(Path file) {
      this.file = file;
    }

    @Override
    public synchronized Object put(Object key, Object value) {
      assertThat(containsKey(key)).as("%s twice in %s", key, file).isFalse();
      return super.put(key, value);
    }
  }
}
