package futago.spec;

import futago.command.Secret;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The fence device (STONITH) that can power off a node.
///
/// @param agent the fence agent that controls the device, such as `fence_ipmilan`
/// @param options the agent's options, such as `ip`; secrets do not belong here
/// @param secret the name of the one option that Futago prompts for, such as `password`; empty if
///   the agent needs no secret
public record FencingSpec(
    String agent, SortedMap<String, String> options, Optional<String> secret) {
  /// Secret options that earlier releases accepted in `options` and that real agents use. They are
  /// still accepted for compatibility.
  static final Set<String> LEGACY_SECRET_OPTIONS = Set.of("apikey", "token");

  /// The key that some IPMI devices require in addition to the password.
  private static final String IPMI_KEY = "hexadecimal_kg";

  /// Matches what quoting for a shell, crmsh or pcs can insert into a value.
  private static final String QUOTING = "['\"\\\\]*";

  /// Keeps a value from matching only the beginning of the peer's value.
  private static final String END_OF_VALUE = "(?=['\"\\\\\\s]|$)";

  public FencingSpec {
    options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
  }

  /// Returns the secrets in `options` that could be prompted for instead. Such a file still works,
  /// but the user gets a warning.
  public List<String> exposedSecrets() {
    return secret.isPresent() ? List.of() : secretOptions();
  }

  /// Returns the secrets in `options` that must stay there, because Futago stores only one secret
  /// per device.
  public List<String> additionalSecrets() {
    return secret.isPresent() ? secretOptions() : List.of();
  }

  /// Whether the value of an option with this name must never be displayed.
  public static boolean isSecretOption(String name) {
    return LEGACY_SECRET_OPTIONS.contains(name) || name.equals(IPMI_KEY);
  }

  /// Returns the options for display.
  public SortedMap<String, String> maskedOptions() {
    var masked = new TreeMap<>(options);
    secretOptions().forEach(name -> masked.put(name, Secret.MASK));
    return masked;
  }

  /// Returns the values of the secrets in `options`.
  public List<Secret> secretValues() {
    return secretOptions().stream().map(name -> Secret.of(options.get(name))).toList();
  }

  /// Masks the secrets in a command or file that contains the options as `name=value`.
  public String mask(String text) {
    String masked = text;
    for (String name : secretOptions()) {
      String value =
          options
              .get(name)
              .codePoints()
              .mapToObj(Character::toString)
              .map(Pattern::quote)
              .collect(Collectors.joining(QUOTING));
      masked =
          masked.replaceAll(
              "(" + name + "=" + QUOTING + ")" + value + END_OF_VALUE, "$1" + Secret.MASK);
    }
    return masked;
  }

  @Override
  public String toString() {
    return agent + " " + maskedOptions();
  }

  private List<String> secretOptions() {
    return options.keySet().stream().filter(FencingSpec::isSecretOption).toList();
  }

  /// Returns the name of the secret option that an agent needs by default.
  static Optional<String> defaultSecret(String agent, SortedMap<String, String> options) {
    if (options.containsKey("identity_file")) {
      return Optional.empty();
    }
    return defaultSecret(agent).filter(name -> !options.containsKey(name));
  }

  private static Optional<String> defaultSecret(String agent) {
    return switch (agent) {
      case "fence_aws", "fence_aliyun" -> Optional.of("secret_key");
      case "fence_ibm_vpc", "fence_ecloud" -> Optional.of("apikey");
      case "fence_ibm_powervs" -> Optional.of("token");
      case "fence_apc_snmp" -> Optional.of("community");
      case "fence_gce", "fence_kdump", "fence_dummy" -> Optional.empty();
      default -> Optional.of("password");
    };
  }
}
