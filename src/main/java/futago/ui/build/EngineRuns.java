package futago.ui.build;

import futago.engine.EventListener;
import futago.engine.Journal;
import futago.engine.NoSuchStepException;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.engine.Runner;
import futago.log.DebugLog;
import futago.remote.RemoteNode;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs a plan on both nodes, and writes a journal for every run except dry runs.
///
/// @param nodes the connections by node name
/// @param state the directory for the journals
/// @param clock the nodes' clock
/// @param pace the nodes' seconds per real second
public record EngineRuns(
    Plan plan, Map<String, RemoteNode> nodes, Path state, Clock clock, double pace)
    implements Runs {
  @Override
  public Run begin(
      RunOptions options,
      boolean dryRun,
      EventListener listener,
      Consumer<Optional<Message>> ended) {
    try {
      Optional<Journal> journal =
          dryRun
              ? Optional.empty()
              : Optional.of(Journal.begin(state, plan.spec().name(), clock.instant()));
      EventListener all = journal.map(each -> EventListener.all(each, listener)).orElse(listener);
      var runner = new Runner(plan, nodes, all, options.atPace(pace), clock);
      Thread.ofPlatform()
          .daemon()
          .name("futago-run")
          .start(() -> run(runner, dryRun, journal, ended));
      return runner::cancel;
    } catch (IOException e) {
      ended.accept(Optional.of(Message.of("ui.run.no-journal", e.toString())));
    } catch (NoSuchStepException e) {
      ended.accept(Optional.of(e.userMessage()));
    }
    return () -> {};
  }

  private static void run(
      Runner runner, boolean dryRun, Optional<Journal> journal, Consumer<Optional<Message>> ended) {
    Optional<Message> error = Optional.empty();
    try {
      if (dryRun) {
        runner.dryRun();
      } else {
        runner.run();
      }
      journal.ifPresent(Journal::close);
    } catch (RuntimeException | Error e) {
      error = Optional.of(DebugLog.internalError(e));
    } finally {
      ended.accept(error);
    }
  }
}
