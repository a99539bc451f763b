package futago.platform;

import futago.command.Run;
import futago.command.Shell;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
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
      return Run.script(
              withoutRestart(
                  """
                  set -e
                  work=$(mktemp -d)
                  trap 'rm -rf "$work"' EXIT
                  cibadmin --empty >"$work/ours"
                  sh "$1" "$work/ours"
                  cibadmin --query >"$work/old"
                  cp "$work/old" "$work/new"
                  ours() { CIB_file="$work/ours" cibadmin --query --scope "$1"; }
                  CIB_file="$work/new" cibadmin --replace --scope resources --xml-text "$(ours resources)"
                  for part in crm_config rsc_defaults constraints; do
                    CIB_file="$work/new" cibadmin --modify --allow-create --scope $part --xml-text "$(ours $part)"
                  done
                  pcs cluster cib-push "$work/new" diff-against="$work/old"
                  """),
              file)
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
        + """
        crm_resource --resource %1$s --locate 2>/dev/null | grep -q 'is running on' || { load "$1"; exit; }
        look_again() { cibadmin --delete --xml-text '<cluster_property_set id="futago-alone"/>'; }
        trap look_again EXIT
        trap 'exit 130' HUP INT TERM
        trap '' PIPE
        look_again
        # What a person has set comes before the rule. To be left alone is what is wanted here, too.
        case $(crm_attribute --name maintenance-mode --query --quiet 2>/dev/null) in
          [Ff][Aa][Ll][Ss][Ee] | [Nn][Oo] | [Oo][Ff][Ff] | [Nn] | 0) crm_attribute --name maintenance-mode --delete ;;
        esac
        cibadmin --modify --allow-create --scope crm_config --xml-text "
          <cluster_property_set id='futago-alone'>
            <rule id='futago-alone-rule' score='INFINITY'>
              <date_expression id='futago-alone-end' operation='lt' end='$(date -u -d '6 minutes' +%%FT%%TZ)'/>
            </rule>
            <nvpair id='futago-alone-mode' name='maintenance-mode' value='true'/>
          </cluster_property_set>" || exit
        endpoint() {
          crm_resource --resource %2$s --get-parameter pgport
          for name in %4$s; do crm_resource --resource %3$s --get-parameter $name 2>/dev/null; done
        }
        old_endpoint=$(endpoint)
        load "$1" || exit
        crm_resource --wait --timeout=60s
        # A new port or address needs the restart that follows the maintenance. A refresh clears the history of
        # the whole group, so Pacemaker would never remove the old address.
        [ "$(endpoint)" != "$old_endpoint" ] || crm_resource --refresh --resource %2$s || exit
        crm_resource --wait --timeout=60s
        look_again
        crm_resource --wait --timeout=90s || :
        """
            .formatted(
                ResourceNames.GROUP,
                ResourceNames.POSTGRESQL,
                ResourceNames.ADDRESS,
                addressParameters);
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
