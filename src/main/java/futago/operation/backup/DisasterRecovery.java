package futago.operation.backup;

import futago.command.Secret;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.engine.Stage;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.SecretResolver;
import futago.operation.build.BackupAccess;
import futago.operation.build.FencingSecrets;
import futago.operation.build.OffsitePassword;
import futago.operation.build.PostgresPassword;
import futago.operation.build.Site;
import futago.operation.build.WrittenKey;
import futago.platform.program.CorruptCopy;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.OffsiteLocation;
import futago.stage.PlanInput;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupStages;
import futago.stage.backup.BackupSteps;
import futago.stage.backup.RehearsalMark;
import futago.stage.backup.RepositoryCheck;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Plans a build whose database comes from the backup repository, with its own passwords. Nothing
/// is written to the repository.
final class DisasterRecovery {
  private final RestorePoint target;
  private final Path home;
  private final boolean isRehearsal;
  private final Set<String> erase;

  /// Secrets that the front end already has, by the name of their environment variable.
  private final Map<String, Secret> known;

  /// What the user has typed, so that planning again does not prompt again.
  private final Map<Message, Secret> answers = new ConcurrentHashMap<>();

  /// Lasts only for this recovery, so that the next one asks again for what was mistyped.
  private Optional<SecretResolver> resolver = Optional.empty();

  /// @param home the directory that `~` expands to
  DisasterRecovery(
      RestorePoint target,
      Path home,
      boolean isRehearsal,
      Map<String, Secret> known,
      Set<String> erase) {
    this.erase = Set.copyOf(erase);
    this.known = Map.copyOf(known);
    this.isRehearsal = isRehearsal;
    this.target = target;
    this.home = home;
  }

  /// Proposes the recovery on hosts that have no restored database yet.
  ///
  /// @param then what follows if the database was restored
  /// @param afterFetch what follows if the backups must first come from the off-site copy; empty if
  ///   they have just come from there
  Proposal propose(BackupState state, Proposal.FollowUp then, Optional<Operation> afterFetch)
      throws PlanningException, RemoteException, InterruptedException {
    List<Message> announcement =
        List.of(state.describe(target), Message.of("backups.recovery", state.spec().name()));
    Site site = Site.of(state.cluster());
    BackupInput found = read(site, state);
    if (found.repositoryCheck() instanceof RepositoryCheck.Empty
        && state.spec().offsite().isPresent()
        && afterFetch.isPresent()) {
      return fetch(site, state, found, announcement).followedBy(() -> afterFetch);
    }
    Proposal proposal = build(site, state, found, announcement, state.corruptCopyOf(target));
    if (!(proposal instanceof Proposal.Ready ready)) {
      return proposal;
    }
    var unchanged =
        new Operation.Decided(RestoreEverything.NAME, Proposal.refused("backups.already-running"));
    return ready.followedBy(() ->
        state.readAgain().backups().replaced().equals(state.backups().replaced())
            ? Optional.of(unchanged)
            : then.next());
  }

  /// Returns the operation that builds whatever an interrupted recovery has left undone.
  Operation completion(Proposal.FollowUp then) {
    return new BackupOperation() {
      @Override
      public String name() {
        return RestoreEverything.NAME;
      }

      @Override
      public Proposal propose(BackupState state)
          throws PlanningException, RemoteException, InterruptedException {
        Site site = Site.of(state.cluster());
        Proposal proposal = build(site, state, read(site, state), List.of(), Optional.empty());
        return proposal instanceof Proposal.Ready ready
            ? ready.withoutConsent().followedBy(then)
            : proposal;
      }
    };
  }

  private synchronized SecretResolver secretsOf(BackupState state) {
    if (resolver.isEmpty()) {
      resolver = Optional.of(state.cluster().secrets().knowing(known));
    }
    return resolver.get();
  }

  private BackupInput read(Site site, BackupState state)
      throws RemoteException, InterruptedException {
    SecretResolver secrets = secretsOf(state);
    return new BackupAccess(site, secrets.environment(), home).read(rememberingPrompt(secrets));
  }

  /// Proposes to fill the new witness from the off-site copy.
  private Proposal.Ready fetch(
      Site site, BackupState state, BackupInput found, List<Message> announcement)
      throws PlanningException, InterruptedException {
    ClusterSpec spec = state.spec();
    SecretResolver secrets = secretsOf(state);
    OffsiteLocation place = spec.offsite().orElseThrow();
    Secret key = found.secrets().key();
    if (key.isEmpty()) {
      key = WrittenKey.require(secrets, place.text());
      answers.put(Message.of("backups.key.ask", spec.backup().orElseThrow().to()), key);
    }
    BackupInput input =
        found
            .withKey(key)
            .withTarget(target)
            .withOffsiteLogin(
                new BackupInput.OffsiteLogin(OffsitePassword.require(place, secrets), true));
    PlanInput hosts = site.input(PlanInput.Secrets.fresh(PostgresPassword.UNKNOWN));
    var stage = new Stage("backup", new BackupSteps(hosts, input).fromOffsiteCopy());
    return Proposal.ready(
        new Plan(spec, hosts.act(), List.of(stage)),
        Stream.concat(Stream.of(Message.of("offsite.fetch", place.text())), announcement.stream())
            .toList());
  }

  /// @param accepted the corrupt copy to put into service, which needs its own confirmation
  private Proposal build(
      Site site,
      BackupState state,
      BackupInput found,
      List<Message> announcement,
      Optional<CorruptCopy> accepted)
      throws PlanningException, InterruptedException {
    ClusterSpec spec = state.spec();
    SecretResolver secrets = state.cluster().secrets();
    if (found.repositoryCheck() instanceof RepositoryCheck.Empty) {
      return Proposal.refused(
          "backups.nothing-to-restore", spec.backup().orElseThrow().to(), spec.name());
    }
    Map<String, Secret> fenceDevices = FencingSecrets.resolve(site, RunOptions.defaults(), secrets);
    // Alerts are left out, so that a missing webhook URL cannot delay the recovery.
    Plan plan =
        site.installation(Secret.password(), fenceDevices, found.withTarget(target))
            .without("alert");
    // Hosts that already have a cluster might be production.
    if (isRehearsal && site.survey().hostFacts().applied().fields().isEmpty()) {
      plan = plan.precededBy(RehearsalMark.stage());
    }
    Plan accepting =
        accepted.map(BackupStages::acceptCorruption).map(plan::precededBy).orElse(plan);
    var tokens = new HashSet<>(erase);
    tokens.add(BackupSteps.recoveryToken(spec));
    return Proposal.ready(accepting, announcement).overwriting(tokens);
  }

  /// Repeats the last answer to a question once. If it is asked again, that answer was wrong.
  private BackupAccess.UserPrompt rememberingPrompt(SecretResolver secrets) {
    var earlier = new HashMap<>(answers);
    return question -> {
      Optional<Secret> answer = Optional.ofNullable(earlier.remove(question));
      if (answer.isEmpty()) {
        answer = secrets.prompt(question);
      }
      answer.ifPresent(secret -> answers.put(question, secret));
      return answer;
    };
  }
}
