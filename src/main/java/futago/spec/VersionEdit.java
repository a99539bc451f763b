package futago.spec;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Changes `postgresql.version`, and nothing else.
public final class VersionEdit {
  private static final Pattern FIELD = Pattern.compile("\"version\"\\s*:\\s*\"?([0-9]+)");

  private VersionEdit() {}

  /// Returns the spec with another major version.
  ///
  /// @throws InvalidSpecException if Futago does not support that version
  public static ClusterSpec apply(ClusterSpec spec, String version) throws InvalidSpecException {
    var json = (ObjectNode) JsonMapper.shared().readTree(SpecWriter.write(spec));
    json.withObject("/postgresql").put("version", version);
    return SpecReader.parse(json.toString());
  }

  /// Returns the spec's major version, and the later ones that Futago supports.
  public static List<String> versionsFrom(ClusterSpec spec) {
    return PostgresqlRules.VERSIONS.stream()
        .dropWhile(version -> !version.equals(spec.postgresql().version()))
        .toList();
  }

  /// Changes the version in a file, and keeps the old contents beside it in `NAME.postgresql-OLD`.
  public static void rewrite(Path file, String version) throws IOException, InvalidSpecException {
    ClusterSpec before = SpecReader.read(file);
    String old = before.postgresql().version();
    if (old.equals(version)) {
      return;
    }
    Path real = file.toRealPath();
    byte[] edited = edited(Files.readAllBytes(real), apply(before, version));
    Path copy = real.resolveSibling(real.getFileName() + ".postgresql-" + old);
    Files.copy(real, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
    Path next = real.resolveSibling(real.getFileName() + ".new");
    Files.copy(real, next, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
    Files.write(next, edited);
    Files.move(next, real, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
  }

  /// Keeps the user's layout by replacing only the digits. A file in which that does not give the
  /// wanted spec, such as one in UTF-16, is rewritten.
  private static byte[] edited(byte[] original, ClusterSpec wanted) throws IOException {
    String text = new String(original, StandardCharsets.ISO_8859_1);
    for (MatchResult field : FIELD.matcher(text).results().toList()) {
      byte[] candidate =
          (text.substring(0, field.start(1))
                  + wanted.postgresql().version()
                  + text.substring(field.end(1)))
              .getBytes(StandardCharsets.ISO_8859_1);
      if (describes(candidate, wanted)) {
        return candidate;
      }
    }
    return SpecWriter.write(wanted).getBytes(StandardCharsets.UTF_8);
  }

  private static boolean describes(byte[] file, ClusterSpec wanted) throws IOException {
    try {
      return SpecWriter.write(SpecReader.read(new ByteArrayInputStream(file), "cluster.json"))
          .equals(SpecWriter.write(wanted));
    } catch (InvalidSpecException _) {
      return false;
    }
  }

  /// Whether [#rewrite] can replace the file, and leave a copy beside it.
  public static boolean canRewrite(Path file) {
    try {
      Path real = file.toRealPath();
      return Files.isRegularFile(real)
          && Files.isWritable(real)
          && Files.isWritable(real.getParent());
    } catch (IOException _) {
      return false;
    }
  }
}
