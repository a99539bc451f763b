package futago.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// A test secret for detecting leaks. It contains a unique core, so it is found no matter how the
/// rest is quoted.
///
/// @param name a label for failure messages
/// @param value the secret
/// @param core the unique alphanumeric part of the secret
public record Canary(String name, String value, String core) {
  /// Creates a secret with many characters that need quoting.
  public static Canary of(String name, String core) {
    return new Canary(name, "-" + core + " '\"$(id)`id`\\ &<ü子;#", core);
  }

  /// Returns the encodings in which the secret could leak, by name.
  private Map<String, String> forms() {
    byte[] bytes = core.getBytes(UTF_8);
    var forms = new java.util.LinkedHashMap<String, String>();
    forms.put("plain", core);
    forms.put("reversed", new StringBuilder(core).reverse().toString());
    forms.put("in hexadecimal", HexFormat.of().formatHex(bytes));
    forms.put("in UTF-16", String.join("\0", core.split("", -1)));
    forms.put("as a URL", URLEncoder.encode(value, UTF_8));
    for (int shift = 0; shift < 3; shift++) {
      // Both ends of the Base64 text depend on the neighboring bytes, so they are trimmed.
      String text = Base64.getEncoder().encodeToString(("x".repeat(shift) + core).getBytes(UTF_8));
      forms.put("in base64, " + shift, text.substring(4, text.length() - 4));
    }
    return forms;
  }

  /// Returns an excerpt around a leak in the text, if there is one.
  public Optional<String> in(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    List<String> found = new ArrayList<>();
    forms()
        .forEach((form, words) -> {
          boolean here =
              form.equals("in hexadecimal") ? lower.contains(words) : text.contains(words);
          if (here) {
            int at = Math.max(0, text.indexOf(words));
            found.add(
                "%s %s: …%s…"
                    .formatted(
                        name,
                        form,
                        text.substring(Math.max(0, at - 60), Math.min(text.length(), at + 60))));
          }
        });
    return found.stream().findFirst();
  }
}
