package futago.ui.talk;

import java.util.regex.Pattern;

/// Keeps the words of a Japanese sentence whole. A line could otherwise break after any character.
final class Phrases {
  /// A word is a run of kanji or katakana with the hiragana that follow it.
  private static final Pattern WITHIN_A_WORD =
      Pattern.compile(
          "(?<=[\\p{IsHan}\\p{IsKatakana}ー])(?=[\\p{IsHan}\\p{IsKatakana}ー\\p{IsHiragana}])"
              + "|(?<=\\p{IsHiragana})(?=\\p{IsHiragana})");

  /// Java's line breaker knows only this zero-width joiner, and not U+2060.
  private static final String JOINER = "\uFEFF";

  private Phrases() {}

  static String unbroken(String text) {
    return WITHIN_A_WORD.matcher(text).replaceAll(JOINER);
  }
}
