package futago.platform;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.command.WaitFor;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Commands for Pacemaker 2.1 and 3.0: crm_resource(8) and crm_attribute(8).
///
/// @param tool the tool that writes the configuration
record PacemakerShell(ConfigurationTool tool) implements ClusterShell {
  private static final List<String> REPLICATION =
      List.of(ResourceNames.DRBD, ResourceNames.DRBD_CLONE);

  /// `--locate` prints "is running on" or "is NOT running", and exits with 0 in both cases.
  private static final String IS_STOPPED =
      """
      seen=$(crm_resource --resource "$1" --locate 2>&1)
      case $seen in *'is running on'*) exit 1 ;; *'is NOT running'*) ;; *) echo "$seen" >&2; exit 2 ;; esac
      """;

  @Override
  public Run moveAndWait(String group, List<String> members, String target, int seconds) {
    // --force also bans the current node. The stickiness is INFINITY, so a preference would only
    // tie with it.
    return new GroupMove(ManualCommands.COROSYNC, "true").run(group, members, target, seconds);
  }

  @Override
  public Run standby(String node) {
    return Run.asRoot("crm_attribute", "--node", node, "--name", "standby", "--update", "on");
  }

  @Override
  public Run online(String node) {
    return Run.asRoot("crm_attribute", "--node", node, "--name", "standby", "--delete");
  }

  @Override
  public Run maintenance(boolean on) {
    // Delete the property instead of setting it to false, to restore the original configuration.
    return on
        ? Run.asRoot("crm_attribute", "--name", "maintenance-mode", "--update", "true")
        : Run.asRoot("crm_attribute", "--name", "maintenance-mode", "--delete");
  }

  @Override
  public WaitFor waitUntilIdle() {
    // `--wait` is not enough. It never returns while a failed stop blocks a resource, because later
    // actions stay pending. It can also return too early, because it ignores notify actions, and a
    // cleanup during one can stop a healthy database. The 5 s give the controller time to act on
    // the latest request.
    return WaitFor.until(
        Message.of("platform.wait.cluster-idle"),
        Run.script(
                """
                crm_resource --wait --timeout=5s
                controller=$(crmadmin -D 2>/dev/null | sed -n 's/^Designated Controller is: *\\([^ ]*\\).*/\\1/p')
                [ -n "$controller" ] && crmadmin -S "$controller" 2>&1 | grep S_IDLE
                """)
            .withBrief(Message.of("platform.brief.idle"), "crm_resource --wait"),
        Duration.ofMinutes(10));
  }

  @Override
  public List<Action> reprobeIfStopped(String group) {
    // Use --refresh, because a cleanup does nothing if no failure is recorded.
    return List.of(
        new OnlyIf(
            Message.of("platform.shell.group-stopped"),
            Run.script("crm_resource --wait --timeout=120s || exit 1\n" + IS_STOPPED, group),
            List.of(Run.asRoot("crm_resource", "--refresh"))));
  }

  @Override
  public List<Action> cleanup(String resource) {
    // Wait for idle first, because a cleanup during an in-flight operation can block the cluster.
    // `--refresh` reprobes the resource but clears its entire history, which for DRBD restarts the
    // dependent group. For DRBD, only failures are therefore cleared, unless the group is already
    // stopped.
    Run refresh = Run.asRoot("crm_resource", "--refresh", "--resource", resource);
    if (!REPLICATION.contains(resource)) {
      return List.of(waitUntilIdle(), refresh);
    }
    var actions = new ArrayList<>(cleanupFailed(resource));
    actions.addAll(
        List.of(
            waitUntilIdle(),
            new OnlyIf(
                Message.of("platform.shell.group-stopped"),
                Run.script(IS_STOPPED, ResourceNames.GROUP),
                List.of(refresh))));
    return List.copyOf(actions);
  }

  @Override
  public List<Action> cleanupFailed(String resource) {
    return List.of(
        waitUntilIdle(), Run.asRoot("crm_resource", "--cleanup", "--resource", resource));
  }
}
