package futago.remote;

import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/// The locks that one run holds on all its nodes. A background thread sends heartbeats until they
/// are released.
public final class NodeLocks {
  private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(10);

  /// The speed of the nodes' clock: node seconds per real second.
  private final double pace;

  private final LockHolder holder;

  /// Empty if a lock that has disappeared is acquired again.
  private final Optional<Runnable> lost;

  /// The heartbeat thread can still be iterating while the locks are released.
  private final List<NodeLock> locks = new CopyOnWriteArrayList<>();

  private final List<Replaced> replaced = new ArrayList<>();

  /// The nodes that are rebooting, and therefore have no lock.
  private final Set<String> suspended = ConcurrentHashMap.newKeySet();

  private volatile Optional<String> lostOn = Optional.empty();
  private Thread heartbeatThread = Thread.ofVirtual().unstarted(() -> {});

  /// @param holder the run that will hold the locks
  /// @param pace the speed of the nodes' clock: node seconds per real second
  /// @param lost called if another run breaks one of the locks
  public NodeLocks(LockHolder holder, double pace, Runnable lost) {
    this(holder, pace, Optional.of(lost));
  }

  /// Creates the locks of a task during which the nodes lose power at unknown times. A reboot
  /// clears a node's lock, so it is acquired again when the node is back.
  public static NodeLocks survivingReboots(LockHolder holder, double pace) {
    return new NodeLocks(holder, pace, Optional.empty());
  }

  private NodeLocks(LockHolder holder, double pace, Optional<Runnable> lost) {
    this.holder = holder;
    this.pace = pace;
    this.lost = lost;
  }

  /// Another run holds a node's lock. The locks acquired before it have been released.
  public record Refused(String node, NodeLock.Held held) {}

  /// A lock that this run broke, because it was stale or its holder had ended.
  ///
  /// @param message who held the lock, since when, and why it was broken
  public record Replaced(String node, Message message) {}

  /// The locks of other runs that {@link #acquire} broke.
  public List<Replaced> replaced() {
    return List.copyOf(replaced);
  }

  /// Acquires the locks of all nodes, in the given order.
  ///
  /// @param breakStale tests, by node name, whether a stale lock may be broken
  /// @return the first node whose lock another run holds; empty if all locks were acquired
  public List<Refused> acquire(List<RemoteNode> nodes, Predicate<String> breakStale)
      throws RemoteException, InterruptedException, NodeLock.LockFailedException {
    boolean done = false;
    try {
      for (RemoteNode node : nodes) {
        switch (NodeLock.acquire(node, holder, breakStale.test(node.name()))) {
          case NodeLock.Taken taken -> {
            locks.add(taken.lock());
            taken.replaced().ifPresent(message -> replaced.add(new Replaced(node.name(), message)));
          }
          case NodeLock.Held held -> {
            return List.of(new Refused(node.name(), held));
          }
        }
      }
      done = true;
      heartbeatThread =
          Thread.ofVirtual()
              .name("futago-lock")
              .start(lost.isPresent() ? this::sendHeartbeats : this::keepRenewing);
      return List.of();
    } finally {
      if (!done) {
        release();
      }
    }
  }

  /// Whether this run has acquired the locks and not released them.
  public boolean areAcquired() {
    return !locks.isEmpty();
  }

  /// Returns the node whose lock has disappeared or was taken by another run, if any.
  public Optional<String> lostOn() {
    return lostOn;
  }

  /// Stops the heartbeats for a node that is about to reboot.
  public void suspend(String node) {
    suspended.add(node);
  }

  /// Acquires a node's lock again after its reboot, and resumes the heartbeats.
  ///
  /// @return the other run's lock, if that run was faster
  public Optional<NodeLock.Held> retake(String node)
      throws RemoteException, InterruptedException, NodeLock.LockFailedException {
    for (NodeLock lock : locks) {
      if (lock.node().name().equals(node)
          && NodeLock.acquire(lock.node(), holder, false) instanceof NodeLock.Held held) {
        lostOn = Optional.of(node);
        return Optional.of(held);
      }
    }
    suspended.remove(node);
    return Optional.empty();
  }

  private void sendHeartbeats() {
    try {
      while (true) {
        Thread.sleep((long) Math.max(1, NodeLock.HEARTBEAT_INTERVAL.toMillis() / pace));
        for (NodeLock lock : locks) {
          if (!isOurs(lock)) {
            lostOn = Optional.of(lock.node().name());
            lost.orElseThrow().run();
            return;
          }
        }
      }
    } catch (InterruptedException released) {
      Thread.currentThread().interrupt();
    }
  }

  private void keepRenewing() {
    try {
      while (true) {
        Thread.sleep((long) Math.max(1, RENEWAL_INTERVAL.toMillis() / pace));
        for (NodeLock lock : locks) {
          try {
            String node = lock.node().name();
            lostOn = lock.renew() ? lostOn.filter(other -> !other.equals(node)) : Optional.of(node);
          } catch (RemoteException | NodeLock.LockFailedException _) {
            // The node is off or still booting. The next round tries again.
          }
        }
      }
    } catch (InterruptedException released) {
      Thread.currentThread().interrupt();
    }
  }

  /// An unreachable node does not count as a lost lock; the run handles that failure itself.
  private boolean isOurs(NodeLock lock) throws InterruptedException {
    String node = lock.node().name();
    try {
      // A reboot can begin or end during the first heartbeat, so a failure is checked again.
      return suspended.contains(node)
          || lock.heartbeat()
          || suspended.contains(node)
          || lock.heartbeat();
    } catch (RemoteException unreachable) {
      return true;
    }
  }

  /// Releases all locks, even if the calling thread is interrupted. The lock of an unreachable node
  /// is left to go stale.
  public void release() {
    heartbeatThread.interrupt();
    if (lost.isEmpty()) {
      // A renewal in progress could acquire a lock again after its release.
      Uninterrupted.await(heartbeatThread::join);
    }
    Thread release =
        Thread.ofVirtual()
            .start(() -> {
              for (NodeLock lock : locks.reversed()) {
                try {
                  lock.release();
                } catch (RemoteException unreachable) {
                  // The lock will go stale.
                } catch (InterruptedException never) {
                  return;
                }
              }
            });
    Uninterrupted.await(release::join);
    locks.clear();
  }
}
