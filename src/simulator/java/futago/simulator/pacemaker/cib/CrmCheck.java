package futago.simulator.pacemaker.cib;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Validates a configuration as the crm shells do before they commit it.
public final class CrmCheck {
  /// The valid agent parameters (`!` marks a required one), meta attributes and cluster properties.
  private static final Map<String, List<String>> KNOWN =
      """
      ocf:linbit:drbd drbd_resource! drbdconf wfc_timeout stop_outdates_secondary \
        adjust_master_score unfence_if_all_uptodate
      ocf:heartbeat:Filesystem fstype! directory! device! options statusfile_prefix run_fsck \
        fast_stop force_unmount
      ocf:heartbeat:IPaddr2 ip! nic cidr_netmask broadcast iflabel lvs_support mac clusterip_hash \
        unique_clone_address arp_interval arp_count arp_bg arp_mac preferred_lft
      ocf:heartbeat:pgsql pgctl start_opt ctl_opt psql pgdata pgdba pghost pgport monitor_user \
        monitor_password monitor_sql config pgdb logfile socketdir stop_escalate rep_mode
      ocf:futago:pgsql bindir! pgdata! pgport start_opt
      ocf:heartbeat:Dummy state fake
      stonith:fence_ipmilan ip username password lanplus cipher ipport privlvl plug \
        pcmk_host_list pcmk_host_map
      meta_attributes target-role is-managed priority resource-stickiness migration-threshold \
        failure-timeout clone-max clone-node-max notify master-max master-node-max promotable \
        promoted-max promoted-node-max
      cluster_property_set no-quorum-policy stonith-enabled startup-fencing \
        priority-fencing-delay dc-version cluster-infrastructure maintenance-mode load-threshold \
        futago-move
      """
          .lines()
          .map(line -> List.of(line.trim().split(" +")))
          .collect(Collectors.toMap(List::getFirst, Function.identity()));

  private final List<String> errors = new ArrayList<>();
  private final boolean old;

  private CrmCheck(boolean old) {
    this.old = old;
  }

  /// Returns the errors in a configuration, each starting with `ERROR:`.
  ///
  /// @param old whether it is for Pacemaker 1.0
  public static List<String> of(boolean old, Cib cib) {
    var check = new CrmCheck(old);
    Model model = Model.of(cib);
    model.primitives().forEach(check::primitive);
    cib.configuration()
        .deep()
        .filter(each -> KNOWN.containsKey(each.name()))
        .forEach(set -> check.known(owner(set), set.name(), "attribute", names(set)));
    check.references(cib);
    boolean fenced = model.property("stonith-enabled", "true").equals("true");
    if (fenced
        && !model.primitives().isEmpty()
        && model.primitives().stream().noneMatch(Model.Primitive::isFenceDevice)) {
      check.errors.add("ERROR: unpack_resources: no STONITH resources have been defined");
    }
    return check.errors;
  }

  private static String owner(Element set) {
    return set.id().replaceFirst("-meta_attributes$", "");
  }

  private static Set<String> names(Element set) {
    return set.all("nvpair").stream().map(each -> each.get("name")).collect(Collectors.toSet());
  }

  private void primitive(Model.Primitive primitive) {
    List<String> known = KNOWN.get(primitive.agent());
    if (known == null) {
      errors.add("ERROR: " + primitive.agent() + ": no such resource agent");
      return;
    }
    known.stream()
        .filter(each -> each.endsWith("!"))
        .map(each -> each.replace("!", ""))
        .filter(each -> !primitive.params().containsKey(each))
        .forEach(each ->
            errors.add(
                "ERROR: " + primitive.id() + ": required parameter " + each + " not defined"));
    known(primitive.id(), primitive.agent(), "parameter", primitive.params().keySet());
    boolean valid =
        primitive.operations().stream()
            .map(Model.Operation::onFail)
            .allMatch(Set.of("", "ignore", "block", "restart")::contains);
    if (!valid) {
      errors.add("ERROR: CIB did not pass schema validation");
    }
  }

  /// Reports unknown names. The old DRBD agent does not support `unfence_if_all_uptodate`.
  private void known(String who, String kind, String what, Set<String> names) {
    names.stream()
        .filter(name ->
            Stream.of(name, name + "!").noneMatch(KNOWN.get(kind)::contains)
                || (old && name.equals("unfence_if_all_uptodate")))
        .forEach(
            name -> errors.add("ERROR: " + who + ": " + what + " " + name + " does not exist"));
  }

  private void references(Cib cib) {
    var known = new HashSet<String>(Set.of(""));
    cib.section("resources").deep().map(Element::id).forEach(known::add);
    cib.section("constraints").children().stream()
        .flatMap(each -> Stream.of("rsc", "with-rsc", "first", "then").map(each::get))
        .filter(id -> !known.contains(id))
        .forEach(id -> errors.add("ERROR: CIB did not pass schema validation: unknown ID " + id));
  }
}
