package futago.stage;

import futago.command.Secret;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import java.util.Map;
import java.util.stream.Collectors;

/// The input for the alert steps, in addition to the spec.
///
/// @param secrets the secrets that are missing or outdated on a node, by channel id
/// @param alerting whether the existing cluster has alerts
/// @param exporting whether the existing cluster has exporters installed by Futago
public record AlertInput(Map<String, Secret> secrets, boolean alerting, boolean exporting) {
  public AlertInput {
    secrets = Map.copyOf(secrets);
  }

  /// Returns placeholder input for a plan that is only displayed.
  public static AlertInput placeholder(ClusterSpec spec) {
    return new AlertInput(
        spec.alerts().channels().stream()
            .filter(AlertChannel::hasSecret)
            .collect(Collectors.toMap(AlertChannel::id, _ -> Secret.password())),
        false,
        false);
  }
}
