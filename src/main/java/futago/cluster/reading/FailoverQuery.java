package futago.cluster.reading;

import futago.cluster.model.Service;
import futago.cluster.model.Takeover;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Shell;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Asks Pacemaker's scheduler where the database would run after the loss of the active node. The
/// constraints are read only to name the obstacle.
///
/// @param canSimulate false for Pacemaker 1.0
record FailoverQuery(Service service, String active, String standby, boolean canSimulate) {
  private static final Probe CONSTRAINTS = Probe.unchecked("constraints", Constraints.SOURCE);
  private static final Probe OPERATIONS =
      Probe.unchecked("crm_mon.xml", "crm_mon -1 -r --output-as=xml");
  private static final Probe PROPERTIES =
      Probe.unchecked("properties", "cibadmin --query -o crm_config");
  private static final Pattern FENCE_DEVICE_RUNS =
      Pattern.compile("resource_agent=\"stonith:[^>]* role=\"Started\"");
  private static final Pattern HAS_WATCHDOG =
      Pattern.compile("name=\"have-watchdog\"[^>]*value=\"true\"");
  private static final Pattern REVISED = Pattern.compile("(?is).*Revised cluster status:(.*)");

  /// Success, and the two ways in which Pacemaker up to 2.0.2 rejects the option.
  private static final Set<Integer> STATUSES_OF_CRM_MON = Set.of(0, 1, 64);

  /// A monitor from before one of these operations has been canceled.
  private static final Set<String> ROLE_CHANGES = Set.of("start", "stop", "promote", "demote");

  /// The probes for any answer other than a plain yes.
  static final List<Probe> DETAILS = List.of(CONSTRAINTS, PROPERTIES);

  List<Probe> probes() {
    return canSimulate ? List.of(simulation(), OPERATIONS) : List.of(CONSTRAINTS);
  }

  /// Whether the answers to [#probes] are inconclusive without those to [#DETAILS].
  boolean needsDetails(Facts facts) {
    return canSimulate && (placement(facts) != Takeover.Answer.YES || needsWatchdog(facts));
  }

  /// The simulation works on a temporary copy of the CIB, which is kept in `/run` in case the
  /// system disk is full. `crm_simulate` does not count votes, so the script passes `--quorum
  /// false` if the standby would lose quorum.
  private Probe simulation() {
    return Probe.unchecked(
        "takeover",
        """
        futago_votes=$(corosync-quorumtool -s)
        futago_total=$(echo "$futago_votes" | sed -n 's/^Total votes: *\\([0-9]*\\).*/\\1/p')
        futago_needed=$(echo "$futago_votes" | sed -n 's/^Quorum: *\\([0-9]*\\).*/\\1/p')
        futago_quorum=
        [ "$futago_total" -gt "$futago_needed" ] || futago_quorum='--quorum false'
        [ -n "$futago_total" ] && CIB_shadow_dir=/run crm_simulate --live-check --simulate --node-down %s $futago_quorum\
        """
            .formatted(Shell.quote(active)));
  }

  Takeover parse(Facts facts) {
    return new Takeover(
        active,
        standby,
        canSimulate ? scheduler(facts) : Takeover.Answer.UNSUPPORTED,
        canSimulate && !needsDetails(facts) ? List.of() : bans(facts.of(CONSTRAINTS).output()),
        canSimulate ? unmonitored(facts.of(OPERATIONS).output()) : List.of());
  }

  /// The simulation assumes a clean shutdown. After a real failure, fencing must succeed first.
  private Takeover.Answer scheduler(Facts facts) {
    Takeover.Answer placement = placement(facts);
    return placement == Takeover.Answer.YES ? canFence(facts) : placement;
  }

  private static Takeover.Answer canFence(Facts facts) {
    if (!STATUSES_OF_CRM_MON.contains(facts.of(OPERATIONS).status())) {
      return Takeover.Answer.UNKNOWN;
    }
    if (!needsWatchdog(facts)) {
      return Takeover.Answer.YES;
    }
    Facts.Answer properties = facts.of(PROPERTIES);
    if (!properties.yes()) {
      return Takeover.Answer.UNKNOWN;
    }
    return HAS_WATCHDOG.matcher(properties.output()).find()
        ? Takeover.Answer.YES
        : Takeover.Answer.NO;
  }

  private Takeover.Answer placement(Facts facts) {
    Matcher revised = REVISED.matcher(facts.of(simulation()).output());
    if (!revised.matches()) {
      return Takeover.Answer.UNKNOWN;
    }
    boolean placed =
        Stream.concat(Stream.of(service.database()), service.members().stream())
            .allMatch(resource -> isOnStandby(resource, revised.group(1)));
    return placed ? Takeover.Answer.YES : Takeover.Answer.NO;
  }

  private boolean isOnStandby(String resource, String status) {
    return Pattern.compile(
            "(?m)\\s%s\\s.*Started %s(\\s|$)"
                .formatted(Pattern.quote(resource), Pattern.quote(standby)))
        .matcher(status)
        .find();
  }

  private static boolean needsWatchdog(Facts facts) {
    String status = facts.of(OPERATIONS).output();
    return status.contains("stonith-enabled=\"true\"") && !FENCE_DEVICE_RUNS.matcher(status).find();
  }

  private List<String> bans(String constraints) {
    var resources = new HashSet<>(service.members());
    resources.addAll(
        List.of(service.group(), service.drbd(), service.drbdClone(), service.fileSystem()));
    try {
      return Constraints.bans(constraints, resources, standby);
    } catch (UnreadableException e) {
      return List.of();
    }
  }

  /// Empty if this Pacemaker prints no operation history.
  private List<Takeover.Unmonitored> unmonitored(String status) {
    Optional<Xml> history;
    try {
      history = Xml.parse(CrmMonParser.SOURCE, status).child("node_history");
    } catch (UnreadableException e) {
      return List.of();
    }
    return Stream.concat(
            service.members().stream().map(member -> new Takeover.Unmonitored(member, active)),
            Stream.of(active, standby).map(node -> new Takeover.Unmonitored(service.drbd(), node)))
        .filter(each -> !each.resource().isEmpty())
        .filter(each -> history.filter(all -> !isMonitored(each, all)).isPresent())
        .toList();
  }

  private static boolean isMonitored(Takeover.Unmonitored wanted, Xml history) {
    List<Xml> operations =
        history.children("node").stream()
            .filter(node -> node.optional("name").orElse("").equals(wanted.node()))
            .flatMap(node -> node.children("resource_history").stream())
            .filter(resource ->
                resource
                    .optional("id")
                    .orElse("")
                    .replaceFirst(":\\d+$", "")
                    .equals(wanted.resource()))
            .flatMap(resource -> resource.children("operation_history").stream())
            .toList();
    return operations.reversed().stream()
        .takeWhile(operation -> !ROLE_CHANGES.contains(operation.optional("task").orElse("")))
        .anyMatch(operation -> operation.optional("interval").orElse("").matches("[1-9].*"));
  }
}
