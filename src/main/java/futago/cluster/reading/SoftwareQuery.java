package futago.cluster.reading;

import futago.cluster.model.NodeSoftware;
import futago.cluster.model.Requirement;
import futago.command.Probe;
import futago.platform.program.HealthProgram;
import futago.text.TerminalText;
import java.util.regex.Pattern;

/// Reads a node's [NodeSoftware]. The cluster status has only the Pacemaker version of the DC.
final class SoftwareQuery {
  static final Probe PROBE =
      Probe.unchecked(
          "software",
          "crm_attribute --version; grep '^locale|' %s/requirements"
              .formatted(HealthProgram.RUN_DIRECTORY));

  private static final Pattern PACEMAKER = Pattern.compile("(?m)^Pacemaker (\\d+(?:\\.\\d+)+)");

  private SoftwareQuery() {}

  static NodeSoftware parse(String answer) {
    return new NodeSoftware(
        PACEMAKER.matcher(answer).results().map(match -> match.group(1)).findFirst(),
        answer
            .lines()
            .flatMap(line -> Requirement.parse(TerminalText.clean(line)).stream())
            .toList());
  }
}
