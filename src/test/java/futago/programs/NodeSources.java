package futago.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The shell files of `installer-resources` that run on a Debian node.
final class NodeSources {
  private static final Path DIRECTORY = Path.of("installer-resources");

  /// The practice lab, and the files for Enterprise Linux and CentOS 6.
  private static final String ELSEWHERE =
      "lab/.*|update/dnf.sh|scripts/(rehearse-dnf|pcs-load|crm10-load|iptables-state|reach-sources"
          + "|foreign-heartbeat|kernel-against-drbd).sh";

  private NodeSources() {}

  /// Returns each text by its path. A template has all of its sections, and a variable in place of
  /// each value.
  static Map<String, String> read() throws IOException {
    var sources = new TreeMap<String, String>();
    try (Stream<Path> tree = Files.walk(DIRECTORY)) {
      for (Path file : tree.filter(each -> each.toString().endsWith(".sh")).toList()) {
        sources.put(
            DIRECTORY.relativize(file).toString(),
            Files.readString(file)
                .replaceAll("(?s)\\{\\{[#^/!].*?}}", "")
                .replaceAll("\\{\\{[\\w.]+}}", "\\${value}"));
      }
    }
    sources.keySet().removeIf(path -> path.matches(ELSEWHERE));
    return sources;
  }

  /// Returns an extractor that knows the functions of all files. Those of the file's own directory
  /// take precedence.
  static CalledPrograms besides(String path, Map<String, String> sources) {
    var calls = new CalledPrograms();
    sources.values().forEach(calls::knowing);
    String directory = path.substring(0, path.lastIndexOf('/') + 1);
    sources.entrySet().stream()
        .filter(source -> source.getKey().startsWith(directory))
        .forEach(source -> calls.knowing(source.getValue()));
    return calls;
  }
}
