package futago.practice.simulation;

import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.Forward;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import java.io.IOException;

/// A connection to a simulated node. If the node is powered off, errors report that instead of
/// giving SSH advice.
record SimulatedNode(RemoteNode connection, SimulatedHosts simulation) implements RemoteNode {
  @Override
  public String name() {
    return connection.name();
  }

  @Override
  public CommandResult run(Run run, OutputListener output)
      throws RemoteException, InterruptedException {
    try {
      return connection.run(run, output);
    } catch (RemoteException e) {
      throw simulation.isOn(name())
          ? e
          : RemoteException.of(name(), e.kind(), e, "remote.switched-off");
    }
  }

  @Override
  public Forward forward(String host, int port) throws IOException {
    return connection.forward(host, port);
  }

  @Override
  public void close() {
    connection.close();
  }
}
