package futago.simulator.pacemaker.agent;

import futago.simulator.machine.Machine;
import java.time.Duration;
import java.util.Map;

/// The available resource agents and the durations of their operations. The durations were measured
/// with Pacemaker 1.0 on idle hardware, and include DRBD's pre- and post-notifications.
public final class Agents {
  private static final String ROOT = "/usr/lib/ocf/resource.d/";

  private static final Map<String, Duration> TIMES =
      Map.ofEntries(
          Map.entry("drbd start", Duration.ofMillis(1500)),
          Map.entry("drbd stop", Duration.ofMillis(2500)),
          Map.entry("drbd promote", Duration.ofMillis(1800)),
          Map.entry("drbd demote", Duration.ofMillis(2500)),
          Map.entry("drbd monitor", Duration.ofMillis(300)),
          Map.entry("Filesystem start", Duration.ofMillis(800)),
          Map.entry("Filesystem stop", Duration.ofMillis(800)),
          Map.entry("IPaddr2 start", Duration.ofMillis(500)),
          Map.entry("IPaddr2 stop", Duration.ofMillis(500)),
          Map.entry("pgsql start", Duration.ofMillis(1000)),
          Map.entry("pgsql stop", Duration.ofMillis(1000)));

  private static final Duration OTHERWISE = Duration.ofMillis(200);

  private Agents() {}

  /// Installs the agents of the package `resource-agents`, and the program behind Futago's own.
  public static void installOn(Machine machine) {
    machine.install(path("ocf:heartbeat:Filesystem"), ResourceAgents.fileSystem());
    machine.install(path("ocf:heartbeat:IPaddr2"), ResourceAgents.address());
    machine.install(path("ocf:heartbeat:pgsql"), ResourceAgents.database());
    machine.install(path("ocf:futago:pgsql"), ResourceAgents.database());
    machine.install(path("ocf:heartbeat:Dummy"), ResourceAgents.dummy());
  }

  /// Installs the DRBD agent, which ships with the DRBD tools.
  public static void installDrbdsOn(Machine machine) {
    machine.install(path("ocf:linbit:drbd"), DrbdAgent.program());
  }

  /// The path of an agent's executable.
  ///
  /// @param agent such as `ocf:heartbeat:IPaddr2`
  public static String path(String agent) {
    return ROOT + agent.replaceFirst("^ocf:", "").replace(':', '/');
  }

  /// The fixed duration of a call, excluding any time that the simulated agent spends itself.
  public static Duration takes(String agent, String operation) {
    String type = agent.substring(agent.lastIndexOf(':') + 1);
    return TIMES.getOrDefault(type + " " + operation, OTHERWISE);
  }
}
