package futago.ui.cluster;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Tone;
import futago.cluster.reading.ClusterNodes;
import futago.command.Run;
import futago.practice.workshop.NetworkCut;
import futago.practice.workshop.PracticeException;
import futago.practice.workshop.PracticeHosts;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.text.Message;
import futago.ui.diagram.Faults;
import futago.ui.theme.Value;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;

/// Injects faults into a practice cluster: power cuts, network cuts and a killed PostgreSQL. Use on
/// the JavaFX thread only. The commands run in order on a background thread.
public final class PracticeControls implements AutoCloseable {
  private static final String KILL = "kill -9 \"$(head -n 1 \"$1/postmaster.pid\")\"";

  private final PracticeHosts hosts;
  private final ClusterModel cluster;
  private final ClusterNodes nodes;
  private final ObservableValue<Boolean> locked;
  private final Executor fxExecutor;
  private final ExecutorService worker =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("practice").factory());
  private final Value<List<String>> off = new Value<>(List.of());
  private final Value<Boolean> isWitnessOff = new Value<>(false);
  private final Value<NetworkCut> cut = new Value<>(NetworkCut.NONE);
  private final Value<Integer> kills = new Value<>(0);
  private final Value<Optional<Message>> failure = new Value<>(Optional.empty());
  private final Value<Integer> pending = new Value<>(0);

  private final List<String> powerCuts = new ArrayList<>();
  private final InstantSource clock;
  private Instant lastCommand = Instant.MIN;

  private interface Fault {
    void inject() throws PracticeException, RemoteException, InterruptedException;
  }

  /// @param locked whether the controls are disabled, for example during a drill
  /// @param clock the nodes' clock
  /// @param fxExecutor schedules a task on the JavaFX thread
  public PracticeControls(
      PracticeHosts hosts,
      ClusterModel cluster,
      ClusterNodes nodes,
      ObservableValue<Boolean> locked,
      InstantSource clock,
      Executor fxExecutor) {
    this.hosts = hosts;
    this.cluster = cluster;
    this.nodes = nodes;
    this.locked = locked;
    this.fxExecutor = fxExecutor;
    this.clock = clock;
    Stream.of(off, isWitnessOff, cut)
        .forEach(fault ->
            fault.subscribe(
                _ -> cluster.setFaults(new Faults(off.get(), isWitnessOff.get(), cut.get()))));
  }

  List<String> nodes() {
    return cluster.spec().nodes().stream().map(NodeSpec::name).toList();
  }

  boolean hasReplicationNetwork() {
    return cluster.spec().hasReplicationNetwork();
  }

  /// The nodes that are powered off.
  public ReadOnlyObjectProperty<List<String>> off() {
    return off;
  }

  boolean hasWitness() {
    return cluster.spec().witness().isPresent();
  }

  ReadOnlyObjectProperty<Boolean> isWitnessOff() {
    return isWitnessOff;
  }

  /// The nodes that are powered off, the one that was powered off last first, and then the witness.
  public List<String> machinesOff() {
    return Stream.concat(
            off.get().stream()
                .sorted(Comparator.comparingInt(node -> -powerCuts.lastIndexOf(node))),
            Stream.of(WitnessSpec.NAME).filter(_ -> isWitnessOff.get()))
        .toList();
  }

  /// The label of the button that changes the machine's power state.
  Message powerLabel(String machine) {
    boolean isOff = machinesOff().contains(machine);
    return machine.equals(WitnessSpec.NAME)
        ? Message.of(isOff ? "ui.power.witness-on" : "ui.power.witness-off")
        : Message.of(isOff ? "ui.power.on" : "ui.power.off", machine);
  }

  public ReadOnlyObjectProperty<NetworkCut> cut() {
    return cut;
  }

  /// The nodes that were powered off with these controls, in order.
  public List<String> powerCuts() {
    return List.copyOf(powerCuts);
  }

  /// How often PostgreSQL was killed.
  public ReadOnlyObjectProperty<Integer> kills() {
    return kills;
  }

  /// Why the last command failed, if it did.
  public ReadOnlyObjectProperty<Optional<Message>> failure() {
    return failure;
  }

  /// Whether a command is still running, such as the boot of a lab node.
  ObservableValue<Boolean> working() {
    return pending.map(count -> count > 0);
  }

  /// Whether the status was read after the last command had finished.
  public boolean isReflectedIn(ClusterStatus status) {
    return pending.get() == 0 && status.taken().isAfter(lastCommand);
  }

  ObservableValue<Boolean> locked() {
    return locked;
  }

  /// Powers a node or the witness on or off.
  public void power(String node, boolean on) {
    if (!on && nodes().contains(node)) {
      powerCuts.add(node);
    }
    cluster.addEvent(
        Message.of(on ? "ui.power.went-on" : "ui.power.went-off", node),
        on ? Tone.PLAIN : Tone.WARN);
    submit(() -> hosts.power(node, on), () -> {});
  }

  /// Cuts the given networks and reconnects the others.
  public void cut(NetworkCut wanted) {
    boolean restores = wanted == NetworkCut.NONE;
    submit(
        () -> hosts.cut(wanted),
        () -> {
          cut.set(wanted);
          cluster.addEvent(
              Message.of(restores ? "ui.power.was-mended" : "ui.power.was-cut"),
              restores ? Tone.PLAIN : Tone.WARN);
        });
  }

  /// Kills PostgreSQL's main process on the active node.
  public void kill() {
    Optional<String> active = cluster.status().flatMap(ClusterStatus::groupOn);
    if (active.isEmpty()) {
      cluster.addEvent(Message.of("ui.power.nothing-to-kill"), Tone.PLAIN);
      return;
    }
    Run command = Run.script(KILL, cluster.spec().drbd().mount() + "/data");
    submit(
        () -> {
          boolean killed = nodes.get(active.get()).run(command).succeeded();
          fxExecutor.execute(() -> killed(active.get(), killed));
        },
        () -> {});
  }

  private void killed(String node, boolean succeeded) {
    if (succeeded) {
      kills.set(kills.get() + 1);
      cluster.addEvent(Message.of("ui.power.was-killed", node), Tone.WARN);
    } else {
      cluster.addEvent(Message.of("ui.power.nothing-to-kill"), Tone.PLAIN);
    }
  }

  /// Rereads the power state, which a fence device or a drill might have changed.
  public void refresh() {
    if (pending.get() == 0) {
      worker.execute(this::readPower);
    }
  }

  private void submit(Fault fault, Runnable done) {
    failure.set(Optional.empty());
    pending.set(pending.get() + 1);
    worker.execute(() -> {
      try {
        fault.inject();
        fxExecutor.execute(done);
      } catch (PracticeException e) {
        failed(e.userMessage());
      } catch (RemoteException e) {
        failed(e.userMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } finally {
        readPower();
        fxExecutor.execute(this::finished);
      }
    });
  }

  private void finished() {
    lastCommand = clock.instant();
    pending.set(pending.get() - 1);
  }

  private void failed(Message why) {
    fxExecutor.execute(() -> {
      failure.set(Optional.of(why));
      cluster.addEvent(why, Tone.WARN);
    });
  }

  private void readPower() {
    List<String> now = nodes().stream().filter(node -> !hosts.isOn(node)).toList();
    boolean lacksWitness = hasWitness() && !hosts.isOn(WitnessSpec.NAME);
    fxExecutor.execute(() -> {
      off.set(now);
      isWitnessOff.set(lacksWitness);
    });
  }

  @Override
  public void close() {
    worker.shutdownNow();
  }
}
