package futago.practice.workshop;

import futago.cluster.reading.NodeAccess;
import futago.command.Run;
import futago.practice.lab.Lab;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The alerts that the practice lab's third machine has received from the nodes.
public final class AlertInbox implements AutoCloseable {
  private static final int MOST_ALERTS = 20;

  private final NodeAccess server;
  private volatile Optional<RemoteNode> connection = Optional.empty();

  /// A received alert.
  ///
  /// @param node the node that sent it
  public record Alert(Instant received, String node, String text) {}

  AlertInbox(NodeAccess server) {
    this.server = server;
  }

  /// Returns the latest alerts, newest first. Blocks.
  public List<Alert> read() throws RemoteException, InterruptedException {
    if (connection.isEmpty()) {
      connection = Optional.of(server.open());
    }
    Run tail = Run.asRoot("tail", "-n", Integer.toString(MOST_ALERTS), Lab.INBOX);
    return parse(connection.orElseThrow().run(tail).output());
  }

  static List<Alert> parse(String lines) {
    return lines.lines().flatMap(line -> parseLine(line).stream()).toList().reversed();
  }

  private static Optional<Alert> parseLine(String line) {
    try {
      JsonNode json = JsonMapper.shared().readTree(line);
      return Optional.of(
              new Alert(
                  Instant.ofEpochSecond(json.path("received").asLong(0)),
                  json.path("node").asString(""),
                  json.path("text").asString("")))
          .filter(alert -> !alert.text().isEmpty());
    } catch (JacksonException stillBeingWritten) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    connection.ifPresent(RemoteNode::close);
  }
}
