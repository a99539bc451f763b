package futago.platform;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.command.Template;
import futago.command.WaitFor;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Pacemaker 1.0 with its bundled `crm` shell, as on the slides. The shell's exit status is never
/// trusted, because it is 0 even if nothing was done.
final class CrmShell10 implements ClusterShell {
  @Override
  public ConfigurationTool tool() {
    return ConfigurationTool.CRMSH;
  }

  @Override
  public Run load(String file) {
    // Uses `replace`, as on the slides, unless resources are running: `replace` then fails ("can't
    // delete it", "CIB erase aborted"), so `update` is used. The output must be checked, because
    // with an unknown parameter, agent or resource crm commits nothing but exits with 0.
    return Run.script(Template.render("scripts/crm10-load.sh", Map.of()), file)
        .withBrief(Message.of("platform.brief.load"), "crm configure load replace " + file);
  }

  @Override
  public Run moveAndWait(String group, List<String> members, String target, int seconds) {
    // Without `force`, the migration only ties with the INFINITY stickiness: it exits with 0 and
    // nothing moves. With `force`, the current node is also banned until the constraint is removed.
    // "Started" in crm_mon means that the start has finished; 1.0 shows no pending state.
    return new GroupMove(ManualCommands.HEARTBEAT, "exit 1").run(group, members, target, seconds);
  }

  @Override
  public Run standby(String node) {
    return Run.asRoot("crm", "node", "standby", node);
  }

  @Override
  public Run online(String node) {
    return Run.asRoot("crm", "node", "online", node);
  }

  @Override
  public Run maintenance(boolean on) {
    // Delete the property instead of setting it to false, to restore the original configuration.
    return on
        ? Run.asRoot("crm_attribute", "-t", "crm_config", "-n", "maintenance-mode", "-v", "true")
        : Run.asRoot("crm_attribute", "-t", "crm_config", "-n", "maintenance-mode", "-D");
  }

  @Override
  public WaitFor waitUntilIdle() {
    // Pacemaker 1.0 has no `crm_resource --wait`. The controller is also idle just before it acts
    // on a request, and for a few seconds between starting and promoting DRBD, so it must be idle
    // twice. Right after a node leaves, there is briefly no controller to query.
    return WaitFor.until(
        Message.of("platform.wait.cluster-idle"),
        Run.script(
                """
                idle() {
                  controller=$(crmadmin -D 2>/dev/null | sed -n 's/^Designated Controller is: *\\([^ ]*\\).*/\\1/p')
                  [ -n "$controller" ] && crmadmin -S "$controller" 2>&1 | grep S_IDLE
                }
                sleep 2
                idle || { crm_mon -1 -r; exit 1; }
                sleep 6
                idle || { crm_mon -1 -r; exit 1; }
                """)
            .withBrief(Message.of("platform.brief.idle"), "crmadmin -D", "crmadmin -S NODE"),
        Duration.ofMinutes(10));
  }

  @Override
  public List<Action> reprobeIfStopped(String group) {
    return List.of(
        waitUntilIdle(),
        new OnlyIf(
            Message.of("platform.shell.group-stopped"),
            Run.script(
                """
                seen=$(crm_resource -W -r "$1" 2>&1)
                case $seen in *'is running on'*) exit 1 ;; *'is NOT running'*) ;; *) echo "$seen" >&2; exit 2 ;; esac
                """,
                group),
            List.of(Run.asRoot("crm", "resource", "cleanup", group))));
  }

  @Override
  public List<Action> cleanup(String resource) {
    // Wait for idle: a cleanup during an in-flight operation can block the cluster for five
    // minutes.
    return List.of(waitUntilIdle(), Run.asRoot("crm", "resource", "cleanup", resource));
  }
}
