package futago.simulator.drbd;

import futago.simulator.machine.Call;
import futago.simulator.machine.Machine;

/// Stands in for `futago-disk`. Simulated disks have no UUID and never change their names.
final class FutagoDisk {
  static final String PATH = "/var/lib/futago/futago-disk";

  private FutagoDisk() {}

  static int run(Call call) {
    switch (call.arguments().getFirst()) {
      case "path" -> call.out().println(call.arguments().getLast());
      case "search" -> call.out().println("unrecorded");
      case "record", "is-recorded", "configure", "is-configured", "forget-missing" -> {}
      default -> {
        return Machine.notModelled(call);
      }
    }
    return 0;
  }
}
