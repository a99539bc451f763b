package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.operation.build.AlertSecrets;
import futago.operation.build.ConnectFailedException;
import futago.operation.build.HostSurvey;
import futago.operation.build.IncompatibleSpecException;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.remote.ssh.Credentials;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.SpecReader;
import futago.text.Message;
import futago.ui.ask.LoginDialogs;
import futago.ui.ask.Logins;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Opens a cluster: reads its file, connects to both hosts, surveys them, and builds the plan.
/// Blocks and shows dialogs, so it must not run on the JavaFX thread.
record ClusterConnector(
    Logins logins, PlanSecrets secrets, BackupDialogs backups, AlertDialogs alerts) {

  /// @param dialogs prompts for passwords
  ClusterConnector(WindowContext context, LoginDialogs dialogs) {
    this(
        new Logins(context.connector(), context.environment(), dialogs),
        new PlanSecrets(context.environment(), dialogs),
        new BackupDialogs(context, dialogs),
        new AlertDialogs(context.environment()));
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

    /// The spec if one node is reachable, so that the cluster can still be monitored.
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
      throw new NotOpenedException(problems(e));
    }
  }

  /// Returns a spec's validation problems, each with its location.
  static List<Message> problems(InvalidSpecException bad) {
    return bad.problems().stream()
        .map(problem -> Message.of("ui.open.problem", problem.location(), problem.message()))
        .toList();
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
    Secret postgres = given.postgres();
    Site withAlerts = site.withAlerts(alertSecrets.fresh());
    return new PlannedCluster(
        backups.plan(
            site, found -> withAlerts.installation(postgres, given.fencingSecrets(), found)),
        site.nodes(),
        postgres.isEmpty() ? Set.of() : Set.of(postgres),
        file,
        site::close,
        Optional.empty());
  }

  /// Connects to the hosts of a spec and surveys them.
  Site site(ClusterSpec spec) throws NotOpenedException, InterruptedException {
    return site(
        () -> Site.open((node, _, _) -> logins.connect(node), spec, Credentials.NONE, _ -> false),
        spec);
  }

  /// Connects to hosts and surveys them.
  interface SiteOpener {
    Site open()
        throws ConnectFailedException,
            RemoteException,
            InterruptedException,
            HostSurvey.UnsupportedHostException,
            IncompatibleSpecException;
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
    } catch (IncompatibleSpecException e) {
      throw new NotOpenedException(problems(e.problems()));
    } catch (HostSurvey.UnsupportedHostException e) {
      throw new NotOpenedException(List.of(e.userMessage()));
    }
  }

  /// Returns the connections of a monitored cluster. Each node is connected on demand, and
  /// reconnected after an outage.
  ClusterNodes connections(ClusterSpec spec) {
    return new ClusterNodes(spec, node -> new LockoutGuard(() -> logins.connect(node)));
  }

  /// Returns on-demand connections that never prompt the user.
  ClusterNodes connectionsWithoutPrompts(ClusterSpec spec) {
    return new ClusterNodes(
        spec, node -> new LockoutGuard(() -> logins.connectWithoutPrompts(node)));
  }
}
