package futago.operation.build;

import futago.command.Facts;
import futago.command.Probe;
import futago.stage.CommonProbes;
import java.util.Map;
import java.util.Optional;

/// Detects a container. It cannot be a node, because it has no kernel or disks of its own.
final class Container {
  static final Probe PROBE =
      Probe.unchecked("container", CommonProbes.shell("container", Map.of()));

  private Container() {}

  /// Returns the kind of container, such as `lxc`, if the host is known to be one.
  static Optional<String> kind(Facts facts) {
    return Optional.of(PROBE)
        .filter(facts::isAnswered)
        .map(facts::text)
        .filter(kind -> kind.matches("[a-z0-9-]+"));
  }
}
