package futago.remote.ssh;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// The files that a pattern of glob(7) names, for `Include`.
final class IncludedFiles {
  private static final String WILD = "*?[";

  private IncludedFiles() {}

  /// Those that are there, in the order of their names.
  ///
  /// @param directory where a path begins that does not say
  static List<Path> of(Path directory, String written) throws IOException {
    // Where a backslash parts folders, it escapes nothing.
    String pattern = written.replace(directory.getFileSystem().getSeparator(), "/");
    int wild = pattern.length();
    for (int i = 0; i < pattern.length() && wild == pattern.length(); i++) {
      wild = WILD.indexOf(pattern.charAt(i)) >= 0 ? i : wild;
    }
    int fixed = wild == pattern.length() ? wild : pattern.lastIndexOf('/', wild) + 1;
    List<Path> found = List.of(directory.resolve(pattern.substring(0, fixed)));
    if (fixed < pattern.length()) {
      for (String name : pattern.substring(fixed).split("/", -1)) {
        found = inside(found, name);
      }
    }
    return found.stream().filter(Files::isRegularFile).toList();
  }

  private static List<Path> inside(List<Path> directories, String name) throws IOException {
    PathMatcher matcher;
    try {
      matcher = FileSystems.getDefault().getPathMatcher("glob:" + name);
    } catch (PatternSyntaxException noPattern) {
      return List.of();
    }
    Stream.Builder<Path> found = Stream.builder();
    for (Path directory : directories) {
      if (Files.isDirectory(directory)) {
        try (Stream<Path> there = Files.list(directory)) {
          // An editor's own files begin with a dot, which no wildcard stands for.
          there
              .filter(file -> matcher.matches(file.getFileName()))
              .filter(
                  file -> name.startsWith(".") || !file.getFileName().toString().startsWith("."))
              .forEach(found);
        }
      }
    }
    return found.build().sorted().toList();
  }
}
