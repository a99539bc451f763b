package futago.operation.replace;

import futago.cluster.health.SoftwareNotice;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.command.Probe;
import futago.command.Secret;
import futago.command.UnansweredProbeException;
import futago.engine.Plan;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.SecretResolver;
import futago.operation.TypedConfirmation;
import futago.operation.build.AlertSecrets;
import futago.operation.build.BackupAccess;
import futago.operation.build.ExpiringAddresses;
import futago.operation.build.FencingSecrets;
import futago.operation.build.HostSurvey;
import futago.operation.build.IncompatibleSpecException;
import futago.operation.build.OffsitePassword;
import futago.operation.build.PostgresPassword;
import futago.operation.build.Site;
import futago.platform.DiskProgram;
import futago.remote.RemoteException;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.stage.Change;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.Replacement;
import futago.stage.backup.BackupInput;
import futago.text.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Replaces the machines that were edited in `cluster.json` or reinstalled: a node, the witness, or
/// both.
///
/// @param home the directory that `~` expands to
/// @param erase the confirmation tokens for what may be overwritten on the new host
public record ReplaceNode(Path home, Set<String> erase) implements Operation {
  /// The survivor has the backup secrets, so the user is never asked for them.
  private static final BackupAccess.UserPrompt NO_PROMPT = _ -> Optional.empty();

  @Override
  public String name() {
    return "replace-node";
  }

  @Override
  public Proposal propose(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException {
    try {
      Site site = Site.of(cluster);
      if (!site.platform().name().hasCorosync()) {
        return Proposal.refused("replacement.heartbeat");
      }
      Optional<Replacement> replacement = site.survey().hostFacts().replacement();
      if (replacement.isPresent()) {
        return propose(cluster, site, replacement.get());
      }
      return CommonProbes.isManaged(site.survey().facts())
          ? proposeForWitness(cluster, site)
          : Proposal.refused("replacement.no-cluster");
    } catch (HostSurvey.UnsupportedHostException e) {
      if (e.kind() == PlanningException.Kind.NEWER_CLUSTER) {
        throw e;
      }
      return refused(new Finding(e.userMessage(), Message.of("replacement.same-system")));
    } catch (IncompatibleSpecException e) {
      return Proposal.refused("replacement.incompatible", e.platform().id());
    } catch (UnansweredProbeException e) {
      return refused(new Finding(e.userMessage(), Message.of("remote.untold.cure")));
    }
  }

  private Proposal proposeForWitness(ClusterContext cluster, Site site)
      throws PlanningException, RemoteException, InterruptedException {
    PlanInput.Secrets keys = PlanInput.Secrets.fresh(PostgresPassword.UNKNOWN);
    var witness = new WitnessReplacement(cluster, withAlerts(cluster, site).input(keys));
    if (!witness.isDue()) {
      return new Proposal.NothingToDo(Message.of("replacement.nothing"));
    }
    List<Finding> obstacles = witness.obstacles(site.changes());
    return obstacles.isEmpty()
        ? witness
            .propose(
                backups(cluster, site)
                    .withOffsiteLogin(OffsitePassword.resolve(site, cluster.secrets())))
            .overwriting(erase)
        : refused(obstacles);
  }

  private static Site withAlerts(ClusterContext cluster, Site site)
      throws RemoteException, InterruptedException {
    return site.withAlerts(new AlertSecrets(site, cluster.secrets().environment()).fresh());
  }

  private BackupInput backups(ClusterContext cluster, Site site)
      throws RemoteException, InterruptedException {
    return site.survey().backedUp()
        ? new BackupAccess(site, cluster.secrets().environment(), home).resolve(NO_PROMPT)
        : BackupInput.unchecked(cluster.spec());
  }

  private Proposal propose(ClusterContext cluster, Site site, Replacement replacement)
      throws PlanningException, RemoteException, InterruptedException {
    PlanInput.Secrets keys = PlanInput.Secrets.fresh(PostgresPassword.UNKNOWN);
    Probe state = Survivor.probe(site.input(keys), replacement.survivor());
    Survivor survivor =
        Survivor.parse(cluster.probe(replacement.survivor(), List.of(state)).text(state));
    var obstacles =
        new ArrayList<>(
            new Obstacles(site.input(keys), survivor, diskBytes(cluster, replacement.newcomer()))
                .all());
    if (ReplacementPlan.retiresOldNode(replacement, survivor) && obstacles.isEmpty()) {
      loginFailure(cluster, replacement).ifPresent(obstacles::add);
    }
    if (!obstacles.isEmpty()) {
      return refused(obstacles);
    }

    var fencePasswords = new HashMap<String, Secret>();
    Optional<Finding> noPassword = resolveFencePasswords(cluster, site, fencePasswords);
    if (noPassword.isPresent()) {
      return refused(noPassword.get());
    }
    PlanInput input = withAlerts(cluster, site).input(keys.withFenceDevices(fencePasswords));
    BackupInput backups = backups(cluster, site);
    if (ReplacementPlan.hasNewWitness(input, backups)) {
      backups = backups.withOffsiteLogin(OffsitePassword.resolve(site, cluster.secrets()));
    }
    Plan plan = new ReplacementPlan(cluster, input, backups, survivor).build();
    var warnings = new ArrayList<>(ExpiringAddresses.warnings(site));
    backups.lossWarning(cluster.spec()).ifPresent(warnings::add);
    return ready(cluster, plan, input, survivor, warnings);
  }

  private Proposal ready(
      ClusterContext cluster,
      Plan plan,
      PlanInput input,
      Survivor survivor,
      List<Message> warnings) {
    Replacement replacement = input.hosts().replacement().orElseThrow();
    String old = replacement.old().name();
    String newcomer = replacement.newcomer().name();
    var announcement = new ArrayList<Message>();
    announcement.add(
        Message.of(
            "replacement.announce",
            old,
            replacement.old().address(),
            newcomer,
            replacement.newcomer().address(),
            replacement.survivor().name(),
            survivor.diskBytes() >> 20));
    if (replacement.hasReached(Replacement.Progress.BEGUN)) {
      announcement.add(Message.of("replacement.announce.resume"));
    }
    if (!replacement.hasReached(Replacement.Progress.DETACHED)) {
      announcement.add(
          Message.of(
              survivor.hasPeer() ? "replacement.announce.running" : "replacement.announce.gone",
              old));
      survivor.divergenceFrom(replacement).map(Finding::what).ifPresent(announcement::add);
    }
    input
        .spec()
        .witness()
        .filter(_ -> !survivor.witnessVotes() || new WitnessMove(input).formerAddress().isPresent())
        .map(witness -> Message.of("replacement.announce.witness", witness.address()))
        .ifPresent(announcement::add);
    new WitnessMove(input).reminder().ifPresent(announcement::add);
    announcement.addAll(warnings);
    return Proposal.ready(plan, announcement)
        .confirmedByTyping(
            new TypedConfirmation(
                TypedConfirmation.Subject.NODE, old, Message.of("replacement.confirm", old)))
        .overwriting(erase)
        .concluding(() -> conclusion(cluster.status(), newcomer, old))
        .advising(List.of(Message.of("replacement.unfinished")));
  }

  /// A new machine gets the current packages, which can be newer than those of its peer.
  private static List<Message> conclusion(ClusterStatus after, String newcomer, String old) {
    return Stream.concat(
            Stream.of(Message.of("replacement.done", newcomer, old)),
            SoftwareNotice.ofPacemaker(after).stream()
                .flatMap(notice -> Stream.of(notice.what(), notice.remedy())))
        .toList();
  }

  private static Optional<Long> diskBytes(ClusterContext cluster, NodeSpec node)
      throws RemoteException, InterruptedException {
    DiskSpec disk = cluster.spec().diskOf(node);
    if (disk instanceof DiskSpec.Image image) {
      return Optional.of((long) image.sizeMiB() << 20);
    }
    Probe size =
        Probe.text(
            "disk-size",
            "\\d{0,18}",
            DiskProgram.locate(disk.backing())
                + "[ ! -b \"$disk\" ] || blockdev --getsize64 \"$disk\"");
    return Optional.of(cluster.probe(node, List.of(size)).text(size))
        .filter(bytes -> !bytes.isEmpty())
        .map(Long::valueOf)
        .or(() ->
            disk instanceof DiskSpec.Volume volume
                ? Optional.of(volume.bytes())
                : Optional.empty());
  }

  private static Optional<Finding> loginFailure(ClusterContext cluster, Replacement replacement)
      throws InterruptedException {
    NodeSpec old = OldNodeSteps.host(replacement);
    cluster.nodes().add(old);
    try {
      cluster.probe(old, List.of(CommonProbes.isRoot()));
      return Optional.empty();
    } catch (RemoteException e) {
      return Optional.of(
          Finding.of("replacement.no-login", replacement.old().name(), e.userMessage()));
    }
  }

  /// Each node stores the password of its peer's fence device, so the survivor's was lost with the
  /// old node.
  ///
  /// @param passwords receives the passwords, by node name
  /// @return why a password is unavailable
  private static Optional<Finding> resolveFencePasswords(
      ClusterContext cluster, Site site, Map<String, Secret> passwords)
      throws InterruptedException {
    Map<String, Secret> given = FencingSecrets.given(site, cluster.secrets().environment());
    for (NodeSpec node : cluster.spec().nodes()) {
      Optional<Secret> known = Optional.ofNullable(given.get(node.name()));
      if (known.isEmpty() && !site.survey().fenceDevicesWithoutSecret().contains(node)) {
        continue;
      }
      Message question = Message.of("replacement.ask.fence-password", node.name());
      var need = new SecretResolver.Need(List.of(), known, question, FencingSecrets::validate);
      switch (cluster.secrets().resolve(need)) {
        case SecretResolver.Found found -> passwords.put(node.name(), found.secret());
        case SecretResolver.Invalid _, SecretResolver.Missing _ -> {
          return Optional.of(
              Finding.of("replacement.no-fence-password", node.name(), FencingSecrets.VARIABLE));
        }
      }
    }
    return passwords.values().stream()
        .flatMap(password -> FencingSecrets.validate(password).stream())
        .findFirst()
        .map(problem ->
            new Finding(
                problem, Message.of("replacement.bad-fence-password", FencingSecrets.VARIABLE)));
  }

  private static Proposal refused(Finding why) {
    return new Proposal.Refused(why, false);
  }

  /// Refuses with all obstacles, followed by all of their remedies. If the old node has only just
  /// failed, the survivor starts the database soon.
  private static Proposal refused(List<Finding> obstacles) {
    return new Proposal.Refused(
        new Finding(
            Change.joined(obstacles.stream().map(Finding::what).toList()).orElseThrow(),
            Change.joined(obstacles.stream().map(Finding::remedy).toList()).orElseThrow()),
        obstacles.stream().allMatch(each -> each.what().key().equals("replacement.not-serving")));
  }
}
