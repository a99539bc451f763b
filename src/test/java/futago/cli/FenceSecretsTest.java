package futago.cli;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.SpecFields;
import futago.spec.SpecReader;
import futago.stage.AppliedSpec;
import futago.stage.Change;
import futago.stage.Changes;
import futago.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Plants secrets in `fencing.options`, and searches everything that the commands print or write.
class FenceSecretsTest {
  private static final String PLANTED = "Kanari8";

  @TempDir private Path home;
  private TestCli cli;
  private String json;

  @BeforeEach
  void plant() throws IOException {
    json =
        Files.readString(Path.of("src/test/resources/spec/protected.json"))
            .replace("\"9.3\"", "\"15\"")
            .replace(
                "\"lanplus\"", "\"hexadecimal_kg\": \"Kanari8\", \"token\": \"t\", \"lanplus\"")
            .replace(
                "\"username\"",
                "\"apikey\": \"it's Kanari8\", \"token\": \"tKanari8\", \"username\"");
    cli = new TestCli(home);
    cli.input = json;
    cli.environment.put("FUTAGO_FENCING_PASSWORD", "the fence password");
    cli.environment.put("FUTAGO_POSTGRES_PASSWORD", "the database password");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plan - --platform debian-corosync --whole",
        "plan - --platform debian-corosync --json",
        "plan - --platform el-corosync --json",
        "apply - --dry-run --whole",
        "report - --offline --out HOME/report.html --markdown HOME/report.md"
      })
  void aDisplayShowsOnlyTheMask(String command) throws IOException {
    assertMasked(everythingFrom(command));
  }

  @Test
  void anExportedScriptStopsUntilTheSecretsAreFilledIn() throws IOException {
    List<String> lines = everythingFrom("plan - --platform debian-corosync --script HOME/scripts");

    assertMasked(lines);
    assertThat(lines).anyMatch(line -> line.matches("echo .*fencing.options.*; exit 1"));
  }

  @Test
  void theAgentGetsTheSecretButTheJournalDoesNot() throws IOException {
    cli.hosts.values().forEach(host -> host.on("hexadecimal_kg=", 1, "wrong key " + PLANTED));

    assertMasked(
        everythingFrom(
            "apply - --yes --verbose --from ossettings.switch --until ossettings.switch"));
    assertThat(cli.hosts.get("bob").commands())
        .anyMatch(line -> line.contains("hexadecimal_kg=" + PLANTED));
  }

  @Test
  void aChangeShowsNeitherTheOldNorTheNewSecret() throws Exception {
    var applied = new AppliedSpec(SpecFields.of(SpecReader.parse(json)), true);
    var changes = new Changes(applied, SpecReader.parse(json.replace(PLANTED, PLANTED + "new")));

    assertThat(Texts.in(Locale.ENGLISH).format(Change.list(changes.all())))
        .contains("hexadecimal_kg")
        .doesNotContain(PLANTED);
  }

  private static void assertMasked(List<String> lines) {
    assertThat(lines).filteredOn(line -> line.contains(PLANTED)).isEmpty();
    assertThat(lines).anyMatch(line -> line.contains("hexadecimal_kg=********"));
  }

  private List<String> everythingFrom(String command) throws IOException {
    TestCli.Result result =
        cli.run(
            Stream.of((command + " --debug").split(" "))
                .map(word -> word.replace("HOME", home.toString()))
                .toArray(String[]::new));
    var all = new StringBuilder(result.err() + result.out());
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.append(Files.readString(file));
      }
    }
    return all.toString().lines().toList();
  }
}
