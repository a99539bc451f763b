package futago.practice.lab;

import futago.local.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The directories in which labs store their files.
///
/// @param cache images and snapshots, which are large, shared by all labs and can be rebuilt
/// @param state one directory per lab, with its keys, disks and logs
public record LabHome(Path cache, Path state) {
  /// Returns the current user's directories.
  ///
  /// @param environment environment variables: `XDG_CACHE_HOME`, `XDG_STATE_HOME`, `HOME`
  public static LabHome ofUser(Map<String, String> environment) {
    Path home =
        Path.of(environment.getOrDefault("HOME", System.getProperty("user.home"))).toAbsolutePath();
    var folders = new Folders(environment, home);
    return new LabHome(folders.cache().resolve("lab"), folders.state().resolve("lab"));
  }

  /// Returns the sorted names of all labs that have files, whether or not they are running.
  ///
  /// @throws IOException if the directory cannot be read
  public List<String> labs() throws IOException {
    if (!Files.isDirectory(state)) {
      return List.of();
    }
    try (var entries = Files.list(state)) {
      return entries
          .filter(Files::isDirectory)
          .map(entry -> entry.getFileName().toString())
          .filter(LabSettings::isName)
          .sorted()
          .toList();
    }
  }

  Path images() {
    return cache.resolve("images");
  }

  Path snapshots() {
    return cache.resolve("snapshots");
  }

  LabFiles filesOf(String lab) {
    return new LabFiles(state.resolve(lab));
  }
}
