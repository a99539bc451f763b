package futago.platform.program;

import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells from a mail server's reply whether a rejected login has another cause than a wrong
/// password. Status codes are not enough: Microsoft uses `535 5.7.139` for both.
public final class MailLoginCause {
  public static final String WRONG_PASSWORD = "alerts.cause.login";
  public static final String NO_PASSWORD = "alerts.cause.nopassword";
  public static final String APP_PASSWORD = "alerts.cause.apppassword";

  private static final String IS_OFF =
      " (?:is |are |has been |was )?(?:disabled|blocked|turned off|unsupported|no longer"
          + "|not (?:supported|enabled|allowed|permitted|available))";

  /// The first match wins. `grep -P` on the nodes uses the same patterns.
  private static final List<Map.Entry<String, Pattern>> PATTERNS =
      List.of(
          cause(NO_PASSWORD, "\\bapp passwords?" + IS_OFF),
          cause(
              APP_PASSWORD,
              "\\bapp(?:lication)?(?:[ -]specific)?[ -]password|authori[sz](?:ation|ed) code"
                  + "|InvalidSecondFactor|WebLoginRequired|BadCredentials|parol prilozheniya"),
          cause(
              NO_PASSWORD,
              "(?:auth|authentication|(?:password|password-based|smtp) (?:login|access))" + IS_OFF),
          cause(
              NO_PASSWORD,
              "\\b5\\d\\d[ -]5\\.7\\.30\\b|security defaults|(?:requires?|use) X?OAuth"
                  + "|(?:OAuth ?2?(?:\\.0)?|modern authentication) (?:is )?required"
                  + "|(?:unrecognized|unsupported) authentication|mechanism (?:is )?too weak"
                  + "|(?:mechanism|authentication type)"
                  + IS_OFF));

  private MailLoginCause() {}

  private static Map.Entry<String, Pattern> cause(String key, String pattern) {
    return Map.entry(key, Pattern.compile("(?i)" + pattern));
  }

  /// Returns the message key and pattern of each cause, for `futago-alert`.
  public static Stream<String> patterns() {
    return PATTERNS.stream().map(entry -> entry.getKey() + " " + entry.getValue());
  }

  /// Returns the cause of a failure that a node has stored. Release 1.0.0 stores every rejected
  /// login as a wrong password, together with the reply.
  public static String of(String stored, String reply) {
    return PATTERNS.stream()
        .filter(entry -> stored.equals(WRONG_PASSWORD) && entry.getValue().matcher(reply).find())
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(stored);
  }

  /// Returns the remedy that replaces the general one for a failing channel, if the cause has one.
  public static Optional<Message> remedy(String cause) {
    return cause.equals(NO_PASSWORD) || cause.equals(APP_PASSWORD)
        ? Optional.of(Message.of(cause + ".cure"))
        : Optional.empty();
  }
}
