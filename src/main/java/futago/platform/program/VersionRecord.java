package futago.platform.program;

import futago.command.Facts;
import futago.command.Probe;
import futago.local.FutagoVersion;
import futago.platform.DrbdTools;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Which Futago has configured a node. Several files end with a comment that names it, from the
/// first program that `apply` installs to the last, so a partial `apply` shows both versions.
public final class VersionRecord {
  public static final String APPLIED_SPEC = "/var/lib/futago/applied-spec";

  private static final String PREFIX = "# Applied by Futago ";
  private static final List<String> FILES =
      List.of(DrbdTools.FUTAGO_FENCE_PEER, APPLIED_SPEC, BackupProgram.PATH, AlertProgram.PATH);
  private static final Pattern VERSION =
      Pattern.compile("(?m)^(\\d{1,6})\\.(\\d{1,6})\\.(\\d{1,6})");

  /// Prints the version of each file that exists. Futago 0.1.0 recorded none.
  public static final Probe PROBE =
      Probe.text(
          "futago-version",
          "(\\d\\S*\\n)*end",
          """
          for futago_file in %s; do
            [ -e $futago_file ] || continue
            futago_version=$(sed -n 's/^%s//p' $futago_file) || exit 2
            echo "${futago_version:-0.1.0}"
          done
          echo end
          """
              .formatted(String.join(" ", FILES), PREFIX));

  private VersionRecord() {}

  /// Returns the text for a file, with this version if the file is one of those that record it.
  public static String stamped(String path, String text) {
    return FILES.contains(path) ? text + PREFIX + FutagoVersion.CURRENT + "\n" : text;
  }

  /// Reads the answer to [#PROBE]. If the files differ, a version that is newer than this Futago
  /// counts, or else the oldest.
  public static Optional<FutagoVersion> of(Facts facts) {
    if (!facts.isAnswered(PROBE)) {
      return Optional.empty();
    }
    List<FutagoVersion> versions =
        VERSION.matcher(facts.text(PROBE)).results().map(VersionRecord::version).toList();
    return versions.stream()
        .max(FutagoVersion.ORDER)
        .filter(newest -> newest.isNewerThan(FutagoVersion.CURRENT))
        .or(() -> versions.stream().min(FutagoVersion.ORDER));
  }

  private static FutagoVersion version(MatchResult match) {
    return new FutagoVersion(
        Integer.parseInt(match.group(1)),
        Integer.parseInt(match.group(2)),
        Integer.parseInt(match.group(3)));
  }
}
