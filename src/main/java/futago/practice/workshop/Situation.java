package futago.practice.workshop;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.spec.Advice;
import futago.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/// The observed state of a practice cluster, on which the checks of the exercises and the talk
/// rest.
///
/// @param off the nodes that are powered off
/// @param powerCuts the nodes that the user has powered off so far, in order
/// @param kills how often PostgreSQL was killed
/// @param built whether all steps for the spec have run
public record Situation(
    ClusterSpec spec,
    ClusterStatus status,
    GuestBookState book,
    List<String> off,
    List<String> powerCuts,
    NetworkCut cut,
    int kills,
    boolean built) {

  /// The node that answers queries, if exactly one does.
  public Optional<String> server() {
    return book.answering().stream().findFirst().filter(_ -> book.answering().size() == 1);
  }

  /// Whether the cluster is redundant and answers queries, with no fault in effect.
  public boolean isHealthy() {
    return off.isEmpty()
        && cut == NetworkCut.NONE
        && status.hasFullRedundancy()
        && !hasUnfinishedMove()
        && !status.splitBrain()
        && !book.isSplit()
        && server().equals(status.groupOn());
  }

  /// Whether rows were written since an earlier situation, and one database returns all that are
  /// not known to be lost.
  public boolean returnsRowsSince(Situation earlier) {
    List<GuestBook.Entry> written =
        book.known().stream().filter(entry -> !earlier.book().known().contains(entry)).toList();
    List<GuestBook.Entry> surviving =
        written.stream().filter(entry -> !book.lost().contains(entry)).toList();
    return !written.isEmpty()
        && server().filter(node -> book.tables().get(node).containsAll(surviving)).isPresent();
  }

  /// Whether the other node now answers, with the rows that were written since.
  public boolean hasMovedSince(Situation earlier) {
    return returnsRowsSince(earlier) && !server().equals(earlier.server());
  }

  /// Whether rows were lost since an earlier situation.
  public boolean hasLostRowsSince(Situation earlier) {
    return !earlier.book().lost().containsAll(book.lost());
  }

  /// Whether both nodes answer queries from their own copy.
  public boolean hasTwoServers() {
    return book.answering().size() > 1;
  }

  /// Whether Pacemaker has given up one node, and only the other has the disk and answers.
  public boolean hasOneSurvivor() {
    return server().isPresent()
        && status.nodes().stream().filter(NodeReport::isPrimary).count() == 1
        && status.currentView().stream()
            .flatMap(view -> view.nodes().stream())
            .anyMatch(node -> node.condition() == NodeCondition.OFFLINE);
  }

  /// Whether an interrupted switchover has left a constraint that prevents the next one.
  boolean hasUnfinishedMove() {
    return status.currentView().filter(view -> !view.leftBehind().isEmpty()).isPresent();
  }

  /// Whether an administrator has put a node in standby mode, or the cluster in maintenance mode.
  boolean isInSpecialMode() {
    return status
        .currentView()
        .filter(view ->
            view.maintenanceMode()
                || view.nodes().stream().anyMatch(node -> node.standby() && !node.pending()))
        .isPresent();
  }

  /// Returns the name of a node's peer.
  public String peerOf(String node) {
    return spec.firstNode().name().equals(node)
        ? spec.secondNode().name()
        : spec.firstNode().name();
  }

  /// Whether fencing or a witness prevents a split brain.
  public boolean isProtected() {
    return built && Advice.of(spec).isSafe();
  }
}
