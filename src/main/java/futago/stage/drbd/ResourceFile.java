package futago.stage.drbd;

import futago.command.FileMode;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Secret;
import futago.command.WriteFile;
import futago.platform.DiskProgram;
import futago.platform.DrbdSeries;
import futago.platform.DrbdTools;
import futago.platform.MembershipLayer;
import futago.spec.ClusterSpec;
import futago.spec.FailureTimeouts;
import futago.spec.IpFamily;
import futago.spec.NodeSpec;
import futago.stage.PlanInput;
import futago.stage.SharedKey;
import futago.stage.StepBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/// DRBD's resource file, identical on both nodes (slide "DRBDリソースの設定"). It must contain the shared
/// secret for peer authentication, because DRBD reads it from nowhere else. Each node inserts the
/// secret locally from a key file, which only changes if a node lacks it. With Corosync, each node
/// also marks its own section, so that DRBD does not depend on the host name, and [DiskProgram]
/// keeps the current name of the data disk in that section.
final class ResourceFile {
  /// drbdadm takes a section whose first name is this one for the local node's.
  private static final String OWN_SECTION = "\"_this_host\" ";

  private static final int RECOMMENDED_BUFFERS = 8000;
  private static final int MOST_BUFFERS = 131072;

  /// DRBD 8.4 requests at most half of its buffers of 4 KiB, ten times per second.
  private static final int BYTES_PER_SECOND_AND_BUFFER = 4096 / 2 * 10;

  private ResourceFile() {}

  /// Returns the path of the resource file.
  static String of(ClusterSpec spec) {
    return "/etc/drbd.d/" + spec.drbd().resource() + ".res";
  }

  /// Returns the path of the key file with the shared secret.
  static String keyOf(ClusterSpec spec) {
    return "/etc/drbd.d/" + spec.drbd().resource() + ".key";
  }

  /// Writes the shared secret, which the slides do not use. Without it, any host could pose as a
  /// disconnected peer and read or overwrite the data.
  static StepBuilder key(PlanInput input) {
    // drbd.conf(5) allows at most 63 characters.
    String line = "    shared-secret %s;\n";
    Secret secret =
        Secret.of(
            line.formatted(
                new String(input.secrets().replicationKey().reveal(), StandardCharsets.US_ASCII)));
    return SharedKey.step(
        "drbd.key",
        "drbd-key",
        WriteFile.secret(
            keyOf(input.spec()), secret, line.formatted(Secret.MASK), FileMode.ROOT_ONLY));
  }

  static StepBuilder step(PlanInput input) {
    String text = text(input);
    Probe isWritten = isWritten(input, text);
    // The stock handler, called directly or through Futago's wrapper. Without it, nothing would
    // prevent stale data from being promoted.
    String handler =
        DrbdTools.STOCK_HANDLERS + "/" + input.platform().drbd().series().handler("crm-fence-peer");
    // If DRBD's tools are not installed yet, their package will provide the handler.
    Probe lacksHandler =
        Probe.yesOrNo(
            "drbd-handler-missing",
            "command -v drbdadm >/dev/null || exit 1; ! command -v " + handler + " >/dev/null");
    return StepBuilder.of("drbd.resource")
        .probing(lacksHandler, isWritten)
        .rule(context ->
            context.yes(lacksHandler)
                ? context.refused("stage.conflict.no-handler", handler)
                : Optional.empty())
        .doneWhen(context -> context.yes(isWritten))
        .orMissing("stage.missing.file", of(input.spec()))
        .runs(
            WriteFile.text(of(input.spec()), text)
                .with(FileMode.ROOT_ONLY)
                // Validate the file first: a syntax error would fail DRBD's resource agent and stop
                // the database on both nodes.
                .validatedBy(
                    "sh",
                    "-c",
                    markOwnSection(input)
                        + "sed -i '/cram-hmac-alg/r %s' \"$1\" && drbdadm dump --config-file \"$1\" >/dev/null"
                            .formatted(keyOf(input.spec())),
                    "futago"));
  }

  /// Returns the start of a command line that edits the file `$1`.
  private static String markOwnSection(PlanInput input) {
    return input.platform().name().hasCorosync()
        ? "read -r node <%s && sed -i \"s/^  on $node {/\"'  on %s'\"$node {/\" \"$1\" && %s && "
            .formatted(
                DrbdTools.NODE_NAME_FILE,
                OWN_SECTION,
                DiskProgram.callIfInstalled("configure \"$1\""))
        : "";
  }

  /// Checks whether the file consists of the given text, the secret, and this node's mark and disk.
  private static Probe isWritten(PlanInput input, String text) {
    ClusterSpec spec = input.spec();
    String isMarked =
        input.platform().name().hasCorosync()
            ? "[ -e %1$s ] || exit 1; read -r node <%1$s || exit 2; grep -qxF '  on %2$s'\"$node {\" %3$s || exit\n%4$s || exit\n"
                .formatted(
                    DrbdTools.NODE_NAME_FILE,
                    OWN_SECTION,
                    of(spec),
                    DiskProgram.callIfInstalled("is-configured " + of(spec)))
            : "";
    return Probe.yesOrNo(
        "drbd-resource",
        """
        [ -e %1$s ] && [ -e %2$s ] || exit 1
        case $(stat -L -c '%%U:%%G %%a' %1$s) in 'root:root 600') ;; *:*) exit 1 ;; *) exit 2 ;; esac
        read -r first <%1$s && text=$(sed -e /shared-secret/d -e 's/ on %4$s/ on /' -e '%6$s' %1$s) || exit 2
        case $text in "$first"*) ;; *) exit 2 ;; esac
        case $(printf '%%s\n' "$text" | sha256sum) in '%3$s  -') ;; [0-9a-f]*'  -') exit 1 ;; *) exit 2 ;; esac
        %5$sgrep -qxFf %2$s %1$s
        """
            .formatted(
                of(spec),
                keyOf(spec),
                FileScripts.digest(text),
                OWN_SECTION,
                isMarked,
                DiskProgram.RESTORE_NAME));
  }

  private static String text(PlanInput input) {
    DrbdTools tools = input.platform().drbd();
    boolean corosync = input.platform().membership() == MembershipLayer.COROSYNC;
    FailureTimeouts timeouts = input.spec().failover().timeouts();
    return input.sharedConfiguration(
        "drbd.res",
        Map.ofEntries(
            Map.entry("resource", input.spec().drbd().resource()),
            Map.entry("key", keyOf(input.spec())),
            Map.entry("resyncRate", input.spec().drbd().resyncRate().orElse("40M")),
            Map.entry(
                "busyRate", Math.max(1, input.spec().drbd().resyncBytesPerSecond() / 2048) + "K"),
            Map.entry("maxBuffers", maxBuffers(input.spec().drbd().resyncBytesPerSecond())),
            Map.entry("pause", timeouts.pauseSeconds()),
            Map.entry("longPause", !timeouts.equals(FailureTimeouts.DEFAULT)),
            Map.entry("pingInterval", timeouts.drbdPingSeconds()),
            Map.entry("pingTimeout", timeouts.drbdPingTimeoutTenths()),
            Map.entry("timeout", timeouts.drbdTimeoutTenths()),
            Map.entry("koCount", timeouts.drbdKoCount()),
            Map.entry(
                "unfencePeer", corosync ? DrbdTools.FUTAGO_UNFENCE_PEER : tools.unfencePeer()),
            Map.entry("callsUnfence", tools.callsUnfence()),
            Map.entry(
                "nodes", input.spec().nodes().stream().map(node -> values(input, node)).toList()),
            Map.entry("nine", tools.series() == DrbdSeries.NINE),
            Map.entry("waits", corosync),
            Map.entry("fencePeer", corosync ? DrbdTools.FUTAGO_FENCE_PEER : tools.fencePeer())));
  }

  /// Returns a `max-buffers` that allows this resynchronization rate.
  static int maxBuffers(long bytesPerSecond) {
    return Math.clamp(
        Math.ceilDiv(bytesPerSecond, BYTES_PER_SECOND_AND_BUFFER),
        RECOMMENDED_BUFFERS,
        MOST_BUFFERS);
  }

  private static Map<String, Object> values(PlanInput input, NodeSpec node) {
    return Map.of(
        "id", nodeId(input, node),
        "name", node.name(),
        "device", input.spec().drbd().device(),
        "disk", quoteIfNeeded(input.spec().diskOf(node).backing()),
        "address", address(input.spec().drbdAddress(node)),
        "port", input.spec().drbd().port());
  }

  /// Returns the DRBD 9 node id. The metadata also stores it, so it must not depend on the order of
  /// the nodes in the spec. A new host gets the id of the node that it replaces.
  static int nodeId(PlanInput input, NodeSpec node) {
    Map<String, Integer> inUse = input.hosts().drbdNodeIds();
    String peer = input.spec().peerOf(node).name();
    return inUse.containsKey(peer)
        ? 1 - inUse.get(peer)
        : inUse.getOrDefault(node.name(), node.name().compareTo(peer) < 0 ? 0 : 1);
  }

  /// Formats an address for the `address` keyword in drbd.conf(5).
  private static String address(String address) {
    return (IpFamily.of(address) == IpFamily.SIX ? "ipv6 " : "") + IpFamily.bracketIfIpv6(address);
  }

  /// Quotes a path if DRBD would not parse it as a single token.
  private static String quoteIfNeeded(String path) {
    return path.matches("[A-Za-z0-9._/-]+") ? path : '"' + path.replace("\\", "\\\\") + '"';
  }
}
