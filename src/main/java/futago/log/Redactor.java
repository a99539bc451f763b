package futago.log;

import futago.command.Secret;
import futago.text.TerminalText;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Turns any text into one line for the log: no secrets, no control characters, limited length.
final class Redactor {
  static final int LONGEST_LINE = 2000;

  /// A shorter string is masked only as a whole word, or no text would remain readable.
  private static final int SHORTEST_SUBSTRING = 4;

  private final Set<Secret> known = ConcurrentHashMap.newKeySet();

  /// Secrets whose forms are not computed yet. Most commands log nothing and never need them.
  private final Queue<Secret> pending = new ConcurrentLinkedQueue<>();

  private final Set<String> forms = new HashSet<>();

  void add(Secret secret) {
    if (known.add(secret)) {
      pending.add(secret);
    }
  }

  synchronized String line(String text) {
    while (!pending.isEmpty()) {
      forms.addAll(SecretForms.of(pending.remove()));
    }
    String masked = mask(text).replace("\n", "\\n").replace("\r", "\\r");
    String clean = TerminalText.clean(masked);
    // Removing a terminal escape can join the two halves of a secret.
    String line = clean.equals(masked) ? masked : mask(clean);
    // Truncate last, because half a secret would not be recognized.
    return line.length() <= LONGEST_LINE ? line : line.substring(0, LONGEST_LINE) + " [truncated]";
  }

  /// Finds all matches before it replaces any, because secrets can overlap.
  private String mask(String text) {
    var hidden = new BitSet();
    for (String form : forms) {
      for (int at = text.indexOf(form); at >= 0; at = text.indexOf(form, at + 1)) {
        int end = at + form.length();
        if (form.length() >= SHORTEST_SUBSTRING
            || !(isWordCharacter(text, at - 1) || isWordCharacter(text, end))) {
          hidden.set(at, end);
        }
      }
    }
    var masked = new StringBuilder();
    int from = 0;
    for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(from)) {
      masked.append(text, from, at).append(Secret.MASK);
      from = hidden.nextClearBit(at);
    }
    return masked.append(text, from, text.length()).toString();
  }

  private static boolean isWordCharacter(String text, int index) {
    return index >= 0 && index < text.length() && Character.isLetterOrDigit(text.charAt(index));
  }
}
