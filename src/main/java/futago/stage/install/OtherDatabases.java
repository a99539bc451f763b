package futago.stage.install;

import futago.command.Probe;
import futago.command.Shell;
import futago.engine.StepState;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import java.util.Map;
import java.util.Optional;

/// Detects PostgreSQL servers that do not belong to the cluster.
record OtherDatabases(PlanInput input) {
  /// Checks whether another server listens on the cluster's port, and prints its data directory
  /// from the socket lock file. Futago never stops that server, because its users are unknown.
  /// Servers managed by Debian's tools are checked separately.
  Probe probe() {
    return Probe.yesOrNo(
        "other-database",
        "/.*",
        "",
        CommonProbes.shell(
            "other-database",
            Map.of(
                "port", input.spec().postgresql().port(),
                "data", Shell.quote(input.dataDirectory()))));
  }

  /// Returns a conflict if another server uses the port.
  Optional<StepState> conflict(CheckContext context) {
    return context.yes(probe())
        ? context.refused(
            "stage.conflict.database-elsewhere",
            context.text(probe()),
            Integer.toString(input.spec().postgresql().port()))
        : Optional.empty();
  }
}
