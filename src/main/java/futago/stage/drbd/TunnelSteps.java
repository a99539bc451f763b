package futago.stage.drbd;

import futago.command.Action;
import futago.command.FileMode;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Secret;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.spec.ClusterSpec;
import futago.spec.IpFamily;
import futago.spec.NodeSpec;
import futago.stage.NodeService;
import futago.stage.PlanInput;
import futago.stage.SharedKey;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Installs and removes `futago-tunnel`, which keeps up the WireGuard tunnel for DRBD. The tunnel
/// is proven to work before the resource file names its addresses.
public record TunnelSteps(PlanInput input) {
  private static final String SERVICE = "futago-tunnel";
  private static final String PROGRAM = NodeService.launcherPath(SERVICE);
  private static final String DIRECTORY = "/usr/local/lib/" + SERVICE;
  private static final String SETTINGS = DIRECTORY + "/settings.sh";
  private static final String UNIT = "/etc/systemd/system/" + SERVICE + ".service";
  private static final String INTERFACE = "futago";
  private static final String CONFIGURATION = "/etc/wireguard/" + INTERFACE + ".conf";
  private static final String KEYS = "/etc/drbd.d/futago.tunnel.key";

  /// wg-quick starts wireguard-go if the kernel has no WireGuard.
  private static final Probe IS_SUPPORTED =
      Probe.yesOrNo(
          "wireguard-supported",
          """
          [ ! -d /sys/module/wireguard ] || exit 0
          ! command -v wireguard-go >/dev/null || exit 0
          modinfo wireguard >/dev/null 2>&1
          """);

  private static final Probe PEER_ANSWERS =
      Probe.yesOrNo(
          "tunnel-works", "[ -e %1$s ] || exit 1; %1$s check >/dev/null".formatted(PROGRAM));

  /// Both keys are renewed whenever a node lacks them, which locks out a node that was replaced.
  StepBuilder keys() {
    return SharedKey.step(
            "drbd.tunnel-keys",
            "tunnel-keys",
            WriteFile.secret(
                KEYS,
                input.secrets().tunnelKeys(),
                (Secret.MASK + "\n").repeat(2),
                FileMode.ROOT_ONLY))
        .plannedIf(input.spec().usesTunnel());
  }

  StepBuilder program() {
    return StepBuilder.of("drbd.tunnel")
        .plannedIf(input.spec().usesTunnel())
        .probing(IS_SUPPORTED)
        .rule(context ->
            context.yes(IS_SUPPORTED)
                ? Optional.empty()
                : context.refused("stage.conflict.no-wireguard"))
        .runs(this::files);
  }

  StepBuilder service() {
    return nodeService()
        .start(StepBuilder.of("drbd.tunnel-service"), "tunnel-runs")
        .plannedIf(input.spec().usesTunnel());
  }

  /// The wait outlasts two repairs by the service.
  StepBuilder check() {
    return StepBuilder.of("drbd.tunnel-check")
        .plannedIf(input.spec().usesTunnel())
        .probing(PEER_ANSWERS)
        .doneWhen(context -> context.yes(PEER_ANSWERS))
        .orMissing("stage.missing.tunnel")
        .runs(node ->
            List.of(
                WaitFor.until(
                    Message.of("stage.wait.tunnel", input.spec().peerOf(node).name()),
                    Run.asRoot(PROGRAM, "check"),
                    Duration.ofSeconds(90))));
  }

  /// Removes a tunnel that DRBD has just left, or that a failed run has left behind.
  StepBuilder disable() {
    return removal("drbd.no-tunnel")
        .plannedIf(
            nodeService().isPlanned() && !input.isNewCluster() && !input.spec().usesTunnel());
  }

  /// Runs once DRBD is down.
  public StepBuilder removal() {
    return removal("remove.tunnel");
  }

  private StepBuilder removal(String id) {
    var actions = new ArrayList<Action>();
    actions.add(nodeService().stop());
    actions.add(
        Run.script("[ ! -e \"$1\" ] || \"$1\" down", PROGRAM)
            .withBrief(Message.of("stage.brief.tunnel-down"), SERVICE + " down"));
    actions.addAll(nodeService().removeFiles());
    return nodeService().removal(id, actions);
  }

  /// The program comes after its settings, so that it never starts without them.
  private List<Action> files(NodeSpec node) {
    ClusterSpec spec = input.spec();
    NodeSpec peer = spec.peerOf(node);
    int port = spec.drbd().port();
    Map<String, Object> values =
        Map.of(
            "own",
            spec.drbdAddress(node),
            "peer",
            spec.drbdAddress(peer),
            "endpoint",
            Shell.quote(IpFamily.bracketIfIpv6(peer.replicationAddress()) + ":" + port),
            "port",
            port,
            "keys",
            KEYS,
            "ownKey",
            spec.nodes().indexOf(node) + 1,
            "peerKey",
            spec.nodes().indexOf(peer) + 1,
            "interface",
            INTERFACE,
            "configuration",
            CONFIGURATION);
    return List.of(
        WriteFile.text(SETTINGS, Template.render("tunnel/settings.sh", values)),
        WriteFile.text(PROGRAM, Template.render("tunnel/futago-tunnel.sh", values))
            .with(FileMode.EXECUTABLE),
        WriteFile.text(UNIT, Template.render("tunnel/futago-tunnel.service", values)));
  }

  private NodeService nodeService() {
    return new NodeService(input, SERVICE, DIRECTORY, List.of(KEYS, SETTINGS, PROGRAM, UNIT));
  }
}
