package futago.operation.build;

import futago.cluster.health.AlertMessages;
import futago.cluster.model.Alerts;
import futago.cluster.reading.AlertStatusQuery;
import futago.command.Secret;
import futago.platform.program.MailLoginCause;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.alert.TrialCommands;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of sending a test alert from both hosts, which need not be a cluster yet.
///
/// @param channels the result for each channel on each host that could run the test
/// @param obstacles why the other hosts could not run the test
public record AlertTrial(List<Alerts.Way> channels, List<Message> obstacles) {
  public AlertTrial {
    channels = List.copyOf(channels);
    obstacles = List.copyOf(obstacles);
  }

  /// Sends the alert through every channel of the spec, and waits for the servers to respond.
  ///
  /// @param hosts the connections by node name
  /// @param secrets by channel ID; must include every channel that has a secret
  public static AlertTrial send(
      ClusterSpec spec, Map<String, RemoteNode> hosts, Map<String, Secret> secrets)
      throws RemoteException, InterruptedException {
    var commands = new TrialCommands(spec);
    var channels = new ArrayList<Alerts.Way>();
    var obstacles = new ArrayList<Message>();
    for (NodeSpec node : spec.nodes()) {
      String name = node.name();
      RemoteNode host = hosts.get(name);
      Optional<Message> obstacle = commands.obstacle(name, host.run(commands.checkCurl()).output());
      if (obstacle.isPresent()) {
        obstacles.add(obstacle.get());
        continue;
      }
      CommandResult result = host.run(commands.send(name, secrets));
      List<Alerts.Way> tried =
          AlertStatusQuery.read(spec, Map.of(name, result.output())).ways().stream()
              .filter(Alerts.Way::tried)
              .toList();
      channels.addAll(tried);
      if (tried.size() < spec.alerts().channels().size()) {
        String error = result.error().lines().findFirst().orElse("exit " + result.status());
        obstacles.add(Message.of("alerts.trial.broken", name, error));
      }
    }
    return new AlertTrial(channels, obstacles);
  }

  /// Whether every channel's server accepted the alert from both hosts.
  public boolean passed() {
    return obstacles.isEmpty() && channels.stream().allMatch(each -> each.failure().isEmpty());
  }

  /// Whether only curl is missing, which the build installs before it sends its own test alert.
  public boolean awaitsCurl() {
    return !obstacles.isEmpty()
        && obstacles.stream().allMatch(each -> each.key().equals(TrialCommands.NO_CURL))
        && channels.stream().allMatch(each -> each.failure().isEmpty());
  }

  /// Describes the result for each host and channel, followed by the remedies.
  public List<Message> messages() {
    Stream<Message> remedies =
        channels.stream()
            .flatMap(each -> each.failure().stream())
            .map(failure -> remedy(failure.cause()))
            .distinct();
    return Stream.of(channels.stream().map(AlertTrial::describe), remedies, obstacles.stream())
        .flatMap(each -> each)
        .toList();
  }

  private static Message remedy(String cause) {
    return MailLoginCause.remedy(cause)
        .orElseGet(() -> Message.of("alerts.trial.fix." + cause.replace("alerts.cause.", "")));
  }

  private static Message describe(Alerts.Way channel) {
    return channel
        .failure()
        .map(why ->
            Message.of(
                "alerts.trial.failed",
                channel.node(),
                channel.shown(),
                Message.of(why.cause()),
                why.code()))
        .orElseGet(() -> AlertMessages.of(channel));
  }
}
