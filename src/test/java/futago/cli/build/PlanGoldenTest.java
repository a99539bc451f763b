package futago.cli.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.build.Golden;
import futago.build.UtcTimeZone;
import futago.cli.TestCli;
import futago.cluster.reading.BackupExample;
import futago.operation.EveryOperation;
import futago.spec.ClusterSpec;
import futago.spec.SpecWriter;
import futago.stage.alert.AlertExample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the printed plans of all operations with golden files, so that any change to what runs
/// on the hosts shows up in review. `mvn -q test -Dtest=PlanGoldenTest -Dfutago.golden=write`
/// updates the files.
///
/// A file repeats neither a shell script nor a step that another file has. It names them instead.
@ExtendWith(UtcTimeZone.class)
class PlanGoldenTest {
  private static final String DEBIAN = "debian-corosync";

  /// Matches the position before a stage's heading or a step's.
  private static final Pattern SECTION =
      Pattern.compile("(?m)^(?=={80}\\n[^\\n]+\\n={80}$|\\d+\\.\\d+ )");

  private static final Pattern STEP_NUMBER = Pattern.compile("^\\d+\\.\\d+ ");

  @TempDir private static Path home;
  private static ScriptReferences scripts;
  private static String debian;

  @BeforeAll
  static void readReferences() throws IOException {
    scripts = new ScriptReferences();
    debian = planOfExample(DEBIAN, "en");
  }

  @ParameterizedTest
  @CsvSource({
    "debian-corosync, en",
    "debian-corosync, ja",
    "el6-heartbeat, en",
    "el6-heartbeat, ja"
  })
  void theExample(String platform, String language) throws IOException {
    Golden.compare(
        "plan-" + platform + "-" + language + ".txt",
        scripts.abbreviate(planOfExample(platform, language)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ubuntu-corosync", "el-corosync"})
  void theExampleOnAnotherPlatform(String platform) throws IOException {
    compareWithDebian("plan-" + platform + "-en.txt", planOfExample(platform, "en"));
  }

  @Test
  void backups() throws Exception {
    ClusterSpec spec = BackupExample.spec("{\"to\": \"s3://KEY@s3.eu-west-1.amazonaws.com/pg\"}");
    compareWithDebian("plan-backups-en.txt", plan(SpecWriter.write(spec), "--lang", "en"));
  }

  @Test
  void alerts() throws IOException {
    String spec = AlertExample.json(AlertExample.MAIL_AND_SLACK + ", \"mute\": [\"updates\"]");
    compareWithDebian("plan-alerts-en.txt", plan(spec, "--lang", "en"));
  }

  @Test
  void fenceDevicesAndAReplicationNetwork() throws IOException {
    String spec =
        Files.readString(Path.of("src/test/resources/spec/protected.json"))
            .replace("\"9.3\"", "\"15\"");
    compareWithDebian("plan-protected-en.txt", plan(spec, "--lang", "en", "--platform", DEBIAN));
  }

  /// An operation is compared with the first one of its command, such as `remove --erase-data` with
  /// `remove`.
  @ParameterizedTest
  @MethodSource("futago.operation.EveryOperation#all")
  void theDryRun(EveryOperation operation) throws Exception {
    String command = operation.command().getFirst();
    EveryOperation first =
        EveryOperation.all().stream()
            .filter(each -> each.command().getFirst().equals(command))
            .findFirst()
            .orElseThrow();
    String plan = dryRun(operation);
    if (!first.name().equals(operation.name())) {
      plan = withoutStepsOf(dryRun(first), first.name(), plan);
    }

    compareWithDebian("operations/" + operation.name() + ".txt", plan);
  }

  private static String dryRun(EveryOperation operation) throws Exception {
    // The restore drill has no --whole, and no script that it would summarize.
    List<String> command =
        operation.command().contains("drill")
            ? operation.commandWith("--dry-run")
            : operation.commandWith("--dry-run", "--whole");
    TestCli.Result result = operation.hosts().call().run(new TestCli(home), home, command);
    assertThat(result.out()).as(result.err()).contains("Stage 1");
    return result.out().replace(home + home.getFileSystem().getSeparator(), "");
  }

  private static void compareWithDebian(String name, String plan) throws IOException {
    Golden.compare(name, scripts.abbreviate(withoutStepsOf(debian, DEBIAN, plan)));
  }

  /// Reduces each step that the other plan has too to its heading.
  private static String withoutStepsOf(String other, String otherName, String plan) {
    Set<String> known =
        sections(other).map(PlanGoldenTest::withoutNumber).collect(Collectors.toSet());
    return sections(plan)
        .map(section ->
            STEP_NUMBER.matcher(section).find() && known.contains(withoutNumber(section))
                ? section.lines().findFirst().orElseThrow() + "  (as in " + otherName + ")\n"
                : section)
        .collect(Collectors.joining());
  }

  private static Stream<String> sections(String plan) {
    return SECTION.splitAsStream(plan);
  }

  private static String withoutNumber(String step) {
    return STEP_NUMBER.matcher(step).replaceFirst("").strip();
  }

  private static String planOfExample(String platform, String language) throws IOException {
    return plan(
        Files.readString(Path.of(new TestCli(home).example("--platform", platform))),
        "--lang",
        language);
  }

  private static String plan(String spec, String... options) {
    var cli = new TestCli(home);
    cli.input = spec;
    return cli.run(
            Stream.concat(Stream.of("plan", "-", "--whole"), Stream.of(options))
                .toArray(String[]::new))
        .out();
  }
}
