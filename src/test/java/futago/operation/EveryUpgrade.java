package futago.operation;

import futago.remote.CommandResult;
import java.util.List;

/// Each phase of the upgrades, with hosts on which it can be planned but not run.
final class EveryUpgrade {
  private static final String DEBIAN_12 = "system debian 12\nend";
  private static final String DEBIAN_13 = "system debian 13\nunverified\nend";
  private static final String KEPT = "result: previous\t14\t52428800\t1798567854\n";

  private EveryUpgrade() {}

  static List<EveryOperation> all() {
    return List.of(
        system("first-node", "--os", DEBIAN_12, DEBIAN_12),
        system("second-node", "--os", DEBIAN_13, DEBIAN_12),
        system("completion", "--os", DEBIAN_13, DEBIAN_13),
        system("rollback", "--os --rollback", DEBIAN_13, DEBIAN_12),
        major("rehearsal", "--postgresql 17 --rehearse", ""),
        major("switch", "--postgresql 17", "result: rehearsed\t17\t20\t60\n"),
        major("completion", "--postgresql 15", KEPT + "result: unfinished\t15\n"),
        major("rollback", "--rollback", KEPT),
        major("deletion", "--delete-old-data", KEPT));
  }

  private static EveryOperation system(
      String phase, String options, String active, String standby) {
    return new EveryOperation(
        "upgrade-os-" + phase,
        () ->
            hosts("")
                .both(
                    node ->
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
        .both(
            node ->
                node.answers("server-installed", state.contains(KEPT) ? 0 : 1, "")
                    .answers("missing-extensions", 0, "")
                    .answers("pgbackrest-version", 0, "2.55.1"));
  }
}
