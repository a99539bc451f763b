package futago.platform;

import futago.command.Shell;
import futago.spec.DrbdSpec;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The two supported series of DRBD's kernel module. The first line of `/proc/drbd` identifies the
/// series; drbd-utils 9 supports both.
public enum DrbdSeries {
  /// 8.4, which ships with the Linux kernel.
  EIGHT("8.4"),
  /// 9.0 and later.
  NINE("9");

  private static final Pattern VERSION = Pattern.compile("(?:version: )?([89])\\.");

  private final String title;

  DrbdSeries(String title) {
    this.title = title;
  }

  /// Parses the series from `/proc/drbd` or `modinfo -F version drbd`; empty if there is no module.
  public static Optional<DrbdSeries> of(String text) {
    Matcher version = VERSION.matcher(text);
    return version.lookingAt()
        ? Optional.of(version.group(1).equals("9") ? NINE : EIGHT)
        : Optional.empty();
  }

  /// Returns the display name.
  public String title() {
    return title;
  }

  /// Returns the command that shows the state and the resync progress of this resource. The
  /// progress of another device must not count as its own.
  public String progress(DrbdSpec drbd) {
    return this == NINE
        ? "drbdsetup status " + Shell.quote(drbd.resource())
        : "sed -n '/^ *%d: cs:/,/: cs:/p' /proc/drbd".formatted(drbd.minor());
  }

  /// Like [#progress], for a node whose series is not known.
  public static String progressOnEither(DrbdSpec drbd) {
    return EIGHT.progress(drbd) + "; " + NINE.progress(drbd);
  }

  /// Returns this series' file name for a drbd-utils handler, such as `crm-fence-peer`.
  public String handler(String name) {
    return name + (this == NINE ? ".9.sh" : ".sh");
  }
}
