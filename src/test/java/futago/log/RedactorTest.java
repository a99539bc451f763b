package futago.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.Canary;
import futago.command.Secret;
import futago.command.Shell;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

class RedactorTest {
  private static final Canary PASSWORD = Canary.of("a password", "Kanari8Redacted");

  private static Redactor knowing(String... secrets) {
    var redactor = new Redactor();
    Stream.of(secrets).map(Secret::of).forEach(redactor::add);
    return redactor;
  }

  static Stream<String> forms() {
    String value = PASSWORD.value();
    String json = JsonMapper.shared().writeValueAsString(value);
    return Stream.concat(
        Stream.of(
            value,
            Shell.quote(value),
            Shell.quote(Shell.quote(Shell.quote(value))),
            json,
            Shell.quote(json),
            "PASSWORD '" + value.replace("'", "''") + "'",
            URLEncoder.encode(value, UTF_8),
            HexFormat.of().formatHex(value.getBytes(UTF_8)),
            value.substring(0, 5) + "\u001b[0m" + value.substring(5)),
        Stream.of("", "u:", "us:", "use:")
            .map(
                user -> Base64.getEncoder().encodeToString((user + value + "\n").getBytes(UTF_8))));
  }

  @ParameterizedTest
  @MethodSource("forms")
  void masksQuotedAndEncodedSecrets(String form) {
    String line = knowing(PASSWORD.value()).line("before " + form + " after");
    assertThat(PASSWORD.in(line)).isEmpty();
    assertThat(line).startsWith("before ").contains(Secret.MASK).endsWith(" after");
  }

  @Test
  void masksThePathOfAWebhookAndTheLinesOfAFile() {
    Redactor redactor = knowing("https://hooks.example/T0/B0/token", "key {\n  0123456789\n}\n");
    assertThat(redactor.line("POST /T0/B0/token {bad key: 0123456789}"))
        .isEqualTo("POST /******** {bad key: ********}");
  }

  @Test
  void masksOverlappingSecretsCompletely() {
    assertThat(knowing("abcdef", "defghi").line("<abcdefghi>")).isEqualTo("<********>");
  }

  @Test
  void masksAShortSecretOnlyAsAWord() {
    assertThat(knowing("pw", "").line("pwd rejected 'pw'")).isEqualTo("pwd rejected '********'");
  }

  @Test
  void masksBeforeItTruncates() {
    String filler = "x".repeat(Redactor.LONGEST_LINE - 10);
    assertThat(knowing(PASSWORD.value()).line(filler + PASSWORD.value() + filler))
        .isEqualTo(filler + "********xx [truncated]");
  }

  @Test
  void leavesNoControlCharacters() {
    assertThat(knowing().line("a\r\nb\u001b[2Jc\u0085d\u2028e\0")).isEqualTo("a\\r\\nbcde");
  }
}
