package futago.build;

import java.util.List;

/// One run of Surefire.
///
/// @param patterns the value of `-Dtest`
record SurefireRun(String tag, List<String> patterns) {
  static SurefireRun of(String line) {
    List<String> words = List.of(line.split(" ", -1));
    String patterns =
        words.stream().filter(word -> word.startsWith("-Dtest=")).findFirst().orElse("=*Test");
    return new SurefireRun(
        words.getFirst(), List.of(patterns.substring(patterns.indexOf('=') + 1).split(",", -1)));
  }

  boolean selects(TaggedMethod test) {
    return List.of(tag.split("\\|", -1)).contains(test.tag())
        && patterns.stream().anyMatch(pattern -> !pattern.startsWith("!") && test.matches(pattern))
        && patterns.stream()
            .noneMatch(pattern -> pattern.startsWith("!") && test.matches(pattern.substring(1)));
  }
}
