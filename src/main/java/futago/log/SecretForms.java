package futago.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import futago.command.Secret;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The strings that would disclose a secret: its value and its parts, plain, escaped or encoded.
final class SecretForms {
  /// Shorter parts of a secret, such as the closing brace of a file, also occur in ordinary text.
  private static final int SHORTEST_PART = 8;

  private static final Pattern URL = Pattern.compile("https?://(?:([^/@]+)@)?[^/?]+[/?]?(.*)");

  /// Quoting for the shell, SQL, JSON, URLs and `printf %b`.
  private static final List<UnaryOperator<String>> ESCAPES =
      List.of(
          text -> text.replace("'", "'\\''"),
          text -> text.replace("'", "''"),
          text -> text.replace("\\", "\\\\").replace("\"", "\\\""),
          SecretForms::unicodeEscaped,
          text -> URLEncoder.encode(text, UTF_8),
          text -> URLEncoder.encode(text, UTF_8).replace("+", "%20"),
          SecretForms::octalEscaped);

  /// A value in a script is quoted again for `su -c`, and once more for SSH.
  private static final int ESCAPE_DEPTH = 3;

  private SecretForms() {}

  static Set<String> of(Secret secret) {
    byte[] bytes = secret.reveal();
    String text = new String(bytes, UTF_8);
    var forms = new HashSet<String>();
    forms.add(HexFormat.of().formatHex(bytes));
    forms.add(HexFormat.of().withUpperCase().formatHex(bytes));
    forms.addAll(base64(bytes));
    // Bytes that are not text, such as a random key, can appear only in encoded form.
    if (text.indexOf('\uFFFD') < 0) {
      parts(text).forEach(part -> forms.addAll(escaped(part)));
    }
    forms.removeIf(String::isBlank);
    return forms;
  }

  /// A one-line value with the login and path of a URL, or the lines of a file.
  private static Stream<String> parts(String text) {
    List<String> lines = text.strip().lines().map(String::strip).toList();
    if (lines.size() != 1) {
      return lines.stream().filter(line -> line.length() >= SHORTEST_PART);
    }
    Matcher url = URL.matcher(lines.getFirst());
    Stream<String> ofUrl = url.matches() ? Stream.of(url.group(1), url.group(2)) : Stream.empty();
    return Stream.concat(
        lines.stream(), ofUrl.filter(part -> part != null && part.length() >= SHORTEST_PART));
  }

  private static Set<String> escaped(String text) {
    var forms = new HashSet<>(Set.of(text));
    for (int depth = 0; depth < ESCAPE_DEPTH; depth++) {
      for (String form : List.copyOf(forms)) {
        ESCAPES.forEach(escape -> forms.add(escape.apply(form)));
      }
    }
    return forms;
  }

  /// The value's own encoding, and the characters that depend only on the value at each of the
  /// three alignments it can have in a longer encoded text.
  private static Set<String> base64(byte[] bytes) {
    var forms = new HashSet<String>();
    for (Base64.Encoder encoder : List.of(Base64.getEncoder(), Base64.getUrlEncoder())) {
      forms.add(encoder.withoutPadding().encodeToString(bytes));
      for (int offset = 0; offset < 3; offset++) {
        byte[] shifted = new byte[offset + bytes.length];
        System.arraycopy(bytes, 0, shifted, offset, bytes.length);
        int start = Math.ceilDiv(offset * 8, 6);
        int end = shifted.length * 8 / 6;
        if (start < end) {
          forms.add(encoder.encodeToString(shifted).substring(start, end));
        }
      }
    }
    return forms;
  }

  private static String unicodeEscaped(String text) {
    return text.chars()
        .mapToObj(
            c -> c > '~' ? "\\u" + HexFormat.of().toHexDigits((char) c) : Character.toString(c))
        .collect(Collectors.joining());
  }

  private static String octalEscaped(String text) {
    var escaped = new StringBuilder();
    for (byte each : text.getBytes(UTF_8)) {
      if (each >= ' ' && each <= '~' && "'!\\".indexOf(each) < 0) {
        escaped.append((char) each);
      } else {
        escaped.append("\\0%03o".formatted(each & 0xff));
      }
    }
    return escaped.toString();
  }
}
