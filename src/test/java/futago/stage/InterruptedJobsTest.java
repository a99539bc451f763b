package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.command.LocalShell;
import futago.command.Run;
import futago.platform.program.StorageProgram;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What `futago-storage` says and deletes after an upgrade or an import has died.
class InterruptedJobsTest {
  private static final String DISK =
      """
      set -u
      cd "$1" || exit
      MOUNT=$PWD u=$PWD/futago-upgrade i=$PWD/futago-import/current running=false in_use=false
      as_postgres() { "$@"; }
      is_job_running() { $running; }
      is_abandoned() { ! $in_use; }
      mkdir -p data $u/{work/new,next/base,previous/base} $i
      echo 17 >data/PG_VERSION
      echo old >$i/source
      """;

  @TempDir private Path disk;

  private String run(String commands) throws Exception {
    var program = new StorageProgram(Example.SPEC, Example.PLATFORM);
    String script = program.text("common.sh") + program.text("interrupted.sh") + DISK + commands;
    LocalShell.Result result =
        new LocalShell("bash", disk).run(Run.script(script, disk.toString()));
    assertThat(result.error()).isEmpty();
    return result.output().strip().replace('\t', ' ').replace('\n', ' ');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          :                                                          |
          ln -s "upgrade 18" $u/begun                                | interrupted upgrade 18
          ln -s "upgrade 18" $u/begun; echo 18 >$u/unfinished        | interrupted upgrade 18
          ln -s "upgrade 18" $u/begun; running=true                  |
          ln -s "upgrade 18" $u/begun; touch -hd "-8 days" $u/begun  |
          ln -s "rehearse 18" $u/begun                               |
          ln -s "rollback 15" $u/begun                               | interrupted rollback 15
          ln -s "upgrade 17" $u/begun; echo 17 >$u/unfinished        | interrupted switched 17
          echo 1 >$i/id                                              | interrupted import old
          echo 1 >$i/id; echo 1 >$i/reopen.sql                       | interrupted source-closed old
          echo 1 >$i/id; running=true                                |
          """)
  void isNamed(String state, String expected) throws Exception {
    assertThat(run(state + "; print_interruptions"))
        .isEqualTo(Objects.requireNonNullElse(expected, ""));
  }

  @Test
  void onlyTheHalfMadeCopiesAreDeleted() throws Exception {
    assertThat(run("ln -s 'upgrade 18' $u/begun; delete_upgrade_copies; ls $u"))
        .isEqualTo("begun previous");
  }

  @ParameterizedTest
  @CsvSource({"rm $u/begun", "running=true", "in_use=true", "touch $u/switching", "rm -r data"})
  void copiesStayWhileTheyMightBeNeeded(String state) throws Exception {
    assertThat(run("ln -s 'upgrade 18' $u/begun; " + state + "; delete_upgrade_copies; ls $u"))
        .contains("next", "work");
  }
}
