package futago.simulator.host.service;

import futago.simulator.host.FilePack;
import futago.simulator.machine.Call;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Service;
import java.time.Duration;
import java.util.List;

/// The boot sequence of a host: starts its services in order, then runs `rc.local`. As on a real
/// host, logins are possible before it has finished.
///
/// @param machine the host
/// @param table its services
public record Boot(Machine machine, ServiceTable table) {
  private static final String INIT = "/sbin/init";
  private static final Duration KERNEL = Duration.ofSeconds(4);

  /// Registers setup, such as setting the host name, that runs at each boot before any service.
  /// Call it before {@link #follow}.
  public static void before(Machine machine, Runnable settings) {
    machine.onPower(on -> {
      if (on) {
        settings.run();
      }
    });
  }

  /// Makes a machine boot every time it is powered on.
  public static void follow(Machine machine, ServiceTable table) {
    var boot = new Boot(machine, table);
    machine.install(INIT, boot::run);
    machine.onPower(on -> {
      if (on) {
        boot.clean();
        aside(() -> machine.launcher().run("", INIT));
      } else {
        table.powerLost();
      }
    });
  }

  /// An interruptible task.
  public interface Work {
    void run() throws InterruptedException;
  }

  /// Runs a task on its own thread, because the caller's thread might die with the machine.
  public static void aside(Work work) {
    Thread.startVirtualThread(() -> {
      try {
        work.run();
      } catch (InterruptedException e) {
        // The machine was powered off before the task finished.
        Thread.currentThread().interrupt();
      }
    });
  }

  /// Deletes the files that do not survive a reboot, keeping the directories.
  private void clean() {
    (table.isSystemds() ? List.of("/run", "/tmp") : List.of("/var/run", "/var/lock/subsys"))
        .forEach(directory -> FilePack.empty(machine, directory));
  }

  private int run(Call call) throws InterruptedException {
    machine.clock().sleep(KERNEL);
    for (String name : table.bootOrder()) {
      Service service = table.find(name).orElseThrow();
      if (!service.isRunning()) {
        service.start(call);
      }
    }
    return !table.isSystemds() && machine.files().exists("/etc/rc.local")
        ? call.exec("root", List.of("sh", "/etc/rc.local"))
        : 0;
  }
}
