package futago.cluster.model;

import java.util.List;
import java.util.Optional;

/// What a node reports about its software.
///
/// @param pacemaker the installed version of Pacemaker, such as `2.1.5`, if it is known
/// @param locales the locales that the databases need, as `futago-health` last listed them
public record NodeSoftware(Optional<String> pacemaker, List<Requirement> locales) {
  static final NodeSoftware UNKNOWN = new NodeSoftware(Optional.empty(), List.of());

  public NodeSoftware {
    locales = List.copyOf(locales);
  }
}
