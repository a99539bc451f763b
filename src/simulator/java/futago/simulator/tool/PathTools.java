package futago.simulator.tool;

import futago.simulator.machine.Call;
import futago.simulator.machine.FileEntry;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import futago.simulator.machine.Permissions;
import futago.simulator.machine.Tool;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Tools that inspect files and path names.
final class PathTools {
  static final Map<String, Tool> ALL =
      Map.of(
          "ls", PathTools::ls,
          "stat", PathTools::stat,
          "find", PathTools::find,
          "readlink", PathTools::readlink,
          "dirname", PathTools::dirname,
          "basename", PathTools::basename);

  private static final Pattern FIELD = Pattern.compile("%(.)");

  private PathTools() {}

  private static int ls(Call call) {
    Options options = Options.of(call, "dC");
    List<String> words = options.words().isEmpty() ? List.of(".") : options.words();
    var disk = new Disk(call);
    int status =
        disk.each(
            words.stream().sorted().toList(),
            "cannot access '%s'",
            path -> {
              if (!disk.isDirectory(path) || options.has('d')) {
                disk.get(path);
                call.out().println(path);
              } else if (words.size() > 1) {
                throw new NotModelledException();
              } else {
                List<String> names =
                    disk.list(path).stream().filter(name -> !name.startsWith(".")).toList();
                (options.has('C') ? inColumns(names) : names).forEach(call.out()::println);
              }
            });
    return status == 0 ? 0 : 2;
  }

  /// Fills the columns of an 80-character terminal from top to bottom.
  private static List<String> inColumns(List<String> names) {
    int width = names.stream().mapToInt(String::length).max().orElse(0) + 2;
    int rows = Math.ceilDiv(names.size(), Math.max(1, 80 / width));
    return IntStream.range(0, rows)
        .mapToObj(row ->
            IntStream.iterate(row, at -> at < names.size(), at -> at + rows)
                .mapToObj(at -> names.get(at) + " ".repeat(width - names.get(at).length()))
                .collect(Collectors.joining())
                .stripTrailing())
        .toList();
  }

  private static int stat(Call call) {
    Options options = Options.of(call, "Lc:f");
    String format = options.value('c').orElseThrow(NotModelledException::new);
    if (options.has('f')) {
      // Every host reports 4 GiB of free disk space.
      call.out().println(format.replace("%a", "1048576").replace("%S", "4096"));
      return 0;
    }
    var disk = new Disk(call);
    return disk.each(
        options.words(),
        "cannot statx '%s'",
        path -> {
          FileEntry entry =
              options.has('L')
                  ? disk.find(path).orElseThrow(() -> new NoSuchFileException(path))
                  : disk.get(path);
          call.out()
              .println(
                  FIELD
                      .matcher(format)
                      .replaceAll(found ->
                          Matcher.quoteReplacement(
                              field(call, path, entry, found.group(1).charAt(0)))));
        });
  }

  private static String field(Call call, String path, FileEntry entry, char letter) {
    return switch (letter) {
      case 's' -> {
        if (!entry.isFile()) {
          throw new NotModelledException();
        }
        yield Long.toString(entry.size());
      }
      case 'a' -> Integer.toOctalString(entry.mode());
      case 'n' -> path;
      case 'U' -> entry.owner();
      case 'G' -> entry.group();
      case 'Y' -> Long.toString(entry.modified().getEpochSecond());
      case 'i' -> Integer.toString(call.machine().files().inode(call.path(path)));
      default -> throw new NotModelledException();
    };
  }

  /// `find FILE... -newercm OTHER`. Simulated files have only a modification time, so it also
  /// serves as the ctime.
  private static int find(Call call) throws IOException {
    List<String> words = call.arguments();
    int end = words.indexOf("-newercm");
    if (end < 1 || end != words.size() - 2) {
      throw new NotModelledException();
    }
    var disk = new Disk(call);
    FileEntry other = disk.get(words.getLast());
    return disk.each(
        words.subList(0, end),
        "'%s'",
        path -> {
          FileEntry entry = disk.get(path);
          if (entry.isDirectory()) {
            throw new NotModelledException();
          }
          if (entry.modified().isAfter(other.modified())) {
            call.out().println(path);
          }
        });
  }

  /// Prints the canonical path, or nothing if its parent directory does not exist.
  private static int readlink(Call call) {
    Options options = Options.of(call, "f");
    List<String> words = options.words(1);
    if (!options.has('f') || words.size() > 1) {
      throw new NotModelledException();
    }
    String real = call.machine().files().real(call.path(words.getFirst()));
    if (words.getFirst().isEmpty() || !new Disk(call).isDirectory(Permissions.parent(real))) {
      return 1;
    }
    call.out().println(real);
    return 0;
  }

  private static int dirname(Call call) {
    for (String path : Options.of(call, "").words(1)) {
      String trimmed = path.replaceFirst("(?<=.)/+$", "");
      int slash = trimmed.lastIndexOf('/');
      call.out().println(slash < 0 ? "." : Permissions.parent(trimmed));
    }
    return 0;
  }

  private static int basename(Call call) {
    call.out().println(name(String.join(" ", Options.of(call, "").words(1))));
    return 0;
  }

  /// The base name of a path.
  static String name(String path) {
    String trimmed = path.replaceFirst("(?<=.)/+$", "");
    return trimmed.substring(trimmed.lastIndexOf('/') + 1);
  }
}
