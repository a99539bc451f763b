package futago.cluster.reading;

import futago.cluster.model.DataDisk;
import futago.command.Probe;
import futago.command.Shell;
import futago.platform.program.StorageProgram;
import futago.spec.DrbdSpec;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads the state of the replicated file system on the node that has mounted it. The free space is
/// read without `futago-storage`, so that a full disk is also reported on an older cluster.
final class DataDiskQuery {
  private static final Pattern SPACE =
      Pattern.compile("(?m)^space (\\d{1,6}) (\\d{1,12}) (\\d{1,12})$");
  private static final Pattern GROWING = Pattern.compile("(?m)^growing\t(\\d{1,18})$");
  private static final Pattern RESERVE = Pattern.compile("(?m)^reserve\t(held|released|absent)$");
  private static final Pattern VERIFIED =
      Pattern.compile("(?m)^verified\t(\\d{1,11})\t(\\d{1,15})$");
  private static final Pattern KEPT = Pattern.compile("(?m)^kept\t(\\d+)$");
  private static final Pattern INTERRUPTED =
      Pattern.compile("(?m)^interrupted\t(upgrade|rollback|switched|import|source-closed)\t(.+)$");
  private static final Pattern REPLAY = Pattern.compile("(?m)^replay\t(\\d{1,18})$");

  private DataDiskQuery() {}

  /// The directory in `/sys` exists exactly while ext4 is mounted from the device. The timeouts
  /// cover a disk that hangs.
  static Probe probe(DrbdSpec drbd) {
    return Probe.unchecked(
        "data-disk",
        """
        if [ -d /sys/fs/ext4/drbd%1$d ] && mountpoint -q %2$s; then
          timeout -k 1 2 stat -f -c 'space %%S %%b %%a' %2$s
          [ ! -x %3$s ] || timeout -k 1 4 %3$s state
        fi\
        """
            .formatted(drbd.minor(), Shell.quote(drbd.mount()), StorageProgram.PATH));
  }

  /// Empty if the node has not mounted the file system.
  ///
  /// @param isLocked whether an operation is running, which might still finish its own work
  static Optional<DataDisk> parse(String answer, boolean isLocked) {
    return find(SPACE, answer)
        .map(space ->
            new DataDisk(
                number(space, 1) * number(space, 2),
                number(space, 1) * number(space, 3),
                find(GROWING, answer).map(line -> number(line, 1)),
                find(RESERVE, answer)
                    .map(line -> line.group(1).toUpperCase(Locale.ROOT))
                    .map(DataDisk.Reserve::valueOf),
                find(VERIFIED, answer).map(DataDiskQuery::verification),
                find(REPLAY, answer).map(line -> number(line, 1)),
                find(KEPT, answer).map(line -> line.group(1)),
                isLocked ? List.of() : interruptions(answer)));
  }

  private static List<DataDisk.Interruption> interruptions(String answer) {
    return INTERRUPTED
        .matcher(answer)
        .results()
        .map(line ->
            new DataDisk.Interruption(
                DataDisk.Interruption.Kind.valueOf(
                    line.group(1).replace('-', '_').toUpperCase(Locale.ROOT)),
                line.group(2)))
        .toList();
  }

  private static DataDisk.Verification verification(MatchResult line) {
    return new DataDisk.Verification(Instant.ofEpochSecond(number(line, 1)), number(line, 2));
  }

  private static Optional<MatchResult> find(Pattern line, String answer) {
    return line.matcher(answer).results().findFirst();
  }

  private static long number(MatchResult line, int group) {
    return Long.parseLong(line.group(group));
  }
}
