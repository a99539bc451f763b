package futago.endtoend;

import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Moves two databases into a new cluster from an older PostgreSQL, to which a client is writing.
@Tag("import")
@ExtendWith(StopAtFirstFailure.class)
class MoveInLabTest {
  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.BACKUPS);

  @Test
  void theRowsAndTheOldPasswordSurviveAFailover() throws Exception {
    LabCluster cluster = LAB.cluster();
    var inspector = new LabInspector(cluster);
    var client =
        new ApplicationClient(LAB.lab()::insideCommand, LAB.lab().settings().network().virtualIp());
    inspector.sql("ALTER ROLE app PASSWORD 'replaced by the import'");
    try (var source = new LabSourceServer(cluster)) {
      for (Path file : FilmDatabase.files()) {
        source.load(file);
      }
      source.load(LabMachines.RESOURCES.resolve("application.sql"));
      List<String> hashes = source.client().rowHashes();
      try (ClientRun writer = source.startWriter()) {
        assertThat(
                new LabNas(cluster)
                    .futago(0, "import", "--from", source.uri(), "--confirm", "pgha"))
            .contains(
                "app equals its source",
                "crm equals its source",
                "A client has logged in",
                "[backup.now]");

        LAB.lab().powerOff(inspector.active());

        LabCluster.await("the peer answers", RECOVERY_TIMEOUT, client::canConnect);
        assertThat(client.rowHashes()).isEqualTo(hashes);
        assertThat(client.writtenRows()).containsAll(writer.acknowledged()).isNotEmpty();
      }
    }
  }
}
