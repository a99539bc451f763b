package futago.ui.home;

import futago.cluster.health.BackupMessages;
import futago.cluster.health.Headline;
import futago.cluster.health.ServiceState;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.Tone;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A summary of a cluster's status, for lists of clusters.
///
/// @param message the status in one sentence
/// @param findings the findings that need attention
/// @param runs whether Pacemaker is running and has resources
/// @param backup a description of the last backup, if the cluster is running
public record ClusterSummary(
    Tone tone, Message message, List<Finding> findings, boolean runs, Optional<Message> backup) {

  /// Creates a neutral summary that has only a message.
  public static ClusterSummary plain(String key) {
    return new ClusterSummary(Tone.PLAIN, Message.of(key), List.of(), false, Optional.empty());
  }

  /// Whether the cluster exists, but runs on neither node.
  public boolean isStopped() {
    return findings.stream().anyMatch(finding -> finding.kind() == Finding.Kind.STOPPED);
  }

  /// Shows the progress of an unfinished installation instead of problems. Until Pacemaker has its
  /// resources, there is no database that could be down.
  public ClusterSummary during(Optional<Message> build) {
    return build
        .filter(_ -> !runs && !findings.isEmpty())
        .map(
            progress -> new ClusterSummary(Tone.BUSY, progress, List.of(), false, Optional.empty()))
        .orElse(this);
  }

  /// Creates a summary from the headline of the cluster's page.
  ///
  /// @param status the latest status in which a node responded
  public static ClusterSummary of(Headline now, Optional<ClusterStatus> status) {
    boolean runs = status.flatMap(ClusterStatus::currentView).isPresent();
    if (!runs && now.summary().kind() == Finding.Kind.NOT_INSTALLED) {
      return plain("ui.home.unbuilt");
    }
    boolean needed = now.tone() == Tone.WARN || now.tone() == Tone.BAD;
    return new ClusterSummary(
        status
            .filter(_ -> now.tone() == Tone.BUSY && runs)
            .map(each -> ServiceState.toneOf(now, each))
            .orElse(now.tone()),
        now.summary().what(),
        Stream.concat(Stream.of(now.summary()).filter(_ -> needed), now.rest().stream()).toList(),
        status
            .flatMap(ClusterStatus::currentView)
            .filter(view -> view.primitives().findAny().isPresent())
            .isPresent(),
        status
            .filter(each -> runs && each.service().builtByFutago())
            .map(each -> BackupMessages.last(each.backups())));
  }
}
