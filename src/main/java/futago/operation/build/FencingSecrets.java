package futago.operation.build;

import futago.command.Secret;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.engine.StepId;
import futago.operation.PlanningException;
import futago.operation.SecretResolver;
import futago.remote.ssh.EnvironmentCredentials;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Resolves and validates the passwords of the fence devices. They come from the environment or
/// from the user, who is prompted only if a node does not have the password yet.
public final class FencingSecrets {
  /// The environment variable that can supply the password, optionally with a node name appended.
  public static final String VARIABLE = "FUTAGO_FENCING_PASSWORD";

  /// Pacemaker truncates a longer secret (`MAX_VALUE_LEN` in its `cib_secrets.c`).
  private static final int LONGEST = 250;

  private static final StepId TEST_STEP = StepId.of("ossettings.switch");

  private FencingSecrets() {}

  /// Returns the reason why this exact password cannot be passed to a fence device, or empty if it
  /// can.
  public static Optional<Message> validate(Secret secret) {
    if (!secret.isOneLine()) {
      return Optional.of(Message.of("stage.switch-secret.lines"));
    }
    // Both Pacemaker and the fence agents strip trailing whitespace.
    byte[] value = secret.reveal();
    if (value.length > 0 && Character.isWhitespace(value[value.length - 1])) {
      return Optional.of(Message.of("stage.switch-secret.blank"));
    }
    return value.length > LONGEST
        ? Optional.of(Message.of("stage.switch-secret.long", LONGEST))
        : Optional.empty();
  }

  /// Returns the passwords from the environment, by node name.
  public static Map<String, Secret> given(Site site, Map<String, String> environment) {
    var given = new HashMap<String, Secret>();
    for (NodeSpec node : site.survey().spec().nodes()) {
      if (node.fencing().flatMap(each -> each.secret()).isPresent()) {
        EnvironmentCredentials.value(environment, VARIABLE, node.name())
            .ifPresent(secret -> given.put(node.name(), secret));
      }
    }
    return given;
  }

  /// Returns the nodes whose fence device password the user must be prompted for.
  ///
  /// @param given the passwords that are already known
  public static List<NodeSpec> missing(Site site, RunOptions options, Map<String, Secret> given) {
    Plan plan = site.installation(PostgresPassword.UNKNOWN);
    boolean tried = options.selects(plan, step -> step.id().equals(TEST_STEP));
    return tried
        ? site.survey().fenceDevicesWithoutSecret().stream()
            .filter(node -> !given.containsKey(node.name()))
            .toList()
        : List.of();
  }

  /// Says that the password of a node's fence device is missing, and how to provide it.
  public static Message missingMessage(NodeSpec node) {
    return Message.of("stage.switch-secret.missing", node.name(), VARIABLE);
  }

  /// Returns the new passwords, by node name, and prompts for those that the run needs.
  ///
  /// @throws PlanningException if a password is missing or invalid
  public static Map<String, Secret> resolve(Site site, RunOptions options, SecretResolver resolver)
      throws PlanningException, InterruptedException {
    Map<String, Secret> secrets = given(site, resolver.environment());
    for (Secret given : secrets.values()) {
      Optional<Message> problem = validate(given);
      if (problem.isPresent()) {
        throw PlanningException.invalidInput(problem.get());
      }
    }
    for (NodeSpec node : missing(site, options, secrets)) {
      Message question =
          Message.of("stage.switch-secret.ask", node.name(), node.fencing().orElseThrow().agent());
      Message missing = missingMessage(node);
      var need =
          new SecretResolver.Need(
              VARIABLE,
              question,
              typed -> typed.isEmpty() ? Optional.of(missing) : validate(typed));
      secrets.put(node.name(), resolver.require(need, missing));
    }
    return secrets;
  }

  /// Returns random placeholder passwords, for a plan that is only displayed.
  public static Map<String, Secret> placeholders(ClusterSpec spec) {
    var secrets = new HashMap<String, Secret>();
    spec.nodes().forEach(node -> secrets.put(node.name(), Secret.random(16)));
    return secrets;
  }
}
