package futago.operation.upgrade;

import futago.cluster.model.Finding;
import futago.engine.Step;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.operation.build.Site;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Upgrades PostgreSQL to a later major version. The upgrade has three parts, each of which follows
/// from the state of the replicated disk: the rehearsal, the switch, and the {@link Completion}.
///
/// @param file `cluster.json`, which gets the new version
public record MajorUpgrade(String version, Mode mode, Path file) implements UpgradeOperation {
  /// An older rehearsal says too little about today's data.
  private static final Duration REHEARSAL_VALID = Duration.ofDays(1);

  /// How far to go.
  public enum Mode {
    CHECK,
    REHEARSE,
    UPGRADE
  }

  @Override
  public String name() {
    return (mode == Mode.UPGRADE ? "upgrade " : "upgrade --rehearse ") + version;
  }

  @Override
  public Proposal whileRunning(UpgradeSite site) {
    return mode == Mode.CHECK
        ? new Proposal.Refused(Finding.of("upgrade.failed.busy"), true)
        : UpgradeOperation.super.whileRunning(site);
  }

  @Override
  public Proposal propose(UpgradeSite site)
      throws PlanningException, RemoteException, InterruptedException {
    if (mode == Mode.UPGRADE) {
      Completion.requireWritable(file);
    }
    ClusterSpec target = UpgradeSite.specWith(site.spec(), version);
    String current = site.state().version();
    if (version.equals(current)) {
      return mode == Mode.UPGRADE && site.needsCompletion()
          ? new Completion(name(), file).propose(site)
          : new Proposal.NothingToDo(Message.of("upgrade.nothing", version));
    }
    if (Double.parseDouble(version) < Double.parseDouble(current)) {
      return Proposal.refused("upgrade.refused.older", version, current);
    }
    Optional<Proposal.Refused> unsettled =
        site.withoutRedundancy().filter(Proposal.Refused::retryable);
    if (unsettled.isPresent()) {
      return unsettled.get();
    }
    Site hosts = Site.of(site.cluster());
    Obstacles obstacles = Obstacles.find(site, hosts, version);
    Optional<Finding> all = obstacles.against(mode);
    if (all.isPresent()) {
      return new Proposal.Refused(all.get(), false);
    }
    if (mode == Mode.CHECK) {
      return new Proposal.NothingToDo(Message.of("upgrade.check.passed", current, version));
    }
    List<Step> preparation =
        UpgradeSteps.of(site, hosts)
            .preparation(target, obstacles.extensions(), obstacles.installed());
    return site.state()
        .rehearsal()
        .filter(last -> mode == Mode.UPGRADE && last.version().equals(version))
        .filter(last -> last.age().abs().compareTo(REHEARSAL_VALID) < 0)
        .map(last -> switchVersion(site, preparation, last))
        .orElseGet(() -> rehearse(site, preparation));
  }

  private Proposal.Ready rehearse(UpgradeSite site, List<Step> preparation) {
    Proposal.Ready ready =
        ready(
                site,
                preparation,
                "rehearse",
                List.of(Message.of("upgrade.announce.rehearsal", version)))
            .harmless()
            .concluding(
                () -> List.of(Message.of("upgrade.done.rehearsal", site.state().version())));
    return mode == Mode.UPGRADE ? ready.followedBy(() -> Optional.of(this)) : ready;
  }

  private Proposal.Ready switchVersion(
      UpgradeSite site, List<Step> preparation, UpgradeState.Rehearsal rehearsal) {
    String current = site.state().version();
    var announcement = new ArrayList<Message>();
    announcement.add(
        Message.of("upgrade.announce.switch", current, version, rehearsal.downtimeSeconds()));
    announcement.add(Message.of("upgrade.announce.way-back", current, file.toString()));
    if (site.spec().backup().isEmpty()) {
      announcement.add(Message.of("upgrade.announce.no-backups"));
    }
    return ready(site, preparation, "upgrade", announcement)
        .confirmedByTyping(TypedConfirmation.ofCluster(site.spec()))
        .concluding(() -> List.of(Message.of("upgrade.done.switch", version)))
        .followedBy(new Completion(name(), file).after(version));
  }

  private Proposal.Ready ready(
      UpgradeSite site, List<Step> preparation, String job, List<Message> announcement) {
    List<Step> steps =
        Stream.concat(preparation.stream(), UpgradeSteps.job(job, version).stream()).toList();
    return Proposal.ready(site.plan(steps), announcement)
        .assuming(site.active(), job)
        .advising(List.of(Message.of("upgrade.advice")));
  }
}
