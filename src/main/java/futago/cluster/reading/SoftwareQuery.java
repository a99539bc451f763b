package futago.cluster.reading;

import futago.cluster.model.NodeSoftware;
import futago.command.Probe;
import java.util.regex.Pattern;

/// Reads a node's [NodeSoftware]. The cluster status has only the Pacemaker version of the DC.
final class SoftwareQuery {
  static final Probe PROBE = Probe.unchecked("software", "crm_attribute --version");

  private static final Pattern PACEMAKER = Pattern.compile("(?m)^Pacemaker (\\d+(?:\\.\\d+)+)");

  private SoftwareQuery() {}

  static NodeSoftware parse(String answer) {
    return new NodeSoftware(
        PACEMAKER.matcher(answer).results().map(match -> match.group(1)).findFirst());
  }
}
