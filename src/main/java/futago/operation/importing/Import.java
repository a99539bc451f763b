package futago.operation.importing;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.sql.QueryException;
import futago.command.FileScripts;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.operation.action.ActionGuards;
import futago.operation.importing.ImportRequest.Mode;
import futago.operation.importing.ImportState.Move;
import futago.operation.importing.ImportState.Progress;
import futago.operation.importing.catalog.CatalogReader;
import futago.operation.importing.source.DumpContents;
import futago.operation.importing.source.DumpFile;
import futago.operation.importing.source.ServerUri;
import futago.operation.importing.source.UnusableDumpException;
import futago.platform.Platform;
import futago.platform.Platforms;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.text.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Checks, rehearses, makes or cancels an import. The same request continues an interrupted one.
///
/// Close it after its last part, to end its tunnels and to delete the copy of a dump file.
public final class Import implements Operation, AutoCloseable {
  private final ImportRequest request;
  private final Optional<SourceConnector> connector;
  private final RolePasswords passwords = new RolePasswords();
  private final SchemaTrial trial = new SchemaTrial();
  private Optional<DumpContents> dump = Optional.empty();
  private Optional<Destination> scratchHost = Optional.empty();
  private boolean hasStaged;
  private boolean hasUndone;
  private ImportFindings findings;

  public Import(ImportRequest request) {
    this.request = request;
    this.findings = new ImportFindings(request.mode());
    this.connector =
        request.source() instanceof ServerUri uri
            ? Optional.of(new SourceConnector(uri, request.namedDatabases()))
            : Optional.empty();
  }

  @Override
  public String name() {
    return request.mode() == Mode.MOVE
        ? "import"
        : "import --" + request.mode().name().toLowerCase(Locale.ROOT);
  }

  /// Returns the findings of the last proposal.
  public ImportFindings findings() {
    return findings;
  }

  @Override
  public Proposal propose(ClusterContext cluster) throws RemoteException, InterruptedException {
    findings = new ImportFindings(request.mode());
    try {
      ClusterStatus status = cluster.status();
      Optional<Proposal.Refused> downgrade = ActionGuards.againstDowngrade(status);
      if (downgrade.isPresent()) {
        return downgrade.get();
      }

      if (cluster.spec().postgresql().version().equals("9.3")
          || (status.groupOn().isPresent() && !status.isManagedWithCorosync())) {
        return Proposal.refused("import.unsupported");
      }
      if (status.groupOn().isPresent()) {
        return proposeFor(Destination.of(cluster, status));
      }
      if (request.mode() == Mode.CHECK) {
        return checkWithoutCluster(cluster, status);
      }
      return new Proposal.Refused(
          Finding.of("import.no-cluster"), ActionGuards.expectsDatabase(status));
    } catch (UnusableDumpException e) {
      return refusal(e.problem());
    } catch (SourceConnector.UnreachableException e) {
      return refusal(e.problem);
    }
  }

  private Proposal refusal(Message obstacle) {
    findings.add(ImportFindings.Severity.OBSTACLE, obstacle);
    return verdict();
  }

  private Proposal verdict() {
    return findings.verdict(request.source().label());
  }

  private Proposal checkWithoutCluster(ClusterContext cluster, ClusterStatus status)
      throws UnusableDumpException,
          SourceConnector.UnreachableException,
          RemoteException,
          InterruptedException {
    ClusterSpec spec = cluster.spec();
    findings.warning(
        request.isFile() ? "import.warning.file-not-loaded" : "import.warning.not-built");
    if (request.isFile()) {
      new Staging(request, spec, dump()).check(findings);
      return verdict();
    }
    Platform platform =
        Platforms.planned(
            status.platform().or(spec::platform).orElse(PlatformName.DEBIAN_COROSYNC), spec);
    CatalogReader reader =
        connector
            .orElseThrow()
            .connectWithoutCluster(cluster, new ImportProgram(spec, platform))
            .reader();
    Optional<Transfer> _ = inspect(reader, cluster, platform, Optional.empty());
    return verdict();
  }

  private Proposal proposeFor(Destination destination)
      throws UnusableDumpException,
          SourceConnector.UnreachableException,
          RemoteException,
          InterruptedException {
    ImportState state = destination.state();
    if (request.mode() == Mode.CANCEL) {
      boolean hasLeftovers =
          state.running().isPresent()
              || state.interrupted().isPresent()
              || state.staged().isPresent();
      return hasLeftovers
          ? earlier(destination)
              .undo(ready -> ready.concluding(() -> List.of(Message.of("import.done.cancel"))))
          : new Proposal.NothingToDo(Message.of("import.nothing-to-cancel"));
    }
    Optional<Staging> staging =
        request.isFile()
            ? Optional.of(new Staging(request, destination.spec(), dump()))
            : Optional.empty();
    if (state.running().isPresent()
        && !state.running().equals(Optional.of(id()))
        && !state.running().equals(staging.map(Staging::id))) {
      return Proposal.refused("import.busy", destination.active().name());
    }
    if (state.running().isEmpty() && state.interrupted().isPresent()) {
      Move interrupted = state.interrupted().get();
      if (request.mode() != Mode.CHECK && !hasUndone) {
        return earlier(destination)
            .undo(ready -> ready.withoutConsent().followedBy(this::afterUndoing));
      }
      if (interrupted.progress() == Progress.SOURCE_STOPPED) {
        return Proposal.refused("import.interrupted", interrupted.source());
      }
    }
    Optional<Proposal> resumed = earlier(destination).continuation();
    if (request.isFile() && request.mode() == Mode.REHEARSE) {
      scratchHost = Optional.of(destination);
    }
    return resumed.isPresent() ? resumed.get() : start(destination, staging);
  }

  private Proposal start(Destination destination, Optional<Staging> staging)
      throws SourceConnector.UnreachableException, RemoteException, InterruptedException {
    destination
        .state()
        .failure()
        .ifPresent(why -> findings.warning("import.warning.last-attempt", why.what()));
    if (staging.isEmpty()) {
      SourceConnector.Connection connection = source().connect(destination);
      return transfer(destination, connection.reader(), connection.access().orElseThrow());
    }
    staging.get().check(findings);
    if (findings.hasObstacles()) {
      return verdict();
    }
    scratchHost = Optional.of(destination);
    if (!destination.state().staged().equals(Optional.of(staging.get().id()))) {
      return hasStaged
          ? Proposal.refused("import.scratch-lost")
          : proposals(destination).stage(staging.get()).followedBy(this::afterStaging);
    }
    SourceAccess access = SourceAccess.toScratchServer((DumpFile) request.source());
    try {
      return transfer(
          destination,
          CatalogReader.open(destination.session(Optional.of(access)), List.of("futago_unnamed")),
          access);
    } catch (QueryException e) {
      return refusal(Message.of("import.obstacle.catalog", e.getMessage()));
    }
  }

  private Optional<Operation> afterUndoing() {
    hasUndone = true;
    return Optional.of(this);
  }

  private Optional<Operation> afterStaging() {
    hasStaged = true;
    return Optional.of(this);
  }

  private Proposal transfer(Destination destination, CatalogReader reader, SourceAccess access)
      throws RemoteException, InterruptedException {
    ImportProgram program = destination.program();
    if (access.isTunneled()) {
      findings.warning("import.warning.tunnel", destination.active().name());
    }
    if (!new ImportSteps(destination).takesBackup()) {
      findings.warning("import.warning.no-backup");
    }
    Optional<Transfer> transfer =
        inspect(reader, destination.cluster(), program.platform(), Optional.of(destination));
    if (transfer.isPresent() && !request.isFile()) {
      trial.runIfPossible(transfer.get(), access, destination, findings);
    }
    if (transfer.isEmpty() || findings.hasObstacles() || request.mode() == Mode.CHECK) {
      return verdict();
    }
    Optional<SourceAccess> fromStandby =
        source()
            .fromStandby(
                Optional.of(access).filter(_ -> transfer.get().stopsWriters()), destination);
    return proposals(destination).transfer(transfer.get(), findings, access, fromStandby, trial);
  }

  private Optional<Transfer> inspect(
      CatalogReader reader,
      ClusterContext cluster,
      Platform platform,
      Optional<Destination> destination)
      throws RemoteException, InterruptedException {
    if (!reader.identity().superuser()) {
      connector
          .flatMap(SourceConnector::password)
          .ifPresent(password -> passwords.remember(reader.identity().role(), password));
    }
    Optional<Transfer> transfer =
        new Inspection(request, cluster, platform, destination, passwords, findings).run(reader);
    transfer
        .flatMap(each -> each.fieldsToAdd(cluster.spec().postgresql().content()))
        .ifPresent(fields -> findings.note("import.add-fields", fields));
    return transfer;
  }

  private SourceLink source() {
    return new SourceLink(request, connector);
  }

  private EarlierAttempt earlier(Destination destination) {
    return new EarlierAttempt(request, id(), destination, source());
  }

  private ImportProposals proposals(Destination destination) {
    return new ImportProposals(request, id(), destination);
  }

  /// Identifies the request on the nodes.
  private String id() {
    String source = dump.map(DumpContents::digest).orElse(request.source().label());
    return digest(
        request.mode(),
        source,
        request.namedDatabases().stream().sorted().toList(),
        request.newName());
  }

  static String digest(Object... values) {
    return FileScripts.digest(Arrays.toString(values)).substring(0, 16);
  }

  private DumpContents dump() throws UnusableDumpException {
    if (dump.isEmpty()) {
      dump = Optional.of(((DumpFile) request.source()).read());
    }
    return dump.get();
  }

  /// A job that is still running keeps its scratch server.
  @Override
  public void close() {
    connector.ifPresent(SourceConnector::close);
    try {
      if (scratchHost.isPresent()) {
        Destination host = scratchHost.get();
        host.cluster()
            .nodes()
            .get(host.active().name())
            .run(host.program().callDirectly("discard", new JobVariables()));
      }
    } catch (RemoteException _) {
      // The next import on that node deletes the files.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
