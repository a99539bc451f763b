package futago.practice.lab;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Runs a task on several virtual machines in parallel.
final class ParallelMachines {
  private ParallelMachines() {}

  /// A task for one machine.
  interface Work {
    void on(LabNode node) throws LabException, InterruptedException;
  }

  /// Runs the task on all machines and waits for all of them, even if one fails.
  ///
  /// @throws LabException the exception of the first machine in the list that failed
  static void each(List<LabNode> machines, Work work) throws LabException, InterruptedException {
    List<Callable<Boolean>> tasks =
        machines.stream()
            .map(node ->
                (Callable<Boolean>)
                    () -> {
                      work.on(node);
                      return true;
                    })
            .toList();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Boolean> outcome : threads.invokeAll(tasks)) {
        get(outcome);
      }
    }
  }

  private static void get(Future<Boolean> outcome) throws LabException, InterruptedException {
    try {
      outcome.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LabException labException) {
        throw labException;
      }
      throw new IllegalStateException(e.getCause());
    }
  }
}
