package futago.simulator.pacemaker.agent;

import futago.simulator.machine.Addresses;
import futago.simulator.machine.BlockDevice;
import futago.simulator.machine.BlockDevices;
import futago.simulator.machine.Call;
import futago.simulator.machine.Database;
import futago.simulator.machine.FileEntry;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Mounts;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Program;
import futago.simulator.machine.Tool;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Simulates the OCF agents of the package `resource-agents`: `IPaddr2`, `Filesystem`, `pgsql`
/// (without replication) and `Dummy`.
final class ResourceAgents {
  static final int OK = 0;
  private static final int ERROR = 1;
  private static final int NOT_INSTALLED = 5;
  static final int NOT_RUNNING = 7;

  private static final String RECORD_PROGRAM = "/usr/local/sbin/futago-record";

  private ResourceAgents() {}

  /// Builds an agent from one handler per operation.
  static Program agent(Map<String, Tool> operations) {
    Tool agent =
        call -> {
          Tool operation = operations.get(String.join(" ", call.arguments()));
          if (operation == null) {
            throw new NotModelledException();
          }
          return operation.run(call);
        };
    return agent.program();
  }

  static Program address() {
    return agent(
        Map.of(
            "start", ResourceAgents::addAddress,
            "stop", call -> done(() -> addresses(call).remove(parameter(call, "ip"))),
            "monitor", call -> running(addresses(call).has(parameter(call, "ip")))));
  }

  static Program fileSystem() {
    return agent(
        Map.of(
            "start", ResourceAgents::mount,
            "stop", ResourceAgents::unmount,
            "monitor",
                call ->
                    isMounted(call) || hasFuser(call) ? running(isMounted(call)) : noFuser(call)));
  }

  static Program database() {
    return agent(
        Map.of(
            "start", ResourceAgents::startDatabase,
            "new-timeline",
                call -> {
                  Timelines.followChoice(call.machine());
                  return OK;
                },
            "stop",
                call -> {
                  call.machine().part(Database.class).stop();
                  return OK;
                },
            "monitor", call -> running(call.machine().part(Database.class).isRunning())));
  }

  static Program dummy() {
    return agent(
        Map.of(
            "start", call -> done(() -> call.machine().files().install(state(call), "")),
            "stop",
                call -> {
                  if (call.machine().files().exists(state(call))) {
                    call.machine().files().delete(state(call));
                  }
                  return OK;
                },
            "monitor", call -> running(call.machine().files().exists(state(call)))));
  }

  private static String state(Call call) {
    return "/var/run/Dummy-" + call.environment("OCF_RESOURCE_INSTANCE") + ".state";
  }

  private static int done(Runnable deed) {
    deed.run();
    return OK;
  }

  private static int running(boolean runs) {
    return runs ? OK : NOT_RUNNING;
  }

  /// The value of an agent parameter, or an empty string if it is not set.
  static String parameter(Call call, String name) {
    return call.environment("OCF_RESKEY_" + name);
  }

  private static int number(Call call, String name, int otherwise) {
    String given = parameter(call, name);
    return given.isEmpty() ? otherwise : Integer.parseInt(given);
  }

  /// Fails with an exit reason like `ocf_exit_reason`, or succeeds if `trouble` is empty.
  static int ended(Call call, String trouble) {
    return trouble.isEmpty() ? OK : because(call, ERROR, trouble);
  }

  private static int because(Call call, int status, String reason) {
    call.err().println("ocf-exit-reason:" + reason);
    return status;
  }

  /// Fails with "not installed" because a required command is missing.
  static int missing(Call call, String program) {
    return because(call, NOT_INSTALLED, "Setup problem: couldn't find command: " + program);
  }

  private static Addresses addresses(Call call) {
    return call.machine().part(Addresses.class);
  }

  /// Adds the IP address. Without `nic`, uses the interface that has a route to the address's
  /// network.
  private static int addAddress(Call call) {
    String nic = parameter(call, "nic");
    String ip = parameter(call, "ip");
    Optional<String> device =
        nic.isEmpty()
            ? addresses(call).nearTo(ip).map(Addresses.Address::device)
            : addresses(call).all().stream()
                .map(Addresses.Address::device)
                .filter(nic::equals)
                .findFirst();
    if (device.isEmpty()) {
      return because(call, ERROR, "Unknown interface [" + nic + "] No such device.");
    }
    int prefix = number(call, "cidr_netmask", 24);
    addresses(call).add(new Addresses.Address(device.get(), ip, prefix));
    return OK;
  }

  private static boolean isMounted(Call call) {
    return call.machine().part(Mounts.class).at(parameter(call, "directory")).isPresent();
  }

  private static boolean hasFuser(Call call) {
    return call.machine().program("fuser").isPresent();
  }

  /// The real agent reports "not installed" if `fuser` is missing.
  private static int noFuser(Call call) {
    return missing(call, "fuser");
  }

  private static int mount(Call call) throws IOException {
    if (!hasFuser(call)) {
      return noFuser(call);
    }
    Machine machine = call.machine();
    String directory = parameter(call, "directory");
    if (machine.files().find(directory).filter(FileEntry::isDirectory).isEmpty()) {
      return because(
          call,
          NOT_INSTALLED,
          "Couldn't find directory  [" + directory + "] to use as a mount point");
    }
    String path = parameter(call, "device");
    Optional<BlockDevice> device = machine.part(BlockDevices.class).find(path);
    if (device.isEmpty()) {
      return because(
          call, NOT_INSTALLED, "Couldn't find device [" + path + "]. Expected /dev/??? to exist");
    }
    if (!isMounted(call)) {
      machine.part(Mounts.class).mount(device.get(), directory);
    }
    return OK;
  }

  /// Unmounts the file system, first killing the database if it is still running.
  private static int unmount(Call call) {
    if (!isMounted(call)) {
      return OK;
    }
    if (!hasFuser(call)) {
      return noFuser(call);
    }
    Database database = call.machine().part(Database.class);
    if (database.isRunning()) {
      database.kill();
    }
    String directory = parameter(call, "directory");
    return call.machine().part(Mounts.class).unmount(directory).isPresent()
        ? OK
        : because(call, ERROR, "Couldn't unmount " + directory);
  }

  private static int startDatabase(Call call) throws IOException, InterruptedException {
    String programs = parameter(call, "bindir");
    String pgctl = programs.isEmpty() ? parameter(call, "pgctl") : programs + "/pg_ctl";
    if (call.machine().command(pgctl).isEmpty() && call.machine().files().find(pgctl).isEmpty()) {
      return missing(call, pgctl);
    }
    if (call.machine().files().exists(RECORD_PROGRAM)
        && call.exec("root", List.of(RECORD_PROGRAM, "admit")) != 0) {
      return because(call, ERROR, "Nothing confirms that this disk has the current data");
    }
    Timelines.followChoice(call.machine());
    String trouble =
        call.machine()
            .part(Database.class)
            .start(parameter(call, "pgdata"), number(call, "pgport", 5432));
    return trouble.isEmpty() ? OK : because(call, ERROR, "Can't start PostgreSQL.");
  }
}
