package futago.ui.workshop;

import futago.cluster.client.ApplicationClient;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.command.Secret;
import futago.practice.workshop.GuestBook;
import futago.practice.workshop.GuestBookState;
import futago.remote.RemoteException;
import futago.text.Message;
import futago.ui.theme.Value;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Reads and writes the guest book, and runs the user's own SQL. Use on the JavaFX thread only. All
/// statements run in order on one background thread, so a read never misses a committed row.
public final class GuestBookModel implements AutoCloseable {
  private final GuestBook book;
  private final Optional<ApplicationClient> client;
  private final Value<GuestBookState> state;
  private final InstantSource clock;
  private final Executor fxExecutor;
  private final ExecutorService worker =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("guest-book").factory());
  private final Value<String> error = new Value<>("");
  private final Value<Optional<Message>> readError = new Value<>(Optional.empty());
  private final Value<Boolean> needsPassword;
  private final Value<Boolean> running = new Value<>(false);
  private final Value<Optional<SqlOutcome>> outcome = new Value<>(Optional.empty());
  private final Value<Optional<GuestBook.Entry>> lastAdded = new Value<>(Optional.empty());
  private Runnable onLostConnection = () -> {};
  private boolean wasReadable;
  private boolean reading;
  private long lastId;

  /// The outcome of the user's own SQL.
  sealed interface SqlOutcome {
    record Answered(String node, ApplicationClient.Result result) implements SqlOutcome {}

    /// The SQL began a transaction and did not end it.
    record RolledBack() implements SqlOutcome {}

    /// The server or the driver reported this error.
    record Failed(String message) implements SqlOutcome {}
  }

  /// @param client the client of a real database; empty in a simulation
  /// @param state what is already known about the guest book
  /// @param fxExecutor schedules a task on the JavaFX thread
  public GuestBookModel(
      GuestBook book,
      Optional<ApplicationClient> client,
      Value<GuestBookState> state,
      InstantSource clock,
      Executor fxExecutor) {
    this.book = book;
    this.client = client;
    this.state = state;
    this.clock = clock;
    this.fxExecutor = fxExecutor;
    needsPassword = new Value<>(lacksPassword());
  }

  public ReadOnlyObjectProperty<GuestBookState> state() {
    return state;
  }

  /// Why the last row could not be added; empty if it was.
  public ReadOnlyObjectProperty<String> error() {
    return error;
  }

  /// Why the last read failed; empty if it succeeded or no node has the disk.
  ReadOnlyObjectProperty<Optional<Message>> readError() {
    return readError;
  }

  ReadOnlyObjectProperty<Boolean> needsPassword() {
    return needsPassword;
  }

  /// Whether the user's own SQL is running.
  ReadOnlyObjectProperty<Boolean> running() {
    return running;
  }

  ReadOnlyObjectProperty<Optional<SqlOutcome>> outcome() {
    return outcome;
  }

  /// Whether the database is real and accepts any SQL.
  boolean isReal() {
    return client.isPresent();
  }

  /// Sets what runs when a read fails after one that has succeeded.
  public void setOnLostConnection(Runnable listener) {
    onLostConnection = listener;
  }

  void logIn(Secret password) {
    client.ifPresent(each -> each.setPassword(password));
    readError.set(Optional.empty());
    needsPassword.set(lacksPassword());
  }

  private boolean lacksPassword() {
    return client.filter(each -> !each.hasPassword()).isPresent();
  }

  /// Reads the table on each node that has the disk, unless a read is in progress.
  ///
  /// @param then runs after the state has been updated
  public void refresh(ClusterStatus status, Runnable then) {
    if (reading || needsPassword.get()) {
      return;
    }
    reading = true;
    worker.execute(() -> {
      var tables = new HashMap<String, List<GuestBook.Entry>>();
      var failures = new ArrayList<Message>();
      try {
        for (NodeReport node : status.nodes()) {
          if (node.isPrimary()) {
            readInto(tables, node.node()).ifPresent(failures::add);
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
      fxExecutor.execute(() -> {
        reading = false;
        readError.set(failures.stream().findFirst().filter(_ -> tables.isEmpty()));
        if (wasReadable && readError.get().isPresent()) {
          onLostConnection.run();
        }
        wasReadable = !tables.isEmpty();
        needsPassword.set(lacksPassword());
        state.set(state.get().after(tables, status));
        then.run();
      });
    });
  }

  /// @return the error message, if the read fails
  private Optional<Message> readInto(Map<String, List<GuestBook.Entry>> tables, String node)
      throws InterruptedException {
    try {
      tables.put(node, book.read(node));
      return Optional.empty();
    } catch (SQLException e) {
      return Optional.of(
          e.getCause() instanceof RemoteException remote
              ? Message.of("cluster.now.but", remote.userMessage(), remote.remedy())
              : Message.of("workshop.book.unreadable", describe(e)));
    }
  }

  /// Commits a row on a node.
  public void add(String node, String message) {
    lastId = Math.max(lastId + 1, clock.millis());
    var entry = new GuestBook.Entry(lastId, node, message);
    error.set("");
    lastAdded.set(Optional.of(entry));
    worker.execute(() -> {
      try {
        book.add(entry);
        fxExecutor.execute(() -> state.set(state.get().committed(entry)));
      } catch (SQLException e) {
        fxExecutor.execute(() -> error.set(describe(e)));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /// The row that was last sent to the database.
  ReadOnlyObjectProperty<Optional<GuestBook.Entry>> lastAdded() {
    return lastAdded;
  }

  /// Stops showing the rows that were lost so far, and the error of an earlier write.
  public void forgetLost() {
    state.set(state.get().withoutLost());
    error.set("");
  }

  /// Deletes all rows on a node.
  void clear(String node) {
    error.set("");
    lastAdded.set(Optional.empty());
    worker.execute(() -> {
      try {
        book.clear(node);
        fxExecutor.execute(() -> state.set(GuestBookState.UNREAD));
      } catch (SQLException e) {
        fxExecutor.execute(() -> error.set(describe(e)));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /// Runs the user's own SQL on a node of a real cluster.
  void execute(String node, String sql) {
    running.set(true);
    worker.execute(() -> {
      try {
        finish(
            client
                .orElseThrow()
                .execute(node, sql)
                .<SqlOutcome>map(result -> new SqlOutcome.Answered(node, result))
                .orElseGet(SqlOutcome.RolledBack::new));
      } catch (SQLException e) {
        finish(new SqlOutcome.Failed(describe(e)));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private void finish(SqlOutcome result) {
    fxExecutor.execute(() -> {
      running.set(false);
      outcome.set(Optional.of(result));
      state.set(state.get().forgetting());
    });
  }

  private static String describe(SQLException error) {
    return Objects.requireNonNullElse(error.getMessage(), error.toString());
  }

  @Override
  public void close() {
    worker.shutdownNow();
    client.ifPresent(ApplicationClient::close);
  }
}
