package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import futago.practice.lab.LabNetwork;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Clients that write through the virtual IP and to each node's own address. A node that serves
/// when it must not is therefore found out, wherever the virtual IP leads.
final class EveryAddressClients implements AutoCloseable {
  private static final long ROWS_PER_CLIENT = 1_000_000;

  private final ApplicationClient reader;
  private final List<ClientRun> writers = new ArrayList<>();

  EveryAddressClients(Lab lab) throws Exception {
    LabNetwork network = lab.settings().network();
    reader = new ApplicationClient(lab::insideCommand, network.virtualIp());
    for (String address : List.of(network.virtualIp(), network.node(0), network.node(1))) {
      // The table can hold the rows of earlier clients.
      long block = System.currentTimeMillis() + writers.size();
      writers.add(ClientRun.startAt(lab, address, block * ROWS_PER_CLIENT));
    }
  }

  /// Waits until a row is acknowledged through the virtual IP.
  void awaitWrites() throws Exception {
    Instant now = Instant.now().plusSeconds(1);
    await("a client writes", RECOVERY_TIMEOUT, () -> haveWrittenSince(now));
  }

  /// Whether a row has been acknowledged through the virtual IP since that time.
  boolean haveWrittenSince(Instant moment) throws IOException {
    return writers.getFirst().servedSince(moment).isPresent();
  }

  Set<Long> acknowledgedSince(Instant moment) throws IOException {
    var rows = new TreeSet<Long>();
    for (ClientRun writer : writers) {
      rows.addAll(writer.acknowledgedSince(moment));
    }
    return rows;
  }

  void assertNothingIsLost() throws Exception {
    Set<Long> lost = acknowledgedSince(Instant.EPOCH);
    int acknowledged = lost.size();
    assertThat(acknowledged).isPositive();
    lost.removeAll(reader.writtenRows());
    log("rows acknowledged %d, lost %d".formatted(acknowledged, lost.size()));
    assertThat(lost.size()).as("acknowledged rows that are lost").isZero();
  }

  @Override
  public void close() throws IOException {
    for (ClientRun writer : writers) {
      writer.close();
    }
  }
}
