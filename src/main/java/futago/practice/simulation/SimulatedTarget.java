package futago.practice.simulation;

import futago.cluster.client.ProbeConnection;
import futago.cluster.client.ProbeException;
import futago.cluster.client.ProbeTarget;
import futago.cluster.client.RoleTarget;
import futago.command.Secret;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The database behind a simulation's virtual IP, as seen by a client in the nodes' network.
///
/// @param simulation the simulated hosts
/// @param password the password of the superuser `postgres`
record SimulatedTarget(SimulatedHosts simulation, Secret password) implements ProbeTarget {
  @Override
  public ProbeConnection open() throws ProbeException {
    try {
      SimulatedClient client = simulation.client(password);
      run(client, "CREATE TABLE IF NOT EXISTS " + RoleTarget.TABLE + " (run bigint, n bigint)");
      return new Login(client);
    } catch (RefusedException e) {
      throw new ProbeException(e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProbeException("interrupted", e);
    }
  }

  private static List<List<String>> run(SimulatedClient client, String statement)
      throws ProbeException {
    try {
      return client.execute(statement);
    } catch (RefusedException e) {
      throw new ProbeException(e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProbeException("interrupted", e);
    }
  }

  private record Login(SimulatedClient client) implements ProbeConnection {
    @Override
    public void write(long run, long number) throws ProbeException {
      SimulatedTarget.run(
          client,
          "INSERT INTO %s (run, n) VALUES (%d, %d)".formatted(RoleTarget.TABLE, run, number));
    }

    @Override
    public Set<Long> present(long run) throws ProbeException {
      return SimulatedTarget.run(
              client, "SELECT n FROM %s WHERE run = %d".formatted(RoleTarget.TABLE, run))
          .stream()
          .map(row -> Long.valueOf(row.getFirst()))
          .collect(Collectors.toSet());
    }

    @Override
    public void dropTable() throws ProbeException {
      SimulatedTarget.run(client, "DROP TABLE IF EXISTS " + RoleTarget.TABLE);
    }

    @Override
    public void close() {
      // A simulated client holds no resources.
    }
  }
}
