package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.engine.RunOptions;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.build.AlertSecrets;
import futago.operation.build.Apply;
import futago.operation.build.BuildSecrets;
import futago.operation.build.ConnectFailedException;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.Credentials;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.SpecReader;
import futago.text.Message;
import futago.ui.ask.LoginDialogs;
import futago.ui.ask.Logins;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Opens a cluster: reads its file, connects to both hosts, surveys them, and builds the plan.
/// Blocks and shows dialogs, so it must not run on the JavaFX thread.
record ClusterConnector(
    LoginDialogs dialogs,
    Logins logins,
    PlanSecrets secrets,
    BackupDialogs backups,
    AlertDialogs alerts) {

  /// @param dialogs prompts for passwords
  ClusterConnector(WindowContext context, LoginDialogs dialogs) {
    this(
        dialogs,
        new Logins(context.connector(), context.environment(), dialogs),
        new PlanSecrets(context.environment(), dialogs),
        new BackupDialogs(context, dialogs),
        new AlertDialogs(context.environment(), dialogs));
  }

  /// Thrown if a cluster cannot be opened.
  static final class NotOpenedException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient List<Message> messages;
    private final transient Optional<ClusterSpec> watchable;

    NotOpenedException(List<Message> messages) {
      this(messages, Optional.empty());
    }

    NotOpenedException(List<Message> messages, Optional<ClusterSpec> watchable) {
      super(messages.toString());
      this.messages = List.copyOf(messages);
      this.watchable = watchable;
    }

    /// The spec if the cluster can still be monitored.
    Optional<ClusterSpec> watchable() {
      return watchable;
    }

    /// The errors and their remedies, in order; empty if the user canceled.
    List<Message> messages() {
      return messages;
    }
  }

  PlannedCluster open(Path file) throws NotOpenedException, InterruptedException {
    try {
      return open(SpecReader.read(file), Optional.of(file));
    } catch (InvalidSpecException e) {
      throw new NotOpenedException(e.locatedProblems());
    }
  }

  /// Connects to the hosts of a spec, collects the secrets, and builds the plan.
  PlannedCluster open(ClusterSpec spec, Optional<Path> file)
      throws NotOpenedException, InterruptedException {
    Site site = site(spec);
    try {
      return plan(site, file);
    } catch (RemoteException e) {
      site.close();
      throw new NotOpenedException(List.of(e.userMessage(), e.remedy()));
    } catch (NotOpenedException | InterruptedException | RuntimeException e) {
      site.close();
      throw e;
    }
  }

  private PlannedCluster plan(Site site, Optional<Path> file)
      throws NotOpenedException, RemoteException, InterruptedException {
    AlertSecrets alertSecrets = alerts.resolve(site);
    var optional = new ArrayList<>(alerts.prompts(site.survey().spec(), alertSecrets));
    optional.addAll(backups.prompts(site));
    PlanSecrets.Given given = secrets.of(site, file, optional);
    var all =
        new BuildSecrets(
            given.postgres(),
            given.fencingSecrets(),
            alertSecrets.fresh(),
            backups.resolve(site, secrets.resolver()));
    Proposal.Ready proposal = new Apply(RunOptions.defaults(), all).propose(site);
    proposal
        .warnings()
        .forEach(warning -> backups.warn(site.survey().spec(), all.backups(), warning));
    return PlannedCluster.of(proposal, site, file, Optional.empty())
        .with(all.backups().repositoryCheck());
  }

  /// Connects to the hosts of a spec and surveys them.
  Site site(ClusterSpec spec) throws NotOpenedException, InterruptedException {
    return site(
        () -> Site.open((node, _, _) -> connect(spec, node), spec, Credentials.NONE, _ -> false),
        spec);
  }

  private RemoteNode connect(ClusterSpec spec, NodeSpec host) throws RemoteException {
    return logins.connect(host, spec.hosts().indexOf(host));
  }

  /// Connects to hosts and surveys them.
  interface SiteOpener {
    Site open()
        throws ConnectFailedException, RemoteException, InterruptedException, PlanningException;
  }

  /// Opens a site, and converts each kind of failure to messages for the user.
  static Site site(SiteOpener opener, ClusterSpec spec)
      throws NotOpenedException, InterruptedException {
    try {
      return opener.open();
    } catch (ConnectFailedException e) {
      throw new NotOpenedException(
          e.failures().stream()
              .flatMap(failure -> Stream.of(failure.userMessage(), failure.remedy()))
              .toList(),
          e.failures().size() == 1 ? Optional.of(spec) : Optional.empty());
    } catch (RemoteException e) {
      throw new NotOpenedException(List.of(e.userMessage(), e.remedy()));
    } catch (PlanningException e) {
      throw new NotOpenedException(
          e.problems(),
          Optional.of(spec).filter(_ -> e.kind() == PlanningException.Kind.NEWER_CLUSTER));
    }
  }

  /// Returns the connections of a monitored cluster. Each node is connected on demand, and
  /// reconnected after an outage.
  ClusterNodes connections(ClusterSpec spec) {
    return new ClusterNodes(
        spec,
        node -> new LockoutGuard(() -> logins.connectOnDemand(node, spec.hosts().indexOf(node))));
  }

  /// Returns on-demand connections that never prompt the user.
  ClusterNodes connectionsWithoutPrompts(ClusterSpec spec) {
    return new ClusterNodes(
        spec, node -> new LockoutGuard(() -> logins.connectWithoutPrompts(node)));
  }
}
