package futago.cli.operations;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.FutagoCommand;
import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.cluster.reading.BackupExample;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Captures;
import futago.platform.program.BackupProgram;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.ScriptedNode;
import futago.spec.SpecWriter;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which commands `backup` and `restore` run on the nodes, and what they require first.
class BackupCommandsTest {
  private static final String BACKUPS =
      """
      now 1798164619
      waiting 0
      backup 20261221-020012F 1797818412 1797818460 229926580 28283520
      archived 1798164588 00000001000000000000004D
      end\
      """;

  private static final String TARGET = "--to=2026-12-22 12:00Z";
  private static final String TOKEN = "corrupt-0a1b2c3d";

  private final CapturedNode alice = node("alice", BACKUPS);
  private final CapturedNode bob = node("bob", "now 1798164619\nend");
  private final AtomicInteger attemptsOnBob = new AtomicInteger();
  private boolean bobIsDown;
  private TestCli cli;
  private Path spec;

  private static CapturedNode node(String name, String backups) {
    return new CapturedNode(name, Captures.DEBIAN_12, "healthy")
        .says("backups", backups)
        .says("backups-set-up", "");
  }

  @BeforeEach
  void writeSpec(@TempDir Path home) throws Exception {
    spec =
        Files.writeString(
            home.resolve("cluster.json"),
            SpecWriter.write(BackupExample.spec("{\"to\": \"/mnt/nas\"}")));
    cli = new TestCli(home);
    cli.connector =
        (node, _, _) -> {
          if (node.name().equals("alice")) {
            return alice;
          }
          attemptsOnBob.incrementAndGet();
          if (bobIsDown) {
            throw TestCli.trouble("bob", RemoteException.Kind.UNREACHABLE);
          }
          return bob;
        };
  }

  private TestCli.Result run(String command, String... options) {
    return cli.run(
        Stream.concat(Stream.of(command, spec.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  private List<String> backupCalls() {
    return alice.ran().stream()
        .filter(line -> line.startsWith(BackupProgram.PATH))
        .map(line -> line.split(" ", -1)[1])
        .toList();
  }

  @Test
  void aBackupRunsWithOneNodeDownAndTriesThatNodeOnlyOnce() {
    bobIsDown = true;
    alice.gives(
        "futago-backup backup", new CommandResult(0, "result: made\t20261225-020009F\n", ""));
    TestCli.Result result = run("backup");
    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(result.out()).contains("Created backup");
    assertThat(attemptsOnBob).hasValue(1);
  }

  @Test
  void aRestoreWaitsForAFailoverThatIsInProgress() {
    alice.shows(Captures.DEBIAN_12, "moving-starting").says("backups", "now 1798164619\nend");
    bob.shows(Captures.DEBIAN_12, "moving-starting");
    TestCli.Result refused = run("restore", TARGET, "--wait", "0");
    assertThat(refused.status()).as(refused.toString()).isEqualTo(ExitStatus.REFUSED);
    assertThat(refused.err()).contains("No node has the data disk mounted");

    var polls = new AtomicInteger();
    alice.whenAsked(probes -> {
      if (ScriptedNode.questions(probes).contains("backups") && polls.incrementAndGet() > 1) {
        alice.says("backups", BACKUPS);
      }
      return alice.answer(probes, Captures.DEBIAN_12, "moving-starting");
    });
    TestCli.Result waited = run("restore", TARGET);

    assertThat(waited.status()).as(waited.toString()).isZero();
    assertThat(waited.out())
        .contains("Retrying for up to 60 s", "The restored copy is running on bob");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wanted-stopped", "newest-away"})
  void anOutageThatNeedsTheUserIsNotWaitedFor(String state) {
    alice.shows(Captures.DEBIAN_12, state).says("backups", "now 1798164619\nend");
    bob.shows(Captures.DEBIAN_12, state);

    assertThat(run("backup", "--wait", "0").err()).doesNotContain("No node has the data disk");
    assertThat(backupCalls()).containsExactly("backup");
  }

  @Test
  void aCopyIsDiscardedEvenDuringAFailover() {
    alice.shows(Captures.DEBIAN_12, "moving-starting").says("backups", "now 1798164619\nend");
    bob.shows(Captures.DEBIAN_12, "moving-starting");

    assertThat(run("restore", "--discard-copy", "--yes", "--wait", "0").status()).isZero();
    assertThat(backupCalls()).containsExactly("discard");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOriginalIsReplacedOnlyByTheDatabaseThatWasRestored(boolean restoredAgain) {
    String readOnly = "now 1798164619\nwaiting 0\nread-only\n%send";
    alice.says("backups", readOnly.formatted(""));
    bobIsDown = true;
    cli.duringPrompt =
        () -> {
          if (restoredAgain && cli.questions.size() == 2) {
            alice.says("backups", readOnly.formatted("replaced /disk/replaced-2\n"));
          }
        };
    cli.typing("pgha", "replace");

    TestCli.Result result = run("restore", "--everything");

    assertThat(result.status())
        .as(result.toString())
        .isEqualTo(restoredAgain ? ExitStatus.REFUSED : ExitStatus.DONE);
    assertThat(backupCalls().contains("adopt")).isEqualTo(!restoredAgain);
  }

  @Test
  void aFailedBackupNamesTheCauseAndTheCommandThatResumes() {
    alice.gives(
        "futago-backup backup",
        new CommandResult(1, "", "futago-backup: [28] No space left on device"));
    TestCli.Result result = run("backup", "--full");
    assertThat(result.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(result.out())
        .contains("the repository is full", "futago backup " + spec + " --full");
  }

  @Test
  void aFullRestoreNeedsTheClusterNameExceptAsADryRun() {
    String time = "--to=2026-12-22 12:00Z";
    assertThat(run("restore", "--everything", time).status()).isEqualTo(ExitStatus.REFUSED);
    TestCli.Result dryRun = run("restore", "--everything", time, "--dry-run");
    assertThat(dryRun.out()).as(dryRun.err()).contains("[restore.replace]", "Nothing was changed");
    assertThat(backupCalls()).isEmpty();

    assertThat(run("restore", "--everything", time, "--confirm", "pgha").status()).isZero();
    assertThat(backupCalls()).containsExactly("prepare", "replace", "backup");
  }

  @Test
  void aCorruptCopyIsUsedOnlyWithItsOwnToken() {
    prepareFindsCorruption();
    TestCli.Result failed = restoreEverything("--confirm", "pgha");
    assertThat(failed.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(failed.err()).contains("app.public.t: invalid page", "--confirm " + TOKEN);
    assertThat(restoreEverything("--confirm", "pgha", "--confirm", "corrupt-00000000").status())
        .isEqualTo(ExitStatus.FAILED);
    assertThat(backupCalls()).containsExactly("prepare", "inspect");

    TestCli.Result accepted = restoreEverything("--confirm", "pgha", "--confirm", TOKEN);
    assertThat(accepted.status()).as(accepted.toString()).isZero();
    assertThat(backupCalls())
        .containsExactly("prepare", "inspect", "accept", "prepare", "replace", "backup");
  }

  @Test
  void aRestoreThatMeetsAHoleOffersTheNearestTime() {
    alice.does(
        "futago-backup prepare",
        _ -> {
          alice.says("backups", withLines("gap 1797900000 1798164600 missed\n"));
          return new CommandResult(1, "", "futago-backup: [gap] ");
        });

    TestCli.Result result = restoreEverything("--confirm", "pgha");

    assertThat(result.status()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.out()).contains("gap in the WAL archive");
    assertThat(result.err()).contains("nearest restorable time before it is 2026-12-2");
    assertThat(backupCalls()).containsExactly("prepare", "inspect");
  }

  @Test
  void aTimeThatOccurredTwiceIsRestoredOnceTheUserSaysWhich() {
    alice.says("backups", withLines("period 0 1797950000\nperiod 1797930000 1798164619\n"));

    TestCli.Result asked = restoreEverything("--confirm", "pgha");
    assertThat(asked.status()).isEqualTo(ExitStatus.REFUSED);
    assertThat(asked.err()).contains("occurred more than once", " #1\"", " #2\"");
    assertThat(backupCalls()).isEmpty();

    assertThat(run("restore", "--everything", TARGET + " ＃２", "--confirm", "pgha").status())
        .isZero();
    assertThat(alice.ran())
        .anyMatch(line -> line.matches(".* prepare last .?2026-12-22 12:00:00\\+0000#2.?"));
  }

  @Test
  void aRestoreThatWasInterruptedAfterItsSwitchOnlyTakesItsBackup() {
    alice.says("backups", withLines("interrupted finished 2026-12-22T12:00:00+0000\n"));

    assertThat(restoreEverything("--confirm", "pgha").status()).isZero();

    assertThat(backupCalls()).containsExactly("backup", "discard");
  }

  @Test
  void aTerminalAsksForTheTokenOfACorruptCopy() {
    prepareFindsCorruption();
    cli.typing("pgha", " " + TOKEN);
    assertThat(restoreEverything().status()).isZero();
    assertThat(cli.questions.getLast()).contains(TOKEN);
    assertThat(backupCalls())
        .containsExactly("prepare", "inspect", "accept", "prepare", "replace", "backup");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--erase-replaced", "--replace-original", "--everything"})
  void aConfirmationDoesNotSurviveAnotherRestore(String action) {
    String kept = "replaced /disk/replaced-1\nreplaced /disk/replaced-2\n";
    alice.says("backups", withLines(kept));
    var arguments = new ArrayList<>(List.of("restore", spec.toString(), action));
    if (action.equals("--everything")) {
      arguments.add(TARGET);
    }

    String said =
        runWhile(
            () -> alice.says("backups", withLines(kept + "replaced /disk/replaced-3\n")),
            arguments);

    assertThat(said).contains("changed while Futago was waiting");
    assertThat(backupCalls()).isEmpty();
  }

  /// Types the cluster's name, but only after a change on the nodes. Returns standard error.
  private String runWhile(Runnable change, List<String> arguments) {
    var err =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int offset, int length) {
            // The announcement is the first output, and comes right before the prompt.
            change.run();
            super.write(bytes, offset, length);
          }
        };
    var stream = new PrintStream(err, true, StandardCharsets.UTF_8);
    FutagoCommand.run(cli.typing("pgha").context(stream, stream), arguments.toArray(String[]::new));
    return err.toString(StandardCharsets.UTF_8);
  }

  private TestCli.Result restoreEverything(String... options) {
    return run(
        "restore",
        Stream.concat(Stream.of("--everything", TARGET), Stream.of(options))
            .toArray(String[]::new));
  }

  private void prepareFindsCorruption() {
    String findings = "app.public.t: invalid page in block 1";
    alice.does(
        "futago-backup prepare",
        _ -> {
          if (backupCalls().contains("accept")) {
            return new CommandResult(0, "", "");
          }
          alice.says(
              "backups",
              withLines(
                  "corrupt-copy %s 20261221-020012F 2026-12-22T12:00:00+0000 %s\n"
                      .formatted(TOKEN, findings)));
          return new CommandResult(
              1, "", "futago-backup: [corrupt-copy] " + TOKEN + " " + findings);
        });
  }

  private static String withLines(String lines) {
    return BACKUPS.replace("end", lines + "end");
  }
}
