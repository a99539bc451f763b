package futago.stage.drbd;

import futago.command.Run;
import futago.command.Shell;
import futago.platform.DiskProgram;
import futago.text.Message;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Runs a destructive command only if the device is blank immediately beforehand. Minutes can pass
/// after the step's probe, and the probe might have been wrong. Three programs therefore check
/// again, one of them independent of libblkid, and all must find nothing.
final class BlankDeviceGuard {
  private static final String REQUIRE_BLANK =
      """
      stop() { echo "$1 is not blank, or nobody can tell: $2. Nothing was written to it." >&2; exit 1; }
      need() { command -v "$1" >/dev/null || { echo "$1 is missing: install the package $2. The disk was neither examined nor changed." >&2; exit 1; }; }
      need blkid util-linux; need wipefs util-linux; need dumpe2fs e2fsprogs
      seen=$(blkid -p "$1" 2>&1); [ "$?:$seen" = 2: ] || stop "$1" "blkid: $seen"
      seen=$(wipefs "$1" 2>&1); [ "$?:$seen" = 0: ] || stop "$1" "wipefs: $seen"
      seen=$(dumpe2fs -h "$1" 2>&1); case $?:$seen in 0:*) stop "$1" "dumpe2fs: $seen" ;; *'Bad magic number'*) ;; *) stop "$1" "dumpe2fs: $seen" ;; esac
      shift
      exec "$@"
      """;

  private static final String OLDER_METADATA =
      """
      case $(blkid -p "$1" 2>&1) in *'TYPE="drbd"'*) shift; exec "$@" ;; esac
      """;

  private BlankDeviceGuard() {}

  /// Returns the command, guarded by the blank check.
  ///
  /// @param device the device that the command writes to
  static Run guard(String device, String... argv) {
    return guard(REQUIRE_BLANK, device, argv);
  }

  /// Guards a command that writes DRBD metadata. It also accepts existing metadata from another
  /// DRBD series, which the command converts, keeping the data.
  ///
  /// @param device the disk's name in `cluster.json`
  static Run orOlderMetadata(String device, String... argv) {
    String locate = DiskProgram.locate(device) + "shift; set -- \"$disk\" \"$@\"\n";
    return guard(locate + OLDER_METADATA + REQUIRE_BLANK, device, argv);
  }

  private static Run guard(String script, String device, String... argv) {
    return Run.script(
            script, Stream.concat(Stream.of(device), Arrays.stream(argv)).toArray(String[]::new))
        .withBrief(Message.of("stage.brief.blank", device), Shell.quote(List.of(argv)));
  }
}
