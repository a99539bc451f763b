package futago.slide;

import futago.engine.Plan;
import futago.engine.Stage;
import futago.local.Directories;
import futago.local.PrivateFiles;
import futago.spec.NodeSpec;
import futago.text.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Exports a plan as shell scripts for running it manually: one per stage and host, plus a README
/// with their order. No script contains a secret.
public final class ScriptExport {
  /// Appears untranslated at the top of every exported file. Only files with this marker are
  /// overwritten.
  static final String MARK = "Made by Futago";

  private static final String READ_ME = "0-READ-ME-FIRST.txt";
  private static final int FIRST_LINES_BYTES = 200;

  private ScriptExport() {}

  /// Thrown if the export would overwrite files that Futago did not create. Nothing has been
  /// written.
  public static final class ForeignFilesException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient List<Path> files;

    ForeignFilesException(List<Path> files) {
      super(files.toString());
      this.files = List.copyOf(files);
    }

    /// Returns the conflicting files.
    public List<Path> files() {
      return files;
    }
  }

  /// Writes the scripts into a directory, which is created if necessary.
  ///
  /// @return the files written, in the order in which to read and run them
  /// @throws ForeignFilesException if a file that Futago did not create would be overwritten
  public static List<Path> write(Plan plan, Texts texts, Path directory)
      throws IOException, ForeignFilesException {
    Map<Path, String> files = new LinkedHashMap<>();
    List<List<Path>> order = new ArrayList<>();
    Path readMe = directory.resolve(READ_ME);
    files.put(readMe, "");
    var script = new StageScript(plan, texts);
    for (int number = 1; number <= plan.stages().size(); number++) {
      Stage stage = plan.stages().get(number - 1);
      var together = new ArrayList<Path>();
      for (NodeSpec node : plan.hostsOf(stage.steps())) {
        Path file = directory.resolve(number + "-" + stage.name() + "-" + node.name() + ".sh");
        files.put(file, script.of(number, stage, node));
        together.add(file);
      }
      order.add(together);
    }
    files.put(readMe, ScriptReadme.text(plan, order, texts));
    refuseForeign(files.keySet().stream().toList());
    Directories.create(directory);
    for (Map.Entry<Path, String> file : files.entrySet()) {
      // Only the user may read the file, because it reveals details of the hosts.
      PrivateFiles.replace(
          file.getKey(), file.getValue(), file.getKey().toString().endsWith(".sh"));
    }
    return List.copyOf(files.keySet());
  }

  private static void refuseForeign(List<Path> files) throws IOException, ForeignFilesException {
    var foreign = new ArrayList<Path>();
    for (Path file : files) {
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !isOurs(file)) {
        foreign.add(file);
      }
    }
    if (!foreign.isEmpty()) {
      throw new ForeignFilesException(foreign);
    }
  }

  private static boolean isOurs(Path file) throws IOException {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    try (var in = Files.newInputStream(file)) {
      return new String(in.readNBytes(FIRST_LINES_BYTES), StandardCharsets.UTF_8).contains(MARK);
    }
  }
}
