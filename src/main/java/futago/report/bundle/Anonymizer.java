package futago.report.bundle;

import futago.spec.ClusterSpec;
import futago.spec.FenceSecretMask;
import futago.spec.Networks;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.text.Message;
import futago.text.TerminalText;
import futago.text.Texts;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Takes the owner's values out of messages and lines. A name or an address always gets the same
/// replacement, so that the logs of the hosts can be compared.
final class Anonymizer {
  static final String OMITTED = "[omitted]";

  private static final int LONGEST_LINE = 1000;
  private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);

  /// The rest of the line after a word that can introduce a secret.
  private static final Pattern CREDENTIAL =
      Pattern.compile(
          "(?i)(shared-secret|authorization|(?:secret|pass(?:wd|word|phrase)?|token|key)[\"']?\\s?[=:]).+");

  private static final Pattern URL = Pattern.compile("(?<=[a-z0-9]://)\\S+");
  private static final String IPV4 = "(?<![\\d.])\\d{1,3}(?:\\.\\d{1,3}){3}(?!\\.?\\d)";

  /// Also matches a MAC address, but not a time or DRBD's generation identifiers.
  private static final String IPV6 =
      "(?<!\\w)(?=[\\p{XDigit}:]*::|(?:\\p{XDigit}{1,4}:){5})(?:\\p{XDigit}{1,4}::?){1,7}\\p{XDigit}{0,4}(?![\\w])";

  private static final Pattern ADDRESS = Pattern.compile(IPV4 + "|" + IPV6);

  private final FenceSecretMask fenceSecrets;
  private final Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final Map<String, String> addresses = new HashMap<>();
  private final Pattern nameWithDomain;

  Anonymizer(ClusterSpec spec) {
    fenceSecrets = FenceSecretMask.of(spec);
    names.put(spec.name(), "CLUSTER");
    for (NodeSpec host : spec.hosts()) {
      int index = spec.nodes().indexOf(host);
      String alias = index < 0 ? WitnessSpec.NAME : "NODE" + (index + 1);
      names.put(host.name(), alias);
      if (!Networks.isAddress(host.ssh().host())) {
        names.put(host.ssh().host(), alias);
      }
    }
    String anyName =
        names.keySet().stream()
            .filter(name -> !name.equals(WitnessSpec.NAME))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    nameWithDomain =
        Pattern.compile("(?i)(?<![a-z0-9])(" + anyName + ")(?![a-z0-9])(?:\\.[a-z][a-z0-9-]*)*");
  }

  /// Formats a message without its text arguments, which can quote PostgreSQL.
  String message(Message message) {
    return publicMessage(withoutValues(message));
  }

  /// Formats a message whose source never sees row data.
  String publicMessage(Message message) {
    return "[" + message.key() + "] " + ENGLISH.format(message);
  }

  private Message withoutValues(Message message) {
    return new Message(message.key(), message.arguments().stream().map(this::argument).toList());
  }

  private Object argument(Object value) {
    return switch (value) {
      case Message inner -> withoutValues(inner);
      case Number number -> number;
      case String name when names.containsKey(name) -> name;
      case String address when ADDRESS.matcher(address).matches() -> address;
      default -> OMITTED;
    };
  }

  /// Removes credentials and URLs from a line, and replaces its names and addresses.
  String line(String original) {
    String line = fenceSecrets.text(TerminalText.clean(original));
    if (line.length() > LONGEST_LINE) {
      line = line.substring(0, line.lastIndexOf(' ', LONGEST_LINE) + 1) + OMITTED;
    }
    line = CREDENTIAL.matcher(line).replaceAll("$1 " + OMITTED);
    line = URL.matcher(line).replaceAll(OMITTED);
    line = nameWithDomain.matcher(line).replaceAll(match -> names.get(match.group(1)));
    return ADDRESS.matcher(line).replaceAll(match -> aliasOf(match.group()));
  }

  private String aliasOf(String address) {
    return addresses.computeIfAbsent(
        address.toLowerCase(Locale.ROOT), _ -> "ADDRESS" + (addresses.size() + 1));
  }
}
