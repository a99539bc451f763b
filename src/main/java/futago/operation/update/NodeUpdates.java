package futago.operation.update;

import futago.text.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is pending on one node.
///
/// @param packages the packages that the rolling update installs, security updates first
/// @param keptBack the packages that are left alone, because updating them would remove others
/// @param reboot whether the node needs a reboot now or after the update
/// @param restart whether Corosync, Pacemaker or PostgreSQL runs a program that has been replaced
/// @param interrupted whether an installation has failed or was interrupted
/// @param inProgress whether Futago has begun to update the node and has not finished
/// @param drbdSeries the major version of the loaded DRBD module
/// @param pgBackRest the pending pgBackRest update, if it has to match a repository host
/// @param repositoryVersion the pgBackRest version of the repository host, if it has answered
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
    Optional<String> repositoryVersion) {

  public NodeUpdates {
    packages = List.copyOf(packages);
    keptBack = List.copyOf(keptBack);
  }

  /// Parses the output of the survey script.
  ///
  /// @param hasRepositoryHost whether backups go to a pgBackRest host
  static NodeUpdates parse(String node, String output, boolean hasRepositoryHost) {
    List<String> lines = output.lines().toList();
    Map<Boolean, List<PackageUpdate>> byPinned =
        values(lines, "package")
            .map(value -> value.split(" ", -1))
            .filter(words -> words.length == 4)
            .map(
                words ->
                    new PackageUpdate(
                        words[0],
                        Optional.of(words[1]).filter(version -> !version.equals("-")),
                        words[2],
                        words[3].equals("security")))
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
        values(lines, "kept").toList(),
        lines.contains("reboot"),
        lines.contains("restart"),
        lines.contains("interrupted"),
        lines.contains("in-progress"),
        values(lines, "drbd").findFirst(),
        byPinned.get(true).stream().findFirst(),
        values(lines, "repository").findFirst());
  }

  private static Stream<String> values(List<String> lines, String code) {
    return lines.stream()
        .filter(line -> line.startsWith(code + " "))
        .map(line -> line.substring(code.length() + 1));
  }

  /// Whether the node must leave the cluster to be updated.
  public boolean needsMaintenance() {
    return !packages.isEmpty() || reboot || restart || interrupted;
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
    pgBackRest.map(this::describePgBackRest).ifPresent(notes::add);
    return notes;
  }

  private Message describePgBackRest(PackageUpdate update) {
    String version = update.upstreamVersion();
    if (repositoryVersion.isEmpty()) {
      return Message.of("updates.note.pgbackrest-unknown", node, version);
    }
    return canUpdatePgBackRest()
        ? Message.of("updates.note.pgbackrest", node, version)
        : Message.of("updates.note.pgbackrest-held", node, version, repositoryVersion.get());
  }
}
