package futago.simulator.host.system;

import futago.simulator.host.Release;
import futago.simulator.host.Request;
import futago.simulator.host.service.Boot;
import futago.simulator.machine.Kernel;
import futago.simulator.machine.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/// Installs the kernel and the related programs on a host.
public final class SystemPrograms {
  private static final String TRIGGER = "/proc/sysrq-trigger";
  private static final Duration FIRMWARE = Duration.ofSeconds(8);

  private SystemPrograms() {}

  public static void install(Machine machine, Release release) {
    Kernel kernel = release.kernel();
    machine.give(Kernel.class, kernel);
    kernel.provide("loop", () -> {});
    var since = new AtomicReference<Instant>(machine.clock().instant());
    Boot.before(
        machine,
        () -> {
          since.set(machine.clock().instant());
          kernel.loaded().forEach(kernel::unload);
        });
    machine
        .files()
        .generate(
            "/proc/uptime",
            () ->
                "%d.00 %1$d.00\n"
                    .formatted(
                        Duration.between(since.get(), machine.clock().instant()).toSeconds()));
    Request.install(
        machine, "dmesg", "", request -> request.say("Linux version " + kernel.release()));
    Request.install(machine, "modprobe", "", request -> load(request, kernel, release));
    Request.install(machine, "modinfo", "F:k:", request -> show(request, kernel));
    Request.install(machine, "openssl", "-", Openssl::run);
    OpenSsh.install(machine);
    SystemAccounts.install(machine);
    machine.files().install("/proc/sys/kernel/sysrq", "438\n");
    machine.files().install(TRIGGER, "");
    machine.files().react(TRIGGER, text -> sysRq(machine, text.strip()));
    machine.lacks("chronyc", "ntpq", "timedatectl", "mokutil", "grubby");
    if (release.hasRpm()) {
      SeLinux.install(machine);
    } else {
      machine.lacks(
          "getenforce", "setenforce", "selinuxenabled", "semanage", "semodule", "restorecon");
    }
  }

  /// Handles SysRq `o` (power off) and `b` (reboot), without a shutdown or a sync.
  private static void sysRq(Machine machine, String command) {
    if (!command.matches("[ob]?")) {
      machine.noteUnknown("echo " + command + " >" + TRIGGER);
    } else if (!command.isEmpty()) {
      // Not on the caller's thread, which might die with the machine.
      Boot.aside(() -> {
        machine.power(false);
        if (command.equals("b")) {
          machine.clock().sleep(FIRMWARE);
          machine.power(true);
        }
      });
    }
  }

  private static int load(Request request, Kernel kernel, Release release) {
    String module = request.word();
    return kernel.load(module)
        ? 0
        : request.complain(
            1,
            release.isCentos()
                ? "FATAL: Module %s not found."
                : "modprobe: FATAL: Module %s not found in directory /lib/modules/%s",
            module,
            kernel.release());
  }

  /// `modinfo -k KERNEL MODULE`: whether that kernel has it; `modinfo -F version MODULE`.
  private static int show(Request request, Kernel kernel) {
    String module = request.word();
    if (!request.value('k', kernel.release()).equals(kernel.release())
        || !request.value('F', "version").equals("version")) {
      return request.refuse();
    }
    if (!kernel.has(module)) {
      return request.complain(1, "modinfo: ERROR: Module %s not found.", module);
    }
    if (request.has('F')) {
      kernel.versionOf(module).ifPresent(request::say);
      return 0;
    }
    return request.say("name:           " + module);
  }

  /// Installs `chronyc`, as its package does. `makestep` sets the machine's clock to the simulated
  /// time.
  public static void installChronyc(Machine machine) {
    Request.install(
        machine,
        "chronyc",
        "a",
        request -> {
          if (!request.words().equals(List.of("makestep"))) {
            return request.refuse();
          }
          machine.clock().ahead(Duration.ZERO);
          return request.say("200 OK");
        });
  }
}
