package futago.engine;

import futago.command.Reboot;
import futago.remote.CommandResult;
import futago.remote.NodeLock;
import futago.remote.RemoteException;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Performs a {@link Reboot} on one node.
record Rebooter(StepId step, MeteredNode remote, RunContext context, BooleanSupplier stop) {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /// Exit statuses above this mean that a signal ended the command, as the shutdown can.
  private static final int SIGNALED = 128;

  void reboot(Reboot reboot) throws StepFailedException, StoppedException, InterruptedException {
    try {
      String before = bootId();
      context.locks().suspend(remote.name());
      request(reboot);
      awaitBootOtherThan(before, reboot);
      retakeLock(reboot);
    } catch (RemoteException e) {
      throw context.failures().remote(step, remote.name(), Optional.of(reboot), "", e);
    }
  }

  private String bootId() throws StepFailedException, RemoteException, InterruptedException {
    CommandResult result = remote.run(Reboot.BOOT_ID);
    if (!result.succeeded() || result.output().isBlank()) {
      throw context.failures().command(step, remote.name(), Reboot.BOOT_ID, result);
    }
    return result.output().strip();
  }

  private void request(Reboot reboot)
      throws StepFailedException, RemoteException, InterruptedException {
    try {
      CommandResult result = remote.run(reboot.command());
      if (!result.succeeded() && result.status() <= SIGNALED) {
        throw context.failures().command(step, remote.name(), reboot, result);
      }
    } catch (RemoteException e) {
      // The node can go down before the command returns. The boot ID shows whether it did.
      if (e.kind() != RemoteException.Kind.CONNECTION_LOST
          && e.kind() != RemoteException.Kind.DEADLINE_PASSED) {
        throw e;
      }
    }
  }

  private void awaitBootOtherThan(String before, Reboot reboot)
      throws StepFailedException, StoppedException, RemoteException, InterruptedException {
    var waiter = new ConditionWaiter(context);
    Instant start = context.reporter().now();
    waiter.reportDelay(step, remote.name(), Message.of("engine.reboot.waiting", remote.name()));
    Optional<String> current;
    do {
      waiter.pause(POLL_INTERVAL, remote, stop);
      current = pollBootId();
      if (current.filter(id -> !id.equals(before)).isPresent()) {
        return;
      }
    } while (context.reporter().since(start).compareTo(reboot.timeout()) < 0);
    long seconds = reboot.timeout().toSeconds();
    throw current.isPresent()
        ? failure(
            reboot,
            Message.of("engine.reboot.still-up", remote.name(), seconds),
            Message.of("engine.reboot.still-up.cure", remote.name()))
        : failure(
            reboot,
            Message.of("engine.reboot.not-back", remote.name(), seconds),
            Message.of("engine.reboot.not-back.cure", remote.name()));
  }

  /// Returns the boot ID; empty while the node is down. A node also rejects logins while it shuts
  /// down and starts, so only a host key problem ends the wait.
  private Optional<String> pollBootId() throws RemoteException, InterruptedException {
    try {
      return Optional.of(remote.run(Reboot.BOOT_ID))
          .filter(CommandResult::succeeded)
          .map(result -> result.output().strip())
          .filter(id -> !id.isEmpty());
    } catch (RemoteException e) {
      if (e.kind() == RemoteException.Kind.HOST_KEY_CHANGED
          || e.kind() == RemoteException.Kind.HOST_KEY_UNKNOWN) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private void retakeLock(Reboot reboot)
      throws StepFailedException, RemoteException, InterruptedException {
    try {
      Optional<NodeLock.Held> held = context.locks().retake(remote.name());
      if (held.isPresent()) {
        throw failure(reboot, held.get().message(), Message.of("engine.reboot.lock-taken"));
      }
    } catch (NodeLock.LockFailedException e) {
      throw context.failures().probing(step, e.node(), e.result());
    }
  }

  private StepFailedException failure(Reboot reboot, Message what, Message remedy) {
    return context.failures().explained(step, remote.name(), Optional.of(reboot), what, remedy);
  }
}
