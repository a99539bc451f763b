package futago.computer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/// Where a user's files are on each system.
///
/// @param environment the environment variables; those of the XDG base directory specification
///   count everywhere
/// @param home the user's home directory
public record Folders(Map<String, String> environment, Path home) {
  /// Names that Windows keeps for devices.
  private static final Pattern DEVICE =
      Pattern.compile("CON|PRN|AUX|NUL|(COM|LPT)[0-9]", Pattern.CASE_INSENSITIVE);

  /// What the window remembers.
  public Path settings() {
    return futago("XDG_CONFIG_HOME", ".config");
  }

  /// The debug log, and a folder of journals and results for each cluster.
  public Path state() {
    return futago("XDG_STATE_HOME", ".local/state");
  }

  /// What can be made again.
  public Path cache() {
    return futago("XDG_CACHE_HOME", ".cache");
  }

  /// What SSH knows for all users.
  public Path ssh() {
    return Computer.HERE == Computer.WINDOWS
        ? home.resolve(environment.getOrDefault("ProgramData", "C:\\ProgramData")).resolve("ssh")
        : home.resolve("/etc/ssh");
  }

  /// Futago once had the folders of Linux on every system; where they are, they stay in use.
  private Path futago(String variable, String usual) {
    Path said = home.getFileSystem().getPath(environment.getOrDefault(variable, ""));
    if (said.isAbsolute()) {
      // The specification says that a relative path is to be ignored.
      return said.resolve("futago");
    }
    Path old = home.resolve(usual).resolve("futago");
    if (Files.exists(old)) {
      return old;
    }
    return switch (Computer.HERE) {
      case LINUX -> old;
      case MACOS -> home.resolve("Library/Application Support/Futago");
      case WINDOWS ->
          home.resolve(environment.getOrDefault("APPDATA", "AppData\\Roaming")).resolve("Futago");
    };
  }

  /// Where the files of a cluster are. A name with other characters than a cluster may have must
  /// not lead elsewhere. A name that the system cannot tell from that of a device or of another
  /// cluster, because it takes `a` for `A`, has each capital marked.
  ///
  /// @param state the folder of all clusters
  public static Path ofCluster(Path state, String cluster) {
    String name = cluster.isEmpty() ? "_" : cluster.replaceAll("[^A-Za-z0-9_-]", "_");
    Path marked = state.resolve(name.replaceAll("[A-Z]", "$0~") + "~");
    return Files.exists(marked) || isTaken(state, name) ? marked : state.resolve(name);
  }

  private static boolean isTaken(Path state, String name) {
    if (Computer.HERE == Computer.WINDOWS && DEVICE.matcher(name).matches()) {
      return true;
    }
    if (!Files.exists(state.resolve(name))) {
      return false;
    }
    try (var files = Files.list(state)) {
      return files.noneMatch(file -> file.getFileName().toString().equals(name));
    } catch (IOException unreadable) {
      return false;
    }
  }
}
