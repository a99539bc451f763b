package futago.simulator.host.postgresql;

import futago.simulator.machine.Addresses;
import futago.simulator.machine.Machine;
import futago.simulator.machine.PacketFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A database client on a separate computer in the same LAN. It reaches whichever machine has the
/// address, even during a network partition between the machines.
public record LanClient(Login login, Session session) {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(15);

  /// The connection parameters.
  ///
  /// @param machines the machines that the client can reach
  /// @param address the server's address
  /// @param port the server's port
  /// @param from the client's address
  /// @param user the role
  public record Login(
      List<Machine> machines, String address, int port, String from, String user, String password) {
    private Optional<Machine> machine() {
      return machines.stream()
          .filter(Machine::isOn)
          .filter(machine -> machine.part(Addresses.class).has(address))
          .findFirst();
    }

    /// Logs in to the database `postgres`.
    ///
    /// @throws PostgresException with the message that a driver would report
    public LanClient open() throws PostgresException, InterruptedException {
      Optional<Machine> found =
          machine().filter(each -> each.part(PacketFilter.class).lets("tcp", port, from));
      if (found.isEmpty()) {
        machines.getFirst().clock().sleep(CONNECT_TIMEOUT);
        throw PostgresException.noConnection("The connection attempt timed out.");
      }
      Server server =
          Connection.server(found.get(), address, port)
              .filter(each -> each.store.isThere())
              .orElseThrow(() ->
                  PostgresException.noConnection("Connection to %s:%d refused.", address, port));
      return new LanClient(this, Session.open(server, Optional.of(from), "", user, password));
    }
  }

  /// Executes a statement.
  ///
  /// @return the result rows
  /// @throws PostgresException if the server is unreachable or rejects the statement
  public List<List<String>> execute(String statement)
      throws PostgresException, InterruptedException {
    Machine machine = session.server().cluster.machine();
    Instant deadline = machine.clock().instant().plus(COMMIT_TIMEOUT);
    while (statement.startsWith("INSERT")
        && machine.isOn()
        && machine.files().trouble().isSuspended()) {
      if (machine.clock().instant().isAfter(deadline)) {
        throw PostgresException.noConnection("Read timed out");
      }
      machine.clock().sleep(Duration.ofMillis(100));
    }
    if (!login.machine().equals(Optional.of(machine))) {
      machine.clock().sleep(SOCKET_TIMEOUT);
      throw PostgresException.noConnection("Read timed out");
    }
    return session.execute(statement).rows();
  }
}
