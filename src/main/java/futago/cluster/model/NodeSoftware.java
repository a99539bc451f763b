package futago.cluster.model;

import java.util.Optional;

/// What a node reports about its software.
///
/// @param pacemaker the installed version of Pacemaker, such as `2.1.5`, if it is known
public record NodeSoftware(Optional<String> pacemaker) {
  static final NodeSoftware UNKNOWN = new NodeSoftware(Optional.empty());
}
