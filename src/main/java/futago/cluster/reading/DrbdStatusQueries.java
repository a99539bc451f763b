package futago.cluster.reading;

import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdSurvey;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.Shell;
import futago.platform.DataHistory;
import futago.platform.DrbdGenerations;
import futago.spec.DrbdSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The probes for a node's DRBD state, and the interpretation of their output.
///
/// Shell builtins read `/proc/drbd`, which saves a process. With DRBD 9, that file contains only
/// the version, so `drbdsetup` is used. Newer releases of `drbdsetup` also support 8.4, but refuse
/// to print its status as JSON.
final class DrbdStatusQueries {
  static final Probe PROC =
      Probe.unchecked(
          "proc.drbd",
          "[ ! -e /proc/drbd ] || while IFS= read -r futago_line;"
              + " do printf '%s\\n' \"$futago_line\"; done </proc/drbd");

  private static final String DRBD9_VERSION_PREFIX = "version: 9.";

  /// Matches the lines with states, as opposed to counters, in `/proc/drbd` and in DRBD 9's JSON.
  private static final Pattern STATE =
      Pattern.compile("(?m)^.*(?:\\bcs:|role\"|-state\"|suspended\").*$");

  /// Matches an enabled fencing policy. `drbdsetup show` omits options that are not set.
  private static final Pattern FENCING = Pattern.compile("\\bfencing\\s+resource-");

  /// Matches an attached disk. Disk options are shown only after the attach, so they are missing
  /// while DRBD starts.
  private static final Pattern ATTACHED = Pattern.compile("\\bdisk\\s+\"");

  private final DrbdSpec spec;
  private final Probe drbd9Status;
  private final Probe drbd9AllResources;
  private final Probe overview;
  private final Probe generations;
  private final Probe disconnectedAt;
  private final Probe running;

  DrbdStatusQueries(DrbdSpec spec) {
    this.spec = spec;
    String resource = Shell.quote(spec.resource());
    this.drbd9Status =
        Probe.unchecked(
            "drbd.nine",
            "[ ! -e /proc/drbd ] || IFS= read -r futago_line </proc/drbd; case $futago_line in '"
                + DRBD9_VERSION_PREFIX
                + "'*) drbdsetup status "
                + resource
                + " --json --verbose --statistics ;; esac");
    this.drbd9AllResources =
        Probe.unchecked(
            "drbd.all",
            "[ ! -e /proc/drbd ] || IFS= read -r futago_line </proc/drbd; case $futago_line in '"
                + DRBD9_VERSION_PREFIX
                + "'*) drbdsetup status --json ;; esac");
    String device =
        """
        futago_device=
        [ ! -e /proc/drbd ] || while IFS= read -r futago_line; do
          case $futago_line in
            '%s'*) futago_device=9 ;;
            '%2d: cs:'*) futago_device=${futago_line#*cs:} ;;
          esac
        done </proc/drbd
        """
            .formatted(DRBD9_VERSION_PREFIX, spec.minor());
    // If the device in the spec is down, the resource might use another one. drbd-overview runs
    // only in that case, because it inspects every file system and volume group of the node.
    this.overview =
        Probe.unchecked(
            "drbd.overview",
            device
                + "case $futago_device in '' | Unconfigured*) ! command -v drbd-overview >/dev/null"
                + " || drbd-overview ;; esac");
    String apart =
        device
            + "[ \"$futago_device\" != 9 ] || ! drbdadm dstate "
            + resource
            + " | grep -qx UpToDate/UpToDate || futago_device='Connected '\n";
    this.generations = whileDisconnected(apart, DataHistory.generations(spec.resource()));
    this.disconnectedAt = whileDisconnected(apart, DataHistory.disconnectTime(spec.resource()));
    this.running =
        Probe.unchecked(
            "drbd.running",
            device
                + "case $futago_device in '') ;; *) drbdsetup show "
                + resource
                + " | sed /shared-secret/d ;; esac");
  }

  private static Probe whileDisconnected(String device, Probe question) {
    return Probe.unchecked(
        question.name(),
        device + "case $futago_device in Connected\\ *) ;; *) " + question.script() + "\n;; esac");
  }

  /// All DRBD probes.
  List<Probe> allProbes() {
    return List.of(
        PROC, drbd9Status, drbd9AllResources, overview, generations, disconnectedAt, running);
  }

  /// The probes for state that can change at any moment.
  List<Probe> volatileProbes() {
    return List.of(PROC, drbd9Status);
  }

  /// Extracts the states, without the counters, from the answers to [#volatileProbes].
  String states(Map<String, Facts.Answer> answers) {
    return STATE
        .matcher(
            answers.get(PROC.name()).output() + "\n" + answers.get(drbd9Status.name()).output())
        .results()
        .map(MatchResult::group)
        .collect(Collectors.joining("\n", "\n", ""));
  }

  /// The probes whose answers change only when the states do.
  List<Probe> detailProbes() {
    return List.of(drbd9AllResources, overview, generations, disconnectedAt, running);
  }

  /// The probes for the facts that the user needs before discarding one side of a split brain.
  List<Probe> splitBrainProbes() {
    return List.of(PROC, drbd9Status, generations, disconnectedAt);
  }

  /// The resource's device; empty while it is down.
  Optional<DrbdDevice> device(Facts facts) throws UnreadableException {
    Optional<DrbdDevice> device = specifiedDevice(facts);
    return device.isPresent()
        ? device
        : Optional.ofNullable(
            DrbdOverviewParser.parse(facts.of(overview).output()).get(spec.resource() + "/0"));
  }

  /// The device according to the answers to [#volatileProbes] only. With DRBD 8.4, it is found only
  /// if the resource uses the minor number in the spec.
  Optional<DrbdDevice> specifiedDevice(Facts facts) throws UnreadableException {
    String text = facts.of(PROC).output();
    if (text.startsWith(DRBD9_VERSION_PREFIX)) {
      return DrbdStatusParser.parse(facts.of(drbd9Status).output(), spec.resource(), spec.minor());
    }
    return text.isBlank()
        ? Optional.empty()
        : Optional.ofNullable(ProcDrbdParser.parse(text).get(spec.minor()));
  }

  /// Whether the database's device is suspended, and which other devices there are.
  DrbdSurvey survey(Facts facts) throws UnreadableException {
    String text = facts.of(PROC).output();
    if (text.isBlank()) {
      return DrbdSurvey.NONE;
    }
    boolean suspended;
    var devices = new TreeMap<Integer, DrbdDevice>();
    if (text.startsWith(DRBD9_VERSION_PREFIX)) {
      suspended = DrbdStatusParser.isSuspended(facts.of(drbd9Status).output(), spec.resource());
      devices.putAll(DrbdStatusParser.parseAll(facts.of(drbd9AllResources).output()));
      devices.putAll(DrbdStatusParser.parseAll(facts.of(drbd9Status).output()));
    } else {
      suspended = ProcDrbdParser.isSuspended(text, spec.minor());
      devices.putAll(ProcDrbdParser.parse(text));
    }
    // In a cluster that Futago did not build, the database's device can have another number.
    if (devices.remove(spec.minor()) == null) {
      device(facts)
          .ifPresent(own ->
              devices
                  .values()
                  .removeIf(other ->
                      other.connection() == own.connection() && other.disk() == own.disk()));
    }
    var others = new TreeMap<String, DrbdDevice>();
    devices.forEach((minor, device) -> others.put("/dev/drbd" + minor, device));
    return new DrbdSurvey(suspended, others);
  }

  /// The generation identifiers; empty while the nodes are connected or DRBD is down.
  Optional<DrbdGenerations> generations(Facts facts) {
    return DrbdGenerations.parse(facts.text(generations));
  }

  /// The generation identifiers as DRBD prints them.
  String printedGenerations(Facts facts) {
    return facts.text(generations).strip();
  }

  /// When the node lost its peer; empty while the nodes are connected.
  Optional<Instant> disconnectedAt(Facts facts) {
    return DataHistory.time(facts.text(disconnectedAt));
  }

  /// Whether the disk is attached without resource fencing, so that stale data could be promoted.
  boolean unfenced(Facts facts) {
    String settings = facts.text(running);
    return ATTACHED.matcher(settings).find() && !FENCING.matcher(settings).find();
  }
}
