package futago.ui.databases;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.model.Finding;
import futago.cluster.sql.QueryException;
import futago.log.DebugLog;
import futago.operation.PlanningException;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.theme.Value;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Something that is read from PostgreSQL on request, in the background. Use on the JavaFX thread
/// only.
public final class Reading<T> {
  private final Source server;
  private final Executor fxExecutor;
  private final Value<Optional<T>> value = new Value<>(Optional.empty());
  private final Value<List<Message>> problem = new Value<>(List.of());
  private int started;
  private int finished;

  /// Reads something from the running server.
  @FunctionalInterface
  interface Query<T> {
    T read(ActiveServer server)
        throws QueryException, PlanningException, RemoteException, InterruptedException;
  }

  @FunctionalInterface
  interface Source {
    ActiveServer get() throws QueryException, RemoteException, InterruptedException;
  }

  Reading(Source server, Executor fxExecutor) {
    this.server = server;
    this.fxExecutor = fxExecutor;
  }

  /// Empty before the first answer, and after a failure.
  public ReadOnlyObjectProperty<Optional<T>> value() {
    return value;
  }

  /// Why the last attempt has failed.
  ReadOnlyObjectProperty<List<Message>> problem() {
    return problem;
  }

  /// Whether anybody has asked for it.
  boolean isWanted() {
    return started > 0;
  }

  boolean isBusy() {
    return finished < started;
  }

  /// Starts a query. The answer to an earlier one is then ignored.
  void load(Query<T> query) {
    load(query, _ -> {});
  }

  /// @param then receives the answer on the JavaFX thread
  void load(Query<T> query, Consumer<T> then) {
    int number = ++started;
    Thread.ofVirtual()
        .name("futago-catalog")
        .start(() -> {
          Runnable ending = endingOf(query, then);
          fxExecutor.execute(() -> {
            if (number == started) {
              finished = number;
              ending.run();
            }
          });
        });
  }

  private Runnable endingOf(Query<T> query, Consumer<T> then) {
    try {
      T answer = query.read(server.get());
      return () -> {
        problem.set(List.of());
        value.set(Optional.of(answer));
        then.accept(answer);
      };
    } catch (QueryException e) {
      Finding why = Finding.of("databases.unreadable", e.getMessage());
      return () -> fail(List.of(why.what(), why.remedy()));
    } catch (PlanningException e) {
      return () -> fail(e.problems());
    } catch (RemoteException e) {
      return () -> fail(List.of(e.userMessage(), e.remedy()));
    } catch (InterruptedException | RuntimeException e) {
      Message why = DebugLog.internalError(e);
      return () -> fail(List.of(why));
    }
  }

  private void fail(List<Message> why) {
    value.set(Optional.empty());
    problem.set(why);
  }
}
