package futago.ui.databases;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.catalog.Activity;
import futago.cluster.catalog.Catalog;
import futago.cluster.catalog.Database;
import futago.cluster.catalog.RestoredTable;
import futago.cluster.catalog.ServerCertificate;
import futago.cluster.model.ClusterStatus;
import futago.cluster.sql.QueryException;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.database.RestoredRows;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationState;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Value;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The databases, logins and activity of the open cluster, and the operations on them. Nothing is
/// read until a view asks. Use on the JavaFX thread only.
public final class DatabasesModel {
  private final ClusterContext cluster;
  private final OperationModel operation;
  private final OperationModel restoredRows;
  private final Reading<Catalog> catalog;
  private final Reading<Activity> activity;
  private final Reading<List<Activity.Statement>> slowest;
  private final Reading<Tables> tables;
  private final Reading<Optional<ServerCertificate>> certificate;
  private final Value<Optional<Path>> savedCertificate = new Value<>(Optional.empty());
  private volatile Optional<String> activeNode = Optional.empty();

  /// The tables of one database.
  public record Tables(String database, List<String> names) {}

  /// @param workers creates a worker for each kind of operation
  public DatabasesModel(Supplier<OperationWorker> workers, Executor fxExecutor) {
    OperationWorker worker = workers.get();
    this.cluster = worker.cluster();
    this.operation = new OperationModel(worker);
    this.restoredRows = new OperationModel(workers.get());
    this.catalog = new Reading<>(this::server, fxExecutor);
    this.activity = new Reading<>(this::server, fxExecutor);
    this.slowest = new Reading<>(this::server, fxExecutor);
    this.tables = new Reading<>(this::server, fxExecutor);
    this.certificate = new Reading<>(this::server, fxExecutor);
    operations().forEach(this::refreshAfter);
  }

  private ActiveServer server() throws QueryException, RemoteException, InterruptedException {
    return ActiveServer.find(cluster.spec(), cluster.nodes(), activeNode);
  }

  /// Follows the status. A catalog that could not be read is read again after a failover.
  public void update(ClusterStatus status) {
    boolean hasStarted = status.groupOn().isPresent() && !status.groupOn().equals(activeNode);
    activeNode = status.groupOn();
    if (hasStarted && !catalog.problem().get().isEmpty()) {
      refresh();
    }
  }

  /// Reads the catalog again whenever an operation has run, if it has been read before.
  public void refreshAfter(OperationModel other) {
    other
        .state()
        .subscribe((before, _) -> {
          if (before.orElse(null) instanceof OperationState.Running && catalog.isWanted()) {
            refresh();
          }
        });
  }

  public void refresh() {
    catalog.load(Catalog::read);
  }

  void readActivity() {
    if (!activity.isBusy()) {
      activity.load(Activity::read);
    }
  }

  void readSlowest() {
    slowest.load(Activity::slowest);
  }

  /// Reads the names of a database's tables.
  public void readTables(String database) {
    tables.load(server -> new Tables(database, Catalog.tables(server, database)));
  }

  /// @param then receives the certificate; empty if TLS is off
  void readCertificate(Consumer<Optional<ServerCertificate>> then) {
    certificate.load(ServerCertificate::read, then);
  }

  /// Shows how a restored table differs from its original.
  void compare(RestoredTable copy) {
    Message title = Message.of("databases.compare");
    restoredRows.check(
        title,
        _ -> {
          try {
            return new OperationState.Informing(
                title, RestoredRows.describe(server(), copy), List.of());
          } catch (QueryException e) {
            return new OperationState.Impossible(
                title, List.of(Message.of("databases.not-compared", e.getMessage())));
          }
        });
  }

  /// Proposes an operation on the Databases page.
  void propose(String title, Operation task) {
    operation.propose(Message.of(title), task);
  }

  public List<OperationModel> operations() {
    return List.of(operation, restoredRows);
  }

  OperationModel operation() {
    return operation;
  }

  OperationModel restoredRows() {
    return restoredRows;
  }

  Optional<String> activeNode() {
    return activeNode;
  }

  ClusterSpec spec() {
    return cluster.spec();
  }

  LocalDateTime now() {
    return LocalDateTime.ofInstant(cluster.clock().instant(), ZoneId.systemDefault());
  }

  public Reading<Catalog> catalog() {
    return catalog;
  }

  /// Returns the names in the last catalog that was read.
  public List<String> databaseNames() {
    return catalog.value().get().stream()
        .flatMap(each -> each.databases().stream())
        .map(Database::name)
        .toList();
  }

  public Reading<Tables> tables() {
    return tables;
  }

  Reading<Activity> activity() {
    return activity;
  }

  Reading<List<Activity.Statement>> slowest() {
    return slowest;
  }

  Reading<Optional<ServerCertificate>> certificate() {
    return certificate;
  }

  /// The file that the connection strings name.
  Value<Optional<Path>> savedCertificate() {
    return savedCertificate;
  }
}
