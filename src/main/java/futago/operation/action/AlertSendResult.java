package futago.operation.action;

import futago.cluster.health.AlertMessages;
import futago.cluster.model.Alerts;
import futago.cluster.model.Finding;
import futago.cluster.reading.AlertStatusQuery;
import futago.cluster.reading.ClusterNodes;
import futago.command.Run;
import futago.platform.program.AlertProgram;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// The result of sending a test alert through every channel from each reachable node. A server can
/// accept a message that nobody ever sees, so the user is asked to confirm receipt.
///
/// @param accepted one message for each channel whose server accepted the alert
/// @param failures the channels that failed and the nodes that could not be reached
/// @param question asks whether the alert arrived; empty if no accepted alert is addressed to a
///   person
public record AlertSendResult(
    List<Message> accepted, List<Finding> failures, Optional<Message> question) {
  /// The finding to report if the user says that the alert did not arrive.
  public static final Finding NOT_RECEIVED = Finding.of("alerts.not-come");

  private static final Run SEND =
      Run.script(
          "if [ -e \"$1\" ]; then \"$1\" test; else echo \"$2\"; fi",
          AlertProgram.PATH,
          AlertProgram.ABSENT);

  /// Sends the test alert and waits for the servers to respond.
  public static AlertSendResult send(ClusterSpec spec, ClusterNodes nodes)
      throws InterruptedException {
    var outputs = new HashMap<String, String>();
    var failures = new ArrayList<Finding>();
    for (NodeSpec node : spec.nodes()) {
      try {
        CommandResult result = nodes.get(node.name()).run(SEND);
        outputs.put(node.name(), result.output());
        if (!result.output().strip().matches("(?s)absent|.*\nend")) {
          failures.add(Finding.of("alerts.silent", node.name()));
        }
      } catch (RemoteException e) {
        failures.add(new Finding(e.userMessage(), e.remedy()));
      }
    }
    Alerts alerts = AlertStatusQuery.read(spec, outputs);
    failures.addAll(AlertMessages.deliveryProblems(alerts));
    List<Alerts.Way> accepted =
        alerts.ways().stream()
            .filter(channel -> channel.tried() && channel.failure().isEmpty())
            .toList();
    List<String> recipients =
        spec.alerts().channels().stream()
            .filter(channel ->
                channel.kind() != AlertChannel.Kind.WATCH
                    && accepted.stream().anyMatch(each -> each.id().equals(channel.id())))
            .map(AlertChannel::displayName)
            .toList();
    return new AlertSendResult(
        accepted.stream().map(AlertMessages::of).toList(),
        failures,
        Optional.of(Message.of("alerts.come", String.join("; ", recipients)))
            .filter(_ -> !recipients.isEmpty()));
  }
}
