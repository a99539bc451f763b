package futago.cluster.catalog;

import futago.text.Message;
import java.util.List;

/// A connection to PostgreSQL, or an autovacuum worker.
///
/// @param millis how long the statement has run, or else the transaction has been open
/// @param blockedBy the sessions that it waits for; 0 is a prepared transaction
/// @param statement the running or last statement
/// @param started tells it from a later session with the same process ID
/// @param statementStarted tells the statement from a later one
public record Session(
    int pid,
    String login,
    String database,
    String client,
    String application,
    boolean isClient,
    State state,
    long millis,
    List<Integer> blockedBy,
    String statement,
    String started,
    String statementStarted) {

  /// What a session is doing.
  public enum State {
    RUNNING,
    ON_DISK,
    BLOCKED,
    IN_TRANSACTION,
    IDLE
  }

  public Session {
    blockedBy = blockedBy.stream().distinct().toList();
    statement = StatementText.forDisplay(statement);
  }

  public boolean runsStatement() {
    return state != State.IN_TRANSACTION && state != State.IDLE;
  }

  /// Describes who has connected, and to which database.
  public Message who() {
    String origin = (application + " " + client).strip();
    return origin.isEmpty()
        ? Message.of("activity.who", login, database)
        : Message.of("activity.who.from", login, database, origin);
  }
}
