package futago.platform.program;

import futago.command.Content;
import futago.command.Run;
import futago.command.Shell;
import futago.platform.Platform;
import futago.platform.Superuser;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Files and invocation of `futago-storage`, the node program that maintains the data disk
/// (`installer-resources/storage`).
public record StorageProgram(ClusterSpec spec, Platform platform) {
  public static final String PATH = "/usr/local/sbin/futago-storage";
  public static final String PARTS_DIRECTORY = "/usr/local/lib/futago-storage";
  public static final String MAIN = "futago-storage.sh";

  /// Precedes the real `drbdmeta` in the search path, so that the program runs when Pacemaker or
  /// `drbdadm` starts DRBD. If the wrapper is bypassed, the next night's verification finds the
  /// differences.
  public static final String DRBDMETA_WRAPPER = "/usr/local/sbin/drbdmeta";

  /// The files that the main script loads, in the order of writing. `common.sh` comes last, because
  /// the parts that are being replaced might still need its earlier functions.
  public static final List<String> PARTS =
      Stream.of(
              "cluster clock uptime drbd space scratch job wal-size settings reserve extend resync tidy interrupted room usage state verify checksums repair metadata common"
                  .split(" "))
          .map(part -> part + ".sh")
          .toList();

  /// The data disk counts as full when fewer bytes than this are available to postgres: two WAL
  /// segments.
  public static final long FULL_BYTES = 32L << 20;

  /// The text of one of the program's files.
  public String text(String file) {
    return NodeLibrary.render(
        "storage",
        file,
        spec,
        Map.of(
            "programs",
            Shell.quote(platform.postgresqlPrograms(spec.postgresql().version())),
            "port",
            spec.postgresql().port(),
            "version",
            Shell.quote(spec.postgresql().version()),
            "superuser",
            Superuser.functions(),
            "deallocates",
            spec.nodes().stream().map(spec::diskOf).noneMatch(DiskSpec.Image.class::isInstance),
            "resyncKib",
            spec.drbd().resyncBytesPerSecond() >> 10,
            "full",
            FULL_BYTES));
  }

  /// Calls the installed program. A node without it reports the failure `not-installed`.
  public static Run call(String verb, String... arguments) {
    return Run.script(
        "[ -x \"$1\" ] || { printf 'failed\\tnot-installed\\t-\\n'; exit 1; }; exec \"$@\"",
        Stream.concat(Stream.of(PATH, verb), Stream.of(arguments)).toList());
  }

  /// Calls the program even if it is not installed, by sending it along. A cluster of an older
  /// release cannot finish an upgrade while its disk is full.
  public Run callAnywhere(String verb, String argument) {
    String script =
        Stream.concat(PARTS.stream(), Stream.of(MAIN))
            .map(this::text)
            .collect(Collectors.joining());
    return Run.asRoot("bash", "-s", "--", verb, argument).withInput(new Content.Text(script));
  }
}
