package futago.platform;

import futago.command.Shell;
import futago.command.Template;
import futago.spec.ClusterSpec;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Text and invocation of `futago-disk`, the node program that finds the data disk by its identity
/// (`installer-resources/disk`). The shell commands also work on a node without the program, where
/// the name in `cluster.json` is all that is known.
public final class DiskProgram {
  /// The program is stored with the node's state, because the disk must still be found after
  /// `futago remove` has kept the data. It is run through `bash`, because `/var` can be `noexec`.
  public static final String PATH = "/var/lib/futago/futago-disk";

  /// The file that holds the disk's identity.
  public static final String RECORD = "/var/lib/futago/data-disk";

  /// A `sed` expression that gives DRBD's resource file the disk name of `cluster.json` again.
  public static final String RESTORE_NAME = "s/disk .*; # cluster.json: //";

  /// The shell word for the device that [#locate] has found.
  public static final String LOCATED = "\"$disk\"";

  private DiskProgram() {}

  public static String text(ClusterSpec spec) {
    String parts =
        Stream.of("identity", "search", "resource")
            .map(part -> Template.render("disk/" + part + ".sh", Map.of()))
            .collect(Collectors.joining("\n"));
    return Template.render(
        "disk/futago-disk.sh",
        Map.of(
            "resource",
            Shell.quote(spec.drbd().resource()),
            "minor",
            spec.drbd().minor(),
            "record",
            RECORD,
            "parts",
            parts));
  }

  /// Returns shell commands that set `$disk` to the device that a name in `cluster.json` stands
  /// for. That is the name itself unless the data disk is found.
  public static String locate(String name) {
    return """
    disk=%1$s; [ ! -e %2$s ] || disk=$(bash %2$s path "$disk") || exit 2
    case $disk in /*) ;; *) exit 2 ;; esac
    """
        .formatted(Shell.quote(name), PATH);
  }

  /// Returns a shell command that prints one of the results that `disk/search.sh` lists.
  public static String search(String name) {
    return "if [ -e %1$s ]; then bash %1$s search %2$s; else echo unrecorded; fi"
        .formatted(PATH, Shell.quote(name));
  }

  /// Returns a shell command that calls the program, and succeeds on a node without it.
  ///
  /// @param words the verb and its arguments, quoted for the shell
  public static String callIfInstalled(String words) {
    return "{ [ ! -e %1$s ] || bash %1$s %2$s; }".formatted(PATH, words);
  }
}
