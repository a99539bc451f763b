package futago.simulator.pacemaker.agent;

import futago.simulator.machine.Call;
import futago.simulator.machine.Machine;
import futago.simulator.machine.PowerSwitches;
import futago.simulator.machine.Program;
import futago.simulator.machine.Timeline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Simulates `fence_ipmilan` of fence-agents 4.12, with its options on standard input. The messages
/// were captured from the real agent running against `ipmi_sim`.
public final class FenceAgent implements Program {
  /// The parameters from the agent's metadata that the simulator supports.
  public static final Set<String> OPTIONS =
      Set.of("ip", "username", "password", "lanplus", "cipher", "ipport", "privlvl", "plug");

  private static final Set<String> OTHERS = Set.of("action", "nodename", "verbose", "port");
  private static final Duration ASKING = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int OFF = 2;

  /// A server's power-on self-test. Without it, a fenced node could rejoin before the failover.
  private static final Duration SELF_TEST = Duration.ofMinutes(1);

  private final Timeline timeline;

  private FenceAgent(Timeline timeline) {
    this.timeline = timeline;
  }

  /// Installs the agents of the package `fence-agents`. Only `fence_ipmilan` is modeled.
  public static void installOn(Machine machine, Timeline timeline) {
    machine.install("fence_ipmilan", new FenceAgent(timeline));
    for (String other : Set.of("fence_redfish", "fence_virsh", "fence_apc_snmp", "fence_idrac")) {
      machine.install(other, Machine::notModelled);
    }
  }

  @Override
  public int run(Call call) throws InterruptedException {
    if (!call.arguments().isEmpty()) {
      return Machine.notModelled(call);
    }
    Map<String, String> options = options(call);
    if ("metadata".equals(options.get("action"))) {
      call.out().println("<resource-agent name=\"fence_ipmilan\"><parameters>");
      Stream.concat(OPTIONS.stream(), OTHERS.stream())
          .sorted()
          .forEach(name -> call.out().println("<parameter name=\"" + name + "\"/>"));
      call.out().println("</parameters></resource-agent>");
      return 0;
    }
    PowerSwitches switches = call.machine().part(PowerSwitches.class);
    Optional<Machine> target = switches.at(options.getOrDefault("ip", ""));
    timeline.sleep(target.isPresent() ? ASKING : TIMEOUT);
    if (target.isEmpty()) {
      return failed(call, "Connection timed out");
    }
    if (!switches.opensTo(options.get("password"))) {
      return failed(call, "Failed: Unable to obtain correct plug status or plug is not available");
    }
    return act(call, target.get(), options.getOrDefault("action", "reboot"));
  }

  private int act(Call call, Machine target, String action) {
    switch (action) {
      case "monitor" -> {}
      case "status" -> {
        call.out().println("Status: " + (target.isOn() ? "ON" : "OFF"));
        return target.isOn() ? 0 : OFF;
      }
      case "off", "reboot" -> {
        target.power(false);
        if (action.equals("reboot")) {
          bootAfterSelfTest(target);
        }
        call.out().println(action.equals("off") ? "Success: Powered OFF" : "Success: Rebooted");
      }
      default -> {
        return Machine.notModelled(call);
      }
    }
    return 0;
  }

  private void bootAfterSelfTest(Machine target) {
    timeline.work(
        SELF_TEST,
        () -> {
          target.power(true);
          return target;
        },
        _ -> {});
  }

  private static int failed(Call call, String why) {
    call.err().println("2026-12-21 12:20:17,695 ERROR: " + why + "\n\n");
    return 1;
  }

  private static Map<String, String> options(Call call) {
    var options = new HashMap<String, String>();
    try {
      for (String line :
          new String(call.in().readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        String name = line.replaceFirst("=.*", "");
        if (OPTIONS.contains(name) || OTHERS.contains(name)) {
          options.put(name, line.substring(Math.min(line.length(), name.length() + 1)));
        } else {
          call.err().println("WARNING:root:Parse error: Ignoring unknown option '" + line + "'");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return options;
  }
}
