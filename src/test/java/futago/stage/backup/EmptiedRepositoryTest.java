package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Backups;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the commands with which `apply` starts again in a repository that has lost its files.
@Tag("backups")
class EmptiedRepositoryTest {
  private static final String BACKUP_AND_DRILL =
      "futago-backup make ''; futago-backup drill $(futago-backup row)";

  @Test
  void onlyWhatIsInTheRepositoryCounts(@TempDir Path home) throws Exception {
    var here = new LocalDatabase(home, "700m");
    try {
      // There is no Pacemaker.
      here.override("tell() { :; }");
      here.must(BACKUP_AND_DRILL);
      Backups.Backup old = here.state().made().getFirst();
      assertThat(here.must("futago-backup lost")).isEmpty();
      assertThat(here.state().proven()).isPresent();

      here.must("rm -r nas/*; psql -c 'CREATE TABLE t ()' -c 'SELECT pg_switch_wal()'");
      assertThat(here.must("futago-backup lost")).contains("lost\t1");
      assertThat(here.state().made()).isEmpty();
      assertThat(here.state().proven()).isEmpty();

      here.must("futago-backup begin; " + BACKUP_AND_DRILL);
      assertThat(here.state().made()).hasSize(1).doesNotContain(old);
      assertThat(here.state().proven()).isPresent();
      assertThat(here.state().troubles()).isEmpty();
    } finally {
      here.end();
    }
  }
}
