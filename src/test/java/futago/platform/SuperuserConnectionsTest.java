package futago.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Finds connections to PostgreSQL that do not go through `superuser.sh`.
class SuperuserConnectionsTest {
  private static final String EXCEPTIONS = "src/test/resources/platform/other-connections.txt";
  private static final Pattern CLIENT =
      Pattern.compile(
          "(?<![\\w.-])(psql|pg_dump|pg_dumpall|pg_restore|pg_amcheck|pg_basebackup|(create|drop|vacuum|reindex)db"
              + "|(create|drop)user)(?![\\w.-])|\\$\\{?PSQL\\}?\"|PGOPTIONS=");
  private static final Pattern SHARED_WAY =
      Pattern.compile("superuser_environment|as_superuser |as_owner |Superuser\\.psql\\(");

  /// How far before a client program the shared way must appear, in lines of code.
  private static final int NEARBY = 4;

  @Test
  void everyConnectionUsesTheSharedWayOrIsAKnownException() throws IOException {
    var found = new TreeMap<String, Integer>();
    for (String root : new String[] {"installer-resources", "src/main/java"}) {
      try (Stream<Path> files = Files.walk(Path.of(root))) {
        for (Path file : files.filter(SuperuserConnectionsTest::isChecked).toList()) {
          int count = bypasses(Files.readString(file));
          if (count > 0) {
            found.put(
                file.subpath(file.getNameCount() - 2, file.getNameCount())
                    .toString()
                    .replace('\\', '/'),
                count);
          }
        }
      }
    }
    Map<String, Integer> known =
        Files.readAllLines(Path.of(EXCEPTIONS)).stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.split(" +", 3))
            .collect(Collectors.toMap(words -> words[0], words -> Integer.valueOf(words[1])));
    assertThat(found).as("Use superuser.sh, or give the reason in " + EXCEPTIONS).isEqualTo(known);
  }

  @Test
  void aDirectCallIsFoundAndACommentIsNot() {
    assertThat(bypasses("su - postgres -c 'psql -c CHECKPOINT'")).isOne();
    assertThat(bypasses("Run.as(\"postgres\", programs + \"/pg_dumpall\")")).isOne();
    assertThat(bypasses("# psql is slow\nsuperuser_environment 15\npsql -X")).isZero();
  }

  /// `futago-backup` sets its environment once, for all of its files.
  private static boolean isChecked(Path file) {
    return file.toString().matches(".*\\.(sh|java)")
        && !file.startsWith("installer-resources/backup")
        && !file.endsWith("superuser.sh");
  }

  private static int bypasses(String text) {
    int count = 0;
    int distance = NEARBY + 1;
    for (String line : text.lines().map(String::strip).toList()) {
      if (line.startsWith("#") || line.startsWith("//")) {
        continue;
      }
      distance = SHARED_WAY.matcher(line).find() ? 0 : distance + 1;
      if (distance > NEARBY && CLIENT.matcher(line).find()) {
        count++;
      }
    }
    return count;
  }
}
