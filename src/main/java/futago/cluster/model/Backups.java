package futago.cluster.model;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import futago.platform.program.BackupProgram;
import futago.platform.program.CorruptCopy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The state of the cluster's backups, as the nodes report it. All times are by the nodes' clocks.
///
/// @param to the backup repository
/// @param lacking the nodes on which backups are not set up
/// @param clocks the current time on each node that reported its backup state
/// @param activeNode the active node, which is the source of the following components, except for
///   restore drills and copies; empty if it did not report
/// @param made the backups, oldest first
/// @param archived the time up to which WAL is in the repository
/// @param waitingSince when the oldest WAL segment that is not yet archived was completed
/// @param troubles the operations that are currently failing
/// @param proven the time of the last successful restore drill
/// @param replaced the directories that hold the data that restores have replaced
/// @param copies the nodes that have a restored copy next to the live database
/// @param readOnly whether the cluster was restored from the repository and does not write to it
/// @param foreign the labels of backups that another cluster has written to the repository
/// @param corrupt the labels of backups in which pgBackRest found pages with a wrong checksum
/// @param damaged the labels of backups with a file that is missing or has changed
/// @param periods the periods in which the active node's clock has run without being set, oldest
///   first; empty if there is only one
/// @param interruption set if a restore of all databases has not reached its end
/// @param unlogged up to twenty unlogged tables, whose rows are in no backup
/// @param corruptCopy the copy that a restore has kept instead of putting it into service
/// @param offsite empty unless the spec has an off-site copy
public record Backups(
    String to,
    List<String> lacking,
    Map<String, Instant> clocks,
    Optional<String> activeNode,
    List<Backup> made,
    Optional<Instant> archived,
    Optional<Instant> waitingSince,
    List<Gap> gaps,
    List<Trouble> troubles,
    Optional<Instant> proven,
    List<String> replaced,
    List<String> copies,
    boolean readOnly,
    List<String> foreign,
    List<String> corrupt,
    List<String> damaged,
    List<Span> periods,
    Optional<Interruption> interruption,
    List<String> unlogged,
    Optional<CorruptCopy> corruptCopy,
    Space space,
    Vault vault,
    Optional<Offsite> offsite) {

  /// A restore of all databases that has not reached its end.
  ///
  /// @param isFinished whether the restored data is in service
  /// @param target the recovery target, as `futago-backup` has stored it
  public record Interruption(@JsonProperty("finished") boolean isFinished, String target) {}

  /// What the witness says about the off-site copy.
  ///
  /// @param isSetUp whether the witness has reported on it
  /// @param copied the time up to which the last complete copy has the repository's files
  /// @param error why the last attempt failed
  /// @param overdueSince set if no copy has been completed for too long
  /// @param isUnrotated whether one disk has been connected for too long
  public record Offsite(
      @JsonProperty("setUp") boolean isSetUp,
      Optional<Instant> copied,
      Optional<String> error,
      Optional<Instant> overdueSince,
      @JsonProperty("unrotated") boolean isUnrotated) {}

  /// What the witness says about the backups that it protects. All is empty for other repositories.
  ///
  /// @param attempt when protected files were deleted or changed, by the witness's clock
  /// @param stoppedSince since when the witness has not checked the files
  /// @param shortage set if the backup disk will not last for four weeks
  public record Vault(
      Optional<Instant> attempt, Optional<Instant> stoppedSince, Optional<Shortage> shortage) {}

  /// The free and the needed space on a disk, in bytes.
  public record Shortage(long free, long needed) {}

  /// The room for a temporary copy, in bytes.
  ///
  /// @param copyBytes what a copy of the last backup needs; 0 if that is unknown
  /// @param systemDisks the room on each node that has reported it
  /// @param tightDataDisk the room on the data disk, if such a copy will soon not fit there
  public record Space(long copyBytes, Map<String, Long> systemDisks, Optional<Long> tightDataDisk) {
    public boolean exceedsSystemDisk(String node) {
      return systemDisks.getOrDefault(node, Long.MAX_VALUE) <= copyBytes;
    }
  }

  /// One backup.
  ///
  /// @param bytes the size of the database
  /// @param stored the size in the repository, in bytes
  public record Backup(String label, Instant began, Instant ended, long bytes, long stored) {
    /// Whether this is a full backup, which depends on no other backup.
    public boolean full() {
      return label.endsWith("F");
    }
  }

  /// A period for which the archive has no usable WAL.
  ///
  /// @param cause `dropped`, `missed`, `parted`, `restored` or `upgraded`
  public record Gap(Instant from, Instant to, String cause) {}

  /// A backup operation that is failing.
  ///
  /// @param work `archive`, `list`, `backup` or `drill`
  /// @param words the error message of the failing program
  public record Trouble(String work, String node, Instant since, String words) {}

  /// A range of possible recovery targets, including both ends.
  public record Span(Instant from, Instant to) {
    public boolean has(Instant target) {
      return !target.isBefore(from) && !target.isAfter(to);
    }

    private Optional<Span> within(Span other) {
      var common =
          new Span(
              Collections.max(List.of(from, other.from)), Collections.min(List.of(to, other.to)));
      return Optional.of(common).filter(_ -> common.has(common.from));
    }
  }

  /// Whether the repository is on the machine with that address.
  public boolean areOn(String address) {
    return isOn(to, address);
  }

  /// Whether a repository's URL names that address.
  public static boolean isOn(String repository, String address) {
    return repository.matches("\\w+://([^/]*@)?\\[?" + Pattern.quote(address) + "]?([:/].*)?");
  }

  /// The current time on the active node.
  public Optional<Instant> now() {
    return activeNode.map(clocks::get);
  }

  /// The current failure of the given operation, if any.
  public Optional<Trouble> failureOf(String work) {
    return troubles.stream().filter(each -> each.work().equals(work)).findFirst();
  }

  /// Whether the repository answered when it was last asked for its backups. If not, [#made] is
  /// only what it held before.
  @JsonIgnore
  public boolean isReadable() {
    return failureOf("list").isEmpty();
  }

  /// Since when WAL has been waiting to be archived; empty unless the delay is too long.
  public Optional<Instant> lagging() {
    return waitingSince.filter(
        since -> now().filter(since.plus(BackupProgram.MAX_ARCHIVE_DELAY)::isBefore).isPresent());
  }

  /// The recovery targets that a backup can reach, up to the next WAL gap. While archiving works,
  /// the range extends to the current time, because a restore first archives the remaining WAL.
  public Optional<Span> recoveryRanges(Backup backup) {
    boolean archivingStalled = failureOf("archive").isPresent() || lagging().isPresent();
    Instant from = backup.ended().plusSeconds(1);
    return Stream.concat(
            (archivingStalled ? archived : now()).stream(),
            gaps.stream().filter(gap -> gap.to().isAfter(backup.began())).map(Gap::from))
        .min(Comparator.naturalOrder())
        .filter(end -> !end.isBefore(from) && !damaged.contains(backup.label()))
        .map(end -> new Span(from, end));
  }

  /// All ranges that can be restored now, oldest first. A restore can still be tried while the
  /// repository counts as unreadable, because it might have just returned.
  public List<Span> recoveryRanges() {
    var spans = new ArrayList<Span>();
    made.stream()
        .filter(_ -> isReadable())
        .flatMap(backup -> recoveryRanges(backup).stream())
        .flatMap(this::withinPeriods)
        .sorted(Comparator.comparing(Span::from))
        .forEach(span -> {
          if (spans.isEmpty() || !spans.getLast().has(span.from())) {
            spans.add(span);
          } else if (!spans.getLast().has(span.to())) {
            spans.add(new Span(spans.removeLast().from(), span.to()));
          }
        });
    return spans;
  }

  private Stream<Span> withinPeriods(Span span) {
    return periods.isEmpty()
        ? Stream.of(span)
        : periods.stream().flatMap(period -> span.within(period).stream());
  }

  /// The [#periods] in which the clock has shown that time. There are several if it was set back.
  public List<Span> periodsWith(Instant target) {
    return periods.stream().filter(period -> period.has(target)).toList();
  }

  /// The latest backup that can reach the recovery target.
  public Optional<Backup> baseBackupFor(Instant target) {
    return made.reversed().stream()
        .filter(backup ->
            recoveryRanges(backup).stream()
                .flatMap(this::withinPeriods)
                .anyMatch(span -> span.has(target)))
        .findFirst();
  }

  /// Whether a restore to the given time can be attempted. A read-only cluster keeps no list of
  /// backups, so only its node can decide.
  ///
  /// @param occurrence which of [#periodsWith] is meant, from 1; 0 if the user has not said
  public boolean canTryRestoreTo(Instant target, int occurrence) {
    int occurrences = periodsWith(target).size();
    boolean isClear = occurrences < 2 || (occurrence > 0 && occurrence <= occurrences);
    return readOnly() || (isClear && baseBackupFor(target).isPresent());
  }

  /// The label of [#baseBackupFor]; empty if the node has to choose the backup.
  public Optional<String> labelFor(Instant target) {
    return baseBackupFor(target)
        .filter(_ -> !readOnly() && periodsWith(target).size() < 2)
        .map(Backup::label);
  }

  /// The first backup after a gap. One that a wrong clock has dated too late does not count.
  public Optional<Backup> after(Gap gap) {
    return made.reversed().stream()
        .filter(backup -> now().filter(backup.began()::isAfter).isEmpty())
        .takeWhile(backup -> !gap.to().isAfter(backup.began()))
        .reduce((_, earlier) -> earlier);
  }
}
