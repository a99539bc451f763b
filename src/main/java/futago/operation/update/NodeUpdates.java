package futago.operation.update;

import futago.spec.WitnessSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What is pending on one node, or on the witness.
///
/// @param packages the packages that the rolling update installs, security updates first
/// @param keptBack the packages that are left alone, because they cannot be updated as they are
/// @param reboot whether the node needs a reboot now or after the update
/// @param restart whether Corosync, Pacemaker or PostgreSQL runs a program that has been replaced
/// @param interrupted whether an installation has failed or was interrupted
/// @param inProgress whether Futago has begun to update the node and has not finished
/// @param drbdSeries the major version of the loaded DRBD module
/// @param pgBackRest the pending pgBackRest update, if it has to match a repository host
/// @param repositoryVersion the pgBackRest version of the repository host, if it has answered
/// @param host what else affects the update
public record NodeUpdates(
    String node,
    List<PackageUpdate> packages,
    List<String> keptBack,
    boolean reboot,
    boolean restart,
    boolean interrupted,
    boolean inProgress,
    Optional<String> drbdSeries,
    Optional<PackageUpdate> pgBackRest,
    Optional<String> repositoryVersion,
    HostState host) {

  public NodeUpdates {
    packages = List.copyOf(packages);
    keptBack = List.copyOf(keptBack);
  }

  /// Parses the output of the survey script.
  ///
  /// @param hasRepositoryHost whether backups go to a pgBackRest host
  static NodeUpdates parse(String node, String output, boolean hasRepositoryHost) {
    var survey = new SurveyOutput(output.lines().toList());
    Map<Boolean, List<PackageUpdate>> byPinned =
        survey
            .records("package", 4)
            .map(words ->
                new PackageUpdate(
                    words.get(0),
                    Optional.of(words.get(1)).filter(version -> !version.equals("-")),
                    words.get(2),
                    words.get(3).equals("security")))
            .distinct()
            .sorted(
                Comparator.comparing((PackageUpdate each) -> !each.security())
                    .thenComparing(PackageUpdate::name))
            .collect(
                Collectors.partitioningBy(
                    each -> hasRepositoryHost && each.name().equals(UpdateScript.PGBACKREST)));
    return new NodeUpdates(
        node,
        byPinned.get(false),
        survey.values("kept").toList(),
        survey.has("reboot"),
        survey.has("restart"),
        survey.has("interrupted"),
        survey.has("in-progress"),
        survey.values("drbd").findFirst(),
        byPinned.get(true).stream().findFirst(),
        survey.values("repository").findFirst(),
        HostState.parse(node, survey));
  }

  /// Whether the node must leave the cluster to be updated.
  public boolean needsMaintenance() {
    return !packages.isEmpty() || reboot || restart || interrupted;
  }

  /// Returns the version that a cluster package has after the update; empty if it is not installed.
  Optional<String> finalVersion(String name) {
    return packages.stream()
        .filter(each -> each.name().equals(name))
        .map(PackageUpdate::available)
        .findFirst()
        .or(() -> Optional.ofNullable(host.clusterVersions().get(name)));
  }

  /// Whether the repository host already has the pgBackRest version that is pending here.
  boolean canUpdatePgBackRest() {
    return pgBackRest.isPresent()
        && pgBackRest.map(PackageUpdate::upstreamVersion).equals(repositoryVersion);
  }

  /// Returns one sentence on what is pending.
  public Message summary() {
    if (!packages.isEmpty()) {
      long security = packages.stream().filter(PackageUpdate::security).count();
      return Message.of(
          reboot ? "updates.node.pending-reboot" : "updates.node.pending",
          node,
          packages.size(),
          security);
    }
    if (reboot) {
      return Message.of("updates.node.reboot", node);
    }
    return Message.of(restart ? "updates.node.restart" : "updates.node.current", node);
  }

  /// Returns what else the user should know, such as packages that the update leaves alone.
  public List<Message> notes() {
    var notes = new ArrayList<Message>();
    if (interrupted || inProgress) {
      notes.add(Message.of("updates.note.unfinished", node));
    }
    if (!keptBack.isEmpty()) {
      notes.add(Message.of("updates.note.kept-back", node, String.join(", ", keptBack)));
    }
    host.obstacles().forEach(obstacle -> notes.addAll(List.of(obstacle.what(), obstacle.remedy())));
    host.rejectedKernels()
        .forEach(kernel -> notes.add(Message.of("updates.note.kernel", node, kernel)));
    pgBackRest.map(this::describePgBackRest).ifPresent(notes::add);
    return notes;
  }

  private Message describePgBackRest(PackageUpdate update) {
    String version = update.upstreamVersion();
    if (node.equals(WitnessSpec.NAME)) {
      return Message.of("updates.note.pgbackrest-witness", version);
    }
    if (repositoryVersion.isEmpty()) {
      return Message.of("updates.note.pgbackrest-unknown", node, version);
    }
    return canUpdatePgBackRest()
        ? Message.of("updates.note.pgbackrest", node, version)
        : Message.of("updates.note.pgbackrest-held", node, version, repositoryVersion.get());
  }
}
