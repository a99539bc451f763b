package futago.operation;

import futago.remote.CommandResult;
import java.util.List;

/// Each phase of the upgrades, with hosts on which it can be planned but not run.
final class EveryUpgrade {
  private static final String DEBIAN_12 = "system debian 12\nend";
  private static final String DEBIAN_13 = "system debian 13\nunverified\nend";
  private static final String KEPT = "result: previous\t14\t52428800\t1798567854\n";

  private EveryUpgrade() {}

  /// The phases that are compared between the front ends, and with golden plans.
  static List<EveryOperation> first() {
    return List.of(
        clicking("upgrade-system-start", system("first-node", "--os", DEBIAN_12, DEBIAN_12)),
        clicking(
            "upgrade-to-17 upgrade-rehearse", major("rehearsal", "--postgresql 17 --rehearse", "")),
        clicking(
            "upgrade-to-17 upgrade-start",
            major("switch", "--postgresql 17", "result: rehearsed\t17\t20\t60\n")),
        clicking("upgrade-rollback", major("rollback", "--rollback", KEPT)),
        clicking("upgrade-delete", major("deletion", "--delete-old-data", KEPT)));
  }

  static List<EveryOperation> later() {
    return List.of(
        system("second-node", "--os", DEBIAN_13, DEBIAN_12),
        system("completion", "--os", DEBIAN_13, DEBIAN_13),
        system("rollback", "--os --rollback", DEBIAN_13, DEBIAN_12),
        major("completion", "--postgresql 15", KEPT + "result: unfinished\t15\n"));
  }

  /// The run ends at its first change, because the later steps would wait for a real cluster.
  private static EveryOperation clicking(String clicks, EveryOperation phase) {
    return new EveryOperation(
        phase.name(),
        () ->
            phase
                .hosts()
                .call()
                .both(node ->
                    node.on("/run/futago-upgrade/program", 1, "not scripted")
                        .on("release-download", 1, "not scripted")),
        phase.commandWith("--confirm", "pgha"),
        List.of(clicks.split(" ")));
  }

  private static EveryOperation system(
      String phase, String options, String active, String standby) {
    return new EveryOperation(
        "upgrade-os-" + phase,
        () ->
            hosts("")
                .both(node ->
                    node.on(
                        "release-state",
                        (_, _) ->
                            new CommandResult(
                                0, node.name().equals("alice") ? active : standby, ""))),
        command(options),
        List.of());
  }

  private static EveryOperation major(String phase, String options, String state) {
    return new EveryOperation(
        "upgrade-postgresql-" + phase, () -> hosts(state), command(options), List.of());
  }

  private static List<String> command(String options) {
    return List.of(("upgrade " + options).split(" "));
  }

  private static ScriptedHosts hosts(String state) {
    return ScriptedHosts.in("healthy")
        .prints("", "end")
        .prints("-s state", "result: version\t15\n" + state + "end")
        .both(node ->
            node.answers("server-installed", state.contains(KEPT) ? 0 : 1, "")
                .answers("missing-extensions", 0, "")
                .answers("pgbackrest-version", 0, "2.55.1"));
  }
}
