package futago.platform.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that Futago knows and translates every code that the backup scripts on the nodes print.
class BackupCodesTest {
  @Test
  void everyFailureCodeHasACause() throws IOException {
    assertThat(inScripts("(?:fail_with |fail \"\\[|not_made \"\\[)([a-z-]+)"))
        .hasSizeGreaterThan(20)
        .allSatisfy(
            code -> assertThat(BackupCause.of("[" + code + "] detail").name()).isEqualTo(code));
  }

  @Test
  void everyResultCodeIsKnown() throws IOException {
    assertThat(inScripts("(?m)(?:^ *|\\|\\| )result ([a-z-]+)"))
        .hasSizeGreaterThan(10)
        .filteredOn(code -> !code.equals(BackupProgram.ARCHIVED))
        .isSubsetOf(BackupProgram.RESULTS);
  }

  @Test
  void everyCodeHasItsTexts() throws IOException {
    assertThat(Files.readString(Path.of("installer-resources/text/backups.properties")))
        .contains(BackupProgram.RESULTS.stream().map(code -> "backups.said." + code + "=").toList())
        .contains(BackupCause.names().map(name -> "backups.cause." + name + ".cure=").toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [no-table] timeout                                                   | no-table
          [damaged] 20261224-020000F: zst error                                | damaged
          [damaged] 20261224-020000F: [049]: unable to connect to 'nas:22'     | away
          20261224-020000F cannot be read back: zst error                      | damaged
          400 AuthorizationHeaderMalformed                                     | region
          [053]: unable to list file info for path '/pg': libssh2 error [-43]  | idle
          """)
  void causes(String error, String cause) {
    assertThat(BackupCause.of(error).name()).isEqualTo(cause);
  }

  private static Set<String> inScripts(String pattern) throws IOException {
    var found = new TreeSet<String>();
    try (Stream<Path> files = Files.list(Path.of("installer-resources/backup"))) {
      for (Path file : files.toList()) {
        Pattern.compile(pattern)
            .matcher(Files.readString(file))
            .results()
            .forEach(match -> found.add(match.group(1)));
      }
    }
    return found;
  }
}
