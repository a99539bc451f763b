package futago.stage.alert;

import futago.command.Secret;
import futago.spec.AlertWay;
import futago.spec.ClusterSpec;
import java.util.Map;
import java.util.stream.Collectors;

/// What the steps for alerts are made from, besides the spec.
///
/// @param secrets those that a node lacks or has otherwise, by way
/// @param alerting whether the cluster that is there has alerts
/// @param exporting whether it has exporters from Futago
public record AlertInput(Map<String, Secret> secrets, boolean alerting, boolean exporting) {
  public AlertInput {
    secrets = Map.copyOf(secrets);
  }

  /// For a plan that is only shown.
  public static AlertInput madeUp(ClusterSpec spec) {
    return new AlertInput(
        spec.alerts().ways().stream()
            .filter(AlertWay::hasSecret)
            .collect(Collectors.toMap(AlertWay::id, _ -> Secret.password())),
        false,
        false);
  }
}
