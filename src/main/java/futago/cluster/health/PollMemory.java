package futago.cluster.health;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.NodeReport;
import futago.text.Message;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// What earlier polls have shown and a single poll cannot: how long a node has not responded, and
/// since when the database has been on its current node.
///
/// @param nodes the nodes that have answered at least once
/// @param service where the database was last seen running; empty if it has not been seen
/// @param runningAction the running user action, if it stops and starts the database
/// @param activeWhenRedundant the active node when the cluster was last fully redundant
/// @param pastFencing the latest fencing after which the node has rejoined
public record PollMemory(
    Map<String, Contact> nodes,
    Optional<Serving> service,
    Optional<Message> runningAction,
    Optional<String> activeWhenRedundant,
    Optional<Fencing> pastFencing) {
  /// The state before the first poll.
  public static final PollMemory NONE =
      new PollMemory(
          Map.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /// A node that has answered at least once.
  ///
  /// @param last when it last answered
  /// @param drbd its DRBD device at that time
  /// @param silent whether it has stopped responding since
  /// @param returnedAt when it started to respond again; empty if it never stopped, or if the
  ///   cluster has been fully redundant since
  public record Contact(
      Instant last, Optional<DrbdDevice> drbd, boolean silent, Optional<Instant> returnedAt) {}

  /// The last sighting of the running database.
  ///
  /// @param seen when it was last seen on the node
  /// @param since when it was first seen on the node, after running on the peer
  public record Serving(String node, Instant seen, Optional<Instant> since) {}

  public PollMemory {
    nodes = Map.copyOf(nodes);
  }

  /// Returns the state after one more poll.
  public PollMemory after(ClusterStatus read) {
    var now = new HashMap<String, Contact>(nodes);
    for (NodeReport report : read.nodes()) {
      Optional<Contact> before = Optional.ofNullable(nodes.get(report.node()));
      if (report.answered()) {
        Optional<Instant> returnedAt =
            before
                .flatMap(each -> each.silent() ? Optional.of(read.taken()) : each.returnedAt())
                .filter(_ -> !read.hasFullRedundancy());
        now.put(report.node(), new Contact(read.taken(), report.drbd(), false, returnedAt));
      } else {
        before.ifPresent(each ->
            now.put(report.node(), new Contact(each.last(), each.drbd(), true, Optional.empty())));
      }
    }
    Optional<Serving> serving =
        read.groupOn()
            .filter(_ ->
                !read.clientAccess().isFailing() || read.clientAccess() == ClientAccess.PARTIAL)
            .filter(node -> read.report(node).filter(NodeReport::answered).isPresent())
            .map(node -> serving(node, read.taken()));
    Optional<Fencing> rejoined =
        Fencing.latest(read)
            .filter(fencing ->
                read.currentView().isPresent()
                    && TransientState.isMember(fencing.target(), read)
                    && read.report(fencing.target()).filter(NodeReport::answered).isPresent());
    return new PollMemory(
        now,
        serving.or(() -> service),
        runningAction,
        read.hasFullRedundancy() ? read.groupOn() : activeWhenRedundant,
        rejoined.or(() -> pastFencing));
  }

  private Serving serving(String node, Instant now) {
    return new Serving(
        node,
        now,
        service.flatMap(before -> before.node().equals(node) ? before.since() : Optional.of(now)));
  }

  /// Returns a copy with the given running user action.
  public PollMemory runningAction(Optional<Message> what) {
    return new PollMemory(nodes, service, what, activeWhenRedundant, pastFencing);
  }

  /// The last contact with a node that has stopped responding; empty while the node answers, or if
  /// it never has.
  public Optional<Contact> silent(String node) {
    return Optional.ofNullable(nodes.get(node)).filter(Contact::silent);
  }
}
