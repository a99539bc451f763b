package futago.report.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.engine.RunEvent;
import futago.engine.ShownAction;
import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.local.FutagoVersion;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.spec.SpecReader;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Plants values wherever the bundle reads. `BundleLabTest` does so in the logs of real nodes.
class BundleTest {
  private static final String SPEC =
      """
      {"name": "payroll",
       "nodes": [
        {"name": "alice", "address": "192.168.137.101", "interface": "eth0",
         "fencing": {"agent": "fence_ipmilan", "options": {"ip": "10.0.0.1", "username": "planted", "hexadecimal_kg": "planted1"}}},
        {"name": "bob", "address": "192.168.137.102", "interface": "eth0",
         "fencing": {"agent": "fence_ipmilan", "options": {"ip": "10.0.0.2", "username": "planted"}}}],
       "virtualIp": {"address": "192.168.137.201", "prefix": 24},
       "drbd": {"disk": {"device": "/dev/sdb1"}},
       "postgresql": {"version": "15", "settings": {"work_mem": "8MB", "app.pin": "73519046", "app.jwt": "planted"}},
       "backup": {"to": "s3://planted@s3.example.com/planted"},
       "alerts": [{"webhook": "https://hooks.example.com/planted"}]}
      """;

  @TempDir private Path home;

  private String bundle(TestCli cli, String spec, String... options) throws IOException {
    Path file = home.resolve("bundle.txt");
    var words = new ArrayList<>(List.of("report", "--bundle", spec, "--out", file.toString()));
    words.addAll(List.of(options));
    TestCli.Result result = cli.run(words.toArray(String[]::new));
    assertThat(result.status()).as(result.err()).isZero();
    return Files.readString(file);
  }

  @Test
  void theSpecLosesItsSecrets() throws IOException {
    Path spec = Files.writeString(home.resolve("cluster.json"), SPEC);

    assertThat(bundle(new TestCli(home), spec.toString(), "--offline"))
        .contains("work_mem = 8MB", "fence_ipmilan", "s3://", "[JSON]", FutagoVersion.text())
        .doesNotContain("planted", "73519046", "payroll", "alice", "192.168");
  }

  @Test
  void aFailedApplyLeadsToABundleWithItsCause() throws IOException {
    var cli = new TestCli(home);
    String spec = cli.example();
    cli.environment.put("FUTAGO_POSTGRES_PASSWORD", "planted password");
    cli.hosts
        .get("alice")
        .on("apt-get", 100, "E: Failed to fetch http://user:planted@proxy/x with planted password");

    assertThat(cli.run("apply", spec).out()).contains("futago report " + spec + " --bundle");

    cli.connector = cli.failing(TestCli.trouble("bob", RemoteException.Kind.UNREACHABLE));
    assertThat(bundle(cli, spec))
        .contains("E: Failed to fetch", "status 100", "== NODE1\n-- system", "== NODE2\n[remote.")
        .doesNotContain("planted");
  }

  @ParameterizedTest
  @CsvSource({
    "import.copy, false",
    "restore.import, false",
    "pacemaker.load, false",
    "install.changes, false",
    "install.pacemaker, true"
  })
  void aStepThatCanQuoteTheDatabaseLosesItsOutput(String id, boolean isProbe) throws Exception {
    ShownAction command = new ShownAction.Command("root", "psql");
    String row = "Key (email)=(planted) already exists";
    StepId step = StepId.of(id);
    Message quote = Message.of("change.sentences", row, Message.of("change.value", row));
    // What a step finds missing comes from its own probes, unlike a failure without a command.
    StepId checked = isProbe ? StepId.of("postgresql.settings") : step;
    List<RunEvent> events =
        List.of(
            new RunEvent.OutputLine(Instant.EPOCH, step, "bob", OutputListener.Stream.OUT, row),
            new RunEvent.Noticed(Instant.EPOCH, step, "bob", quote),
            new RunEvent.Checked(Instant.EPOCH, checked, "bob", new StepState.Missing(quote)),
            new RunEvent.Failed(
                Instant.EPOCH,
                new StepFailure(
                    step,
                    "bob",
                    Optional.of(command).filter(_ -> !isProbe),
                    Optional.of(1),
                    row,
                    row,
                    quote,
                    quote)));

    assertThat(new JournalSummary(new Anonymizer(SpecReader.parse(SPEC))).of(events).toString())
        .contains(id + " on bob")
        .doesNotContain("planted");
  }

  @ParameterizedTest
  @CsvSource({"drbd.start, /dev/sdb1, /dev/sdb1", "pacemaker.load, 10.1.1.1, ADDRESS1"})
  void harmlessValuesStayInMessages(String id, String value, String shown) throws Exception {
    var anonymizer = new Anonymizer(SpecReader.parse(SPEC));
    var missing = StepState.missing("file.missing", value);

    List<String> lines =
        new JournalSummary(anonymizer)
            .of(List.of(new RunEvent.Checked(Instant.EPOCH, StepId.of(id), "bob", missing)));

    assertThat(anonymizer.line(lines.getFirst())).endsWith(shown + " does not exist");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theRunsOfAnEarlierClusterAreLeftOut(boolean wasRemoved) throws IOException {
    var cli = new TestCli(home);
    String spec = cli.example();
    cli.environment.put("FUTAGO_POSTGRES_PASSWORD", "planted password");
    assertThat(cli.run("apply", spec).status()).isZero();
    if (wasRemoved) {
      assertThat(cli.run("remove", spec, "--yes").status()).isZero();
      assertThat(bundle(cli, spec, "--offline")).contains("remove.", "postgresql.initdb");
    }
    cli.hosts.put("alice", TestCli.host("alice").on("apt-get", 100, "E: Failed to fetch"));
    assertThat(cli.run("apply", spec).status()).isOne();
    cli.hosts.put("alice", TestCli.host("alice"));
    assertThat(cli.run("apply", spec).status()).isZero();

    String bundle = bundle(cli, spec, "--offline");

    assertThat(bundle.lines().filter(line -> line.startsWith("== Journal"))).hasSize(2);
    assertThat(bundle).contains("E: Failed to fetch");
  }

  @Test
  void aFailureBeforeTheFirstStepIsFoundAgain() throws IOException {
    var cli = new TestCli(home);
    String spec = cli.example();
    cli.hosts.get("bob").answers("os-release", 0, "ID=gentoo\nPRETTY_NAME=\"Gentoo Linux\"");
    assertThat(cli.run("apply", spec).err()).contains("Gentoo Linux");

    assertThat(bundle(cli, spec))
        .doesNotContain("== Journal")
        .containsPattern("== Host inspection\n.*Gentoo Linux");
  }

  @Test
  void aHungPartCostsOnlyItself() throws IOException {
    var cli = new TestCli(home);
    cli.hosts
        .get("alice")
        .on(
            "part_system",
            (run, _) -> {
              if (run.argv().getLast().equals("disks")) {
                throw TestCli.trouble("alice", RemoteException.Kind.DEADLINE_PASSED);
              }
              return new CommandResult(0, "read " + run.argv().getLast(), "");
            });

    assertThat(bundle(cli, cli.example())).contains("read system", "-- disks\n[", "read kernel");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fence_bob on ALICE.corp.example: 10.1.1.1:7788, 10.1.1.2, 10.1.1.1. | fence_NODE2 on NODE1: ADDRESS1:7788, ADDRESS2, ADDRESS1.
          [fd00::1]:22 2001:db8:1:2:3:4:5:6 52:54:00:ab:cd:ef                 | [ADDRESS1]:22 ADDRESS2 ADDRESS3
          near shared-secret "planted";                                       | near shared-secret [omitted]
          12:30:45 bobcat 6.1.0-18 A1B2C3D4E5F60718:0000000000000000          | 12:30:45 bobcat 6.1.0-18 A1B2C3D4E5F60718:0000000000000000
          Token has not been received in 2250 ms                              | Token has not been received in 2250 ms
          """)
  void linesLoseOnlyWhatIsPrivate(String line, String expected) throws Exception {
    assertThat(new Anonymizer(SpecReader.parse(SPEC)).line(line)).isEqualTo(expected);
  }
}
