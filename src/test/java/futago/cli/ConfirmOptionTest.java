package futago.cli;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.context.ExitStatus;
import futago.operation.ScriptedHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What `--yes` and `--confirm` do and do not confirm.
class ConfirmOptionTest {
  @TempDir private Path home;

  private TestCli.Result run(ScriptedHosts hosts, TestCli cli, String words) throws IOException {
    return hosts.run(cli, home, List.of(words.split(" ", -1)));
  }

  @ParameterizedTest
  @CsvSource({
    "true, pgha, 3",
    "true, pgha@192.168.137.101, 0",
    "false, pgha@192.168.137.51, 3",
    "false, pgha, 0",
    "false, pgha@192.168.137.101, 0"
  })
  void aRestoredCopyIsNotErasedWithTheNameOfTheOriginal(boolean isCopy, String text, int status)
      throws IOException {
    ScriptedHosts hosts = ScriptedHosts.blank();
    hosts.bob.answers("backups-read-only", isCopy ? 0 : 1, "");
    var cli = new TestCli(home).typing("pgha");

    assertThat(run(hosts, cli, "remove --erase-data --confirm " + text).status()).isEqualTo(status);
    assertThat(cli.questions).isEmpty();
    assertThat(run(hosts, new TestCli(home).typing(text), "remove --erase-data").status())
        .isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "repair --yes, 3",
    "repair --discard alice --confirm bob, 2",
    "repair --confirm alice --confirm bob, 2",
    "repair --confirm pgha, 3",
    "remove --erase-data --yes, 3"
  })
  void nothingIsDiscardedWithoutOneMatchingText(String words, int status) throws IOException {
    ScriptedHosts hosts = ScriptedHosts.in("split-brain-detected");

    assertThat(run(hosts, new TestCli(home), words).status()).isEqualTo(status);
    hosts.both(node ->
        assertThat(node.commands())
            .noneMatch(
                command -> command.contains("--discard-my-data") || command.contains("wipe")));
  }

  @Test
  void confirmNamesTheNodeToDiscard() throws IOException {
    ScriptedHosts hosts = ScriptedHosts.in("split-brain-detected");

    TestCli.Result result = run(hosts, new TestCli(home), "repair --dry-run --confirm ａｌｉｃｅ");

    assertThat(result.out())
        .contains("--discard-my-data")
        .isEqualTo(run(hosts, new TestCli(home), "repair --dry-run --discard alice").out());
  }

  @ParameterizedTest
  @CsvSource({"--yes, true", "--confirm 8, true", "--confirm 12, false"})
  void onlyTheAmountAcceptsDifferences(String option, boolean isRefused) throws IOException {
    ScriptedHosts hosts = ScriptedHosts.in("healthy");
    hosts.alice.answers("data-disk", 0, "space 4096 262144 200000\nverified\t1790000000\t12");

    TestCli.Result result = run(hosts, new TestCli(home), "standby bob " + option);

    assertThat(result.status() == ExitStatus.REFUSED).as(result.err()).isEqualTo(isRefused);
  }

  @Test
  void onATerminalTheDiscardedNodeIsSpelledOut() throws IOException {
    var cli = new TestCli(home).typing("no");

    assertThat(
            run(ScriptedHosts.in("split-brain-detected"), cli, "repair --confirm alice").status())
        .isEqualTo(ExitStatus.CANCELLED);
    assertThat(cli.questions).singleElement().asString().contains("alice");
  }

  @Test
  void aFailedRehearsalIsRecognizedByItsMark() throws Exception {
    ScriptedHosts hosts = ScriptedHosts.afterDisaster();
    hosts.both(node ->
        node.answers("pgbackrest-version", 0, "absent")
            .answers("backups", 0, "end")
            .answers("archiving", 0, "none")
            .on("apt-get", 100, "")
            .does("/etc/futago/rehearsal", () -> node.answers("rehearsal", 0, "")));
    TestCli.Result failed =
        run(hosts, new TestCli(home), "restore --everything --rehearse --confirm pgha");
    assertThat(failed.status()).as(failed.toString()).isOne();

    assertThat(run(hosts, new TestCli(home), "remove --erase-data --confirm pgha").err())
        .contains("does not match \"pgha@");
  }
}
