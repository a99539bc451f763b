package futago.platform;

import futago.command.Probe;
import futago.command.Shell;
import java.time.Instant;
import java.util.Optional;

/// Probes for the history of a node's replicated data, which the user needs before discarding one
/// side of a split brain.
public final class DataHistory {
  /// Prints the time of the last DRBD disconnect. The kernel log has it in seconds since boot, so a
  /// reboot loses it. DRBD 9 names the peer before the colon.
  private static final String DISCONNECT_TIME =
      """
      at=$(dmesg | grep -E "drbd $resource[: ].*conn\\( [CSPVAB][A-Za-z]* -> [TBNPD]" | tail -n 1 | sed -n 's/^\\[ *\\([0-9]*\\)\\..*/\\1/p')
      read -r up rest < /proc/uptime
      [ -z "$at" ] || echo $(($(date +%s) - ${up%%.*} + at))
      """;

  /// Prints the last write time from the ext4 superblock (`s_wtime`, at 1024 + 0x30), provided that
  /// the magic number is at 0x38. The field is rarely updated while mounted, but always on unmount.
  /// The page cache is dropped first, because it does not see DRBD's writes.
  private static final String LAST_WRITE_TIME =
      """
      [ ! -b "$disk" ] || blockdev --flushbufs "$disk" || exit
      set -- $(dd if="$disk" bs=4096 count=1 2>/dev/null | od -An -t u1 -j 1072 -N 10)
      [ "$9 ${10}" != '83 239' ] || echo $(($1 + 256 * ($2 + 256 * ($3 + 256 * $4))))
      """;

  private DataHistory() {}

  /// Queries a running DRBD resource for its generation identifiers; {@link DrbdGenerations#parse}
  /// parses the output.
  ///
  /// @param resource the DRBD resource name
  public static Probe generations(String resource) {
    return Probe.unchecked("drbd.generations", "drbdadm get-gi " + Shell.quote(resource));
  }

  /// Queries when the peer disconnected; {@link #time} parses the output.
  ///
  /// @param resource the DRBD resource name
  public static Probe disconnectTime(String resource) {
    return Probe.unchecked("parted", "resource=" + Shell.quote(resource) + "\n" + DISCONNECT_TIME);
  }

  /// Queries the last recorded write to the file system; {@link #time} parses the output.
  ///
  /// @param disk DRBD's backing device or its image file, as named in `cluster.json`
  public static Probe lastWriteTime(String disk) {
    return Probe.unchecked("written", DiskProgram.locate(disk) + LAST_WRITE_TIME);
  }

  /// Parses a time reported by a node's own clock; empty if the node could not determine it.
  public static Optional<Instant> time(String answer) {
    String seconds = answer.strip();
    return seconds.matches("[1-9]\\d{0,10}")
        ? Optional.of(Instant.ofEpochSecond(Long.parseLong(seconds)))
        : Optional.empty();
  }
}
