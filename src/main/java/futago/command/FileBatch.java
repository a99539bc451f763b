package futago.command;

import java.util.List;
import java.util.stream.Collectors;

/// Consecutive text files of a step, which are sent to a node in one transfer. They are written in
/// order, each as [FileScripts#write] would, and the first failure ends the command.
public record FileBatch(List<WriteFile> files) {
  public FileBatch {
    files = List.copyOf(files);
  }

  /// Returns the files that these actions begin with. A secret, a local file and a file with a
  /// validator are always sent alone.
  public static FileBatch atStartOf(List<Action> actions) {
    return new FileBatch(
        actions.stream().takeWhile(FileBatch::isPlainText).map(WriteFile.class::cast).toList());
  }

  private static boolean isPlainText(Action action) {
    return action instanceof WriteFile file
        && file.content() instanceof Content.Text
        && file.validator().isEmpty();
  }

  /// Whether the batch saves a round trip.
  public boolean hasSeveralFiles() {
    return files.size() > 1;
  }

  /// Returns the command, which prints `changed` or `unchanged` for each file that it has handled.
  /// Its input is one shell function, so a truncated transfer is a syntax error and changes
  /// nothing.
  public Run command() {
    String function =
        files.stream()
            .map(FileBatch::line)
            .collect(Collectors.joining(" &&\n", "futago_write_batch() {\n", "\n}\n"));
    return Run.script(
            ScriptParts.WRITE_TEXT + "eval \"$(cat)\" && futago_write_batch \"$1\"\n",
            FileScripts.SAVE_DIRECTORY)
        .withInput(new Content.Text(function));
  }

  private static String line(WriteFile file) {
    var content = (Content.Text) file.content();
    String size = Integer.toString(content.bytes().length);
    return "futago_write_text \"$1\" "
        + Shell.quote(
            List.of(file.path(), file.mode().owner(), file.mode().octal(), size, content.text()));
  }
}
