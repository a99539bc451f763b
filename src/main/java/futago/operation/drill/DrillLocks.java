package futago.operation.drill;

import futago.cluster.model.Finding;
import futago.operation.ClusterContext;
import futago.remote.LockHolder;
import futago.remote.NodeLock;
import futago.remote.NodeLocks;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.text.Message;
import java.util.List;
import java.util.Map;

/// The locks that a drill holds on both nodes, so that its fault cannot hit another operation.
record DrillLocks(NodeLocks locks) implements AutoCloseable {
  /// Locks both nodes.
  ///
  /// @throws DrillRefusedException if a node is locked or cannot be locked
  static DrillLocks acquire(
      ClusterContext cluster, String name, boolean breakStale, DrillListener listener)
      throws DrillRefusedException, InterruptedException {
    NodeLocks locks =
        NodeLocks.survivingReboots(
            LockHolder.forCurrentProcess(name, cluster.clock().instant()), cluster.pace());
    Map<String, RemoteNode> hosts = cluster.hosts();
    List<RemoteNode> nodes =
        cluster.spec().nodes().stream().map(node -> hosts.get(node.name())).toList();
    Message wait = Message.of("drill.refused.wait");
    try {
      List<NodeLocks.Refused> held = locks.acquire(nodes, _ -> breakStale);
      locks
          .replaced()
          .forEach(replaced -> listener.onEvent(new DrillEvent.Noticed(replaced.message())));
      if (!held.isEmpty()) {
        NodeLock.Held lock = held.getFirst().held();
        throw new DrillRefusedException(new Finding(lock.message(), wait), lock.stale());
      }
      return new DrillLocks(locks);
    } catch (RemoteException e) {
      throw new DrillRefusedException(new Finding(e.userMessage(), e.remedy()));
    } catch (NodeLock.LockFailedException e) {
      throw new DrillRefusedException(
          new Finding(
              Message.of("drill.refused.lock", e.node(), e.result().error().strip()), wait));
    }
  }

  /// Whether no other run has taken a lock, for example on a node that had just rebooted.
  boolean areHeld() {
    return locks.lostOn().isEmpty();
  }

  @Override
  public void close() {
    locks.release();
  }
}
