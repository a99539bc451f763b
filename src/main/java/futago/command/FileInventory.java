package futago.command;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Compares many text files with two processes, whereas [FileScripts#stateOf(WriteFile)] needs
/// three for each file.
public record FileInventory(List<WriteFile> files) {
  private static final String SEPARATOR = "  ";

  /// Leaves out secrets, whose digests must stay on the node, and uploads.
  public FileInventory {
    files = files.stream().filter(file -> file.content() instanceof Content.Text).toList();
  }

  public Probe probe() {
    List<String> paths = files.stream().map(WriteFile::path).distinct().toList();
    return Probe.unchecked(
        "file-inventory",
        """
        set --
        for file in %s; do
          if [ -f "$file" ]; then set -- "$@" "$file"; elif [ ! -e "$file" ]; then echo "absent  $file"; fi
        done
        [ $# = 0 ] || { sha256sum -- "$@" && stat -L -c '%%U:%%G %%a  %%n' -- "$@"; }
        """
            .formatted(Shell.quote(paths)));
  }

  /// Returns what the files' own probes would have answered, by probe name. A file about which the
  /// output is not conclusive is left out.
  public Map<String, Facts.Answer> answers(Facts.Answer inventory) {
    if (!inventory.yes()) {
      return Map.of();
    }
    Map<String, List<String>> findingsByPath =
        inventory
            .output()
            .lines()
            .map(line -> line.split(SEPARATOR, 2))
            .filter(fields -> fields.length == 2)
            .collect(
                Collectors.groupingBy(
                    fields -> fields[1],
                    Collectors.mapping(fields -> fields[0], Collectors.toList())));
    var answers = new HashMap<String, Facts.Answer>();
    for (WriteFile file : files) {
      stateOf(file, findingsByPath.getOrDefault(file.path(), List.of()))
          .ifPresent(
              state -> answers.put(FileScripts.stateOf(file).name(), new Facts.Answer(0, state)));
    }
    return Map.copyOf(answers);
  }

  /// @param findings `absent`, or the digest followed by the owner and mode
  private static Optional<String> stateOf(WriteFile file, List<String> findings) {
    if (findings.equals(List.of("absent"))) {
      return Optional.of("absent");
    }
    if (findings.size() != 2 || !findings.getFirst().matches("[0-9a-f]{64}")) {
      return Optional.empty();
    }
    if (!findings.getFirst().equals(FileScripts.sha256(file.content().bytes()))) {
      return Optional.of("differs");
    }
    return Optional.of(findings.getLast().equals(FileScripts.ownerAndMode(file)) ? "same" : "mode");
  }
}
