package futago.stage.postgresql;

import futago.command.EditFile;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Shell;
import futago.spec.FailoverSpec;
import futago.stage.Change;
import futago.stage.PlanInput;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Bounds crash recovery, which is most of a failover under load. Recovery replays the WAL written
/// since the last checkpoint began, and `max_wal_size` limits how much that is.
///
/// @param failover holds the user's target, if there is one
/// @param data the data directory
/// @param diskBytes the size of the data disk, if it is known
record RecoveryTimeTarget(FailoverSpec failover, String data, Optional<Long> diskBytes) {
  /// This gives PostgreSQL's own default of 1 GB.
  private static final int DEFAULT_SECONDS = 8;

  /// The default takes at most this fraction of a small disk.
  private static final int DISK_FRACTION = 20;

  /// Measured with `FailoverBenchmark`; see docs/benchmarks.md.
  private static final int REPLAYED_MEGABYTES_PER_SECOND = 128;

  static RecoveryTimeTarget of(PlanInput input) {
    return new RecoveryTimeTarget(
        input.spec().failover(), input.dataDirectory(), input.hosts().diskBytes());
  }

  /// Recovery also begins by flushing the data directory, by default one file at a time.
  ///
  /// @param useSyncfs whether PostgreSQL and the kernel can do that reliably in one call
  List<EditFile.Edit> settings(boolean useSyncfs) {
    return useSyncfs
        ? List.of(walSize(), new EditFile.Setting("recovery_init_sync_method", " = ", "syncfs"))
        : List.of(walSize());
  }

  /// The trailing comment repeats the value, which shows whether the user has edited the line
  /// since.
  private EditFile.Edit walSize() {
    return new EditFile.Setting("max_wal_size", " = ", size() + " # Futago set " + size());
  }

  /// The value of `max_wal_size`.
  String size() {
    return failover.recoverySeconds().orElseGet(this::defaultSeconds)
            * REPLAYED_MEGABYTES_PER_SECOND
        + "MB";
  }

  private int defaultSeconds() {
    long megabytes = (diskBytes.orElse(0L) >> 20) / DISK_FRACTION;
    return Math.clamp(megabytes / REPLAYED_MEGABYTES_PER_SECOND, 1, DEFAULT_SECONDS);
  }

  /// The probes that [#changeOfDefault] needs.
  List<Probe> probes() {
    return List.of(editedByUser(), overridden(), written());
  }

  /// Returns the change that a running cluster gets although `cluster.json` does not ask for it.
  Optional<Change> changeOfDefault(Facts facts) {
    if (isSetByUser()
        || !probes().stream().allMatch(facts::isAnswered)
        || facts.yes(editedByUser())
        || facts.yes(overridden())) {
      return Optional.empty();
    }
    return facts
        .text(written())
        .lines()
        .findFirst()
        .filter(before -> !before.replace("1GB", "1024MB").equals(size()))
        .map(before ->
            new Change(
                "max_wal_size",
                Optional.of(before),
                Optional.of(size()),
                Change.Impact.NONE,
                Optional.of(Message.of("change.note.wal-size", defaultSeconds()))));
  }

  private Probe written() {
    return Probe.text(
        "wal-size",
        "(?s).*",
        "[ ! -e %1$s ] || sed -n 's/^max_wal_size = \\([0-9]*[MG]B\\).*/\\1/p' %1$s"
            .formatted(Shell.quote(data + "/postgresql.conf")));
  }

  boolean isSetByUser() {
    return failover.recoverySeconds().isPresent();
  }

  /// Whether `postgresql.conf` has a value other than initdb's or Futago's.
  Probe editedByUser() {
    return Probe.yesOrNo(
        "wal-size-edited",
        """
        [ -e %1$s ] || exit 1
        lines=$(LC_ALL=C grep -i '^[[:blank:]]*max_wal_size[[:blank:]=]' %1$s)
        case $?:$lines in 0:*_*) ;; 1:) exit 1 ;; *) exit 2 ;; esac
        printf '%%s\\n' "$lines" | { while read -r key equals value comment; do
          case "$key $equals $value $comment" in
            'max_wal_size = 1GB ' | "max_wal_size = $value # Futago set $value") ;;
            *) exit 0 ;;
          esac
        done; exit 1; }
        """
            .formatted(Shell.quote(data + "/postgresql.conf")));
  }

  /// Whether `ALTER SYSTEM` overrides `postgresql.conf`.
  Probe overridden() {
    return Probe.yesOrNo(
        "wal-size-overridden",
        "[ -e %1$s ] || exit 1; grep -q '^max_wal_size ' %1$s"
            .formatted(Shell.quote(data + "/postgresql.auto.conf")));
  }
}
