package futago.simulator.membership;

import futago.simulator.machine.Call;
import futago.simulator.machine.Listeners;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Network;
import futago.simulator.machine.PacketFilter;
import futago.simulator.machine.Service;

/// `corosync-qdevice` on a node. It supplies the witness's vote if the witness grants it to this
/// partition.
final class Qdevice implements Service {
  private final Machine machine;
  private final Corosync corosync;
  private volatile boolean running;

  /// The service reads its certificates only at startup.
  private volatile Certificates.Loaded certificates = new Certificates.Loaded("", "");

  Qdevice(Machine machine, Corosync corosync) {
    this.machine = machine;
    this.corosync = corosync;
  }

  @Override
  public int start(Call call) {
    if (!corosync.isRunning() || corosync.configuration().witness().isEmpty()) {
      call.err().println("Can't read quorum.device.model cmap key.");
      return 1;
    }
    if (!running) {
      certificates = Certificates.load(machine);
    }
    running = true;
    return 0;
  }

  @Override
  public int stop(Call call) {
    running = false;
    return 0;
  }

  @Override
  public boolean isRunning() {
    return running && corosync.isRunning();
  }

  @Override
  public void powerLost() {
    running = false;
  }

  /// Whether the witness is reachable from this node and accepts it as a cluster member.
  boolean isHeard() {
    if (!isRunning()) {
      return false;
    }
    CorosyncConf configuration = corosync.configuration();
    return configuration
        .witness()
        .flatMap(host ->
            machine
                .part(Network.class)
                .whoHas(host, machine)
                .filter(it -> PacketFilter.lets(it, "tcp", Qnetd.PORT, machine, host)))
        .filter(witness -> witness.part(Listeners.class).listens("tcp", Qnetd.PORT))
        .filter(witness ->
            !configuration.witnessIsEncrypted() || certificates.fit(witness, configuration.name()))
        .isPresent();
  }
}
