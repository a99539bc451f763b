package futago.platform;

import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The distribution's tool for writing Pacemaker's configuration. Both tools start slowly: 15 s was
/// measured on an emulated machine.
public enum ConfigurationTool {
  /// Debian's and Ubuntu's crm(8).
  CRMSH("crm") {
    @Override
    String quoted(String name, String value) {
      return name + "=\"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    // The slides use `replace`, which first erases the configuration, including the cluster's own
    // properties. crm_mon then shows "Stack: unknown" until the next election. An empty cluster
    // does not need `replace`.
    @Override
    Run load(String file) {
      return Run.script(withoutRestart("crm configure load update \"$1\""), file)
          .withBrief(Message.of("platform.brief.crm"), "crm configure load update " + file);
    }

    @Override
    Run removeFenceDevices(List<String> devices) {
      var delete = new ArrayList<>(List.of("crm", "--force", "configure", "delete"));
      delete.addAll(devices);
      return Run.asRoot(delete);
    }
  },
  /// Enterprise Linux's pcs(8).
  PCS("pcs") {
    @Override
    String quoted(String name, String value) {
      return Shell.quote(name + "=" + value);
    }

    // pcs can create resources but cannot reconcile existing ones. The file therefore builds a
    // separate CIB, which replaces Futago's part in a copy of the live CIB, and only the difference
    // is pushed. Constraints from other sources are kept, most importantly DRBD's resource fencing
    // constraint.
    @Override
    Run load(String file) {
      return Run.script(withoutRestart(Template.render("scripts/pcs-load.sh", Map.of())), file)
          .withBrief(
              Message.of("platform.brief.pcs"),
              "pcs cluster cib CIB",
              "sh " + file + " CIB",
              "pcs cluster cib-push CIB");
    }

    @Override
    Run removeFenceDevices(List<String> devices) {
      return Run.script(
          "for device in "
              + String.join(" ", devices)
              + "; do pcs stonith delete $device || exit; done");
    }
  };

  /// Wraps a load command so that running resources are not restarted.
  ///
  /// Pacemaker restarts a resource whose parameters have changed, along with its dependents, but
  /// not one that it finds running at the initial probe. The script therefore loads the
  /// configuration in maintenance mode and then clears the operation history. The trap always ends
  /// maintenance mode. SIGPIPE is ignored because nothing reads the output after a disconnect. If
  /// the node loses power, maintenance mode expires automatically.
  private static String withoutRestart(String load) {
    return withoutRestart(load, "ip cidr_netmask nic");
  }

  /// Wraps a load command so that running resources restart only for a new port or address.
  ///
  /// @param addressParameters the parameters of the virtual IP whose change needs a restart
  private static String withoutRestart(String load, String addressParameters) {
    return "load() (\n"
        + load.strip()
        + " || exit\n"
        + DISABLE_LINK_CHECK
        + ")\n"
        + Template.render(
            "scripts/load-without-restart.sh",
            Map.of(
                "group",
                ResourceNames.GROUP,
                "postgresql",
                ResourceNames.POSTGRESQL,
                "address",
                ResourceNames.ADDRESS,
                "addressParameters",
                addressParameters));
  }

  /// Disables IPaddr2's link check. Since resource-agents 4.17, IPaddr2 fails if any interface is
  /// down, even an unrelated one, so a rebooting network switch would ban the database from both
  /// nodes. Older versions lack the parameter.
  private static final String DISABLE_LINK_CHECK =
      """
      ! grep -qs check_link_status /usr/lib/ocf/resource.d/heartbeat/IPaddr2 ||
        crm_resource --resource %s --set-parameter check_link_status --parameter-value false
      """
          .formatted(ResourceNames.ADDRESS);

  private final String language;

  ConfigurationTool(String language) {
    this.language = language;
  }

  /// See {@link ClusterShell#setAddressInterface}.
  static Run setAddressInterface(Optional<String> name) {
    String command =
        "crm_resource --resource "
            + ResourceNames.ADDRESS
            + name.map(each -> " --set-parameter nic --parameter-value " + Shell.quote(each))
                .orElse(" --delete-parameter nic");
    return Run.script(withoutRestart(command, "ip cidr_netmask"))
        .withBrief(Message.of("replacement.brief.interface"), command);
  }

  /// See {@link ClusterShell#language}.
  String language() {
    return language;
  }

  /// See {@link ClusterShell#quoted}.
  abstract String quoted(String name, String value);

  /// See {@link ClusterShell#load}.
  abstract Run load(String file);

  /// See {@link ClusterShell#removeFenceDevices}.
  abstract Run removeFenceDevices(List<String> devices);
}
