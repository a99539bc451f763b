package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A new cluster whose backup repository is mistyped at first.
@Tag("backups")
class BackupSetupLabTest {
  private static final String TYPO = "/srv/nas/typo";

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.BLANK);

  @Test
  void aFailingRepositoryDoesNotBlockTheCluster() throws Exception {
    var nas = new LabNas(LAB.cluster());
    nas.setUp();
    assertThat(nas.futago(LabNas.KEY, TYPO, 3, "check"))
        .contains("directory or its files are missing");
    assertThat(nas.futago(LabNas.KEY, TYPO, 3, "apply", "--from", "backup"))
        .contains("On alice, the repository directory or its files are missing", "On bob, ");
    assertThat(nas.futago(LabNas.KEY, TYPO, 3, "apply")).contains("are NOT set up");
    assertThat(new LabInspector(LAB.cluster()).sql("SELECT 1")).isEqualTo("1");

    assertThat(nas.futago(0, "apply")).contains("Verified: ");
    assertThat(nas.futago(0, "apply", "--from", "backup")).doesNotContain("[ ok ]");
    assertThat(nas.futago(0, "status")).contains("last verified on");
  }
}
