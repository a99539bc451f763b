package futago.stage.messaging;

import futago.command.FileMode;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.command.Secret;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.platform.MembershipLayer;
import futago.spec.HeartbeatSpec;
import futago.spec.NodeSpec;
import futago.stage.CommonProbes;
import futago.stage.Inspections;
import futago.stage.PlanInput;
import futago.stage.ServiceConfigDigest;
import futago.stage.SharedKey;
import futago.stage.StepBuilder;
import futago.stage.Waits;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Configures and starts Heartbeat, and with it Pacemaker, as on the slides.
public final class HeartbeatSteps {
  private static final String SERVICE = "heartbeat";

  /// Heartbeat writes this file when it starts.
  private static final String PID_FILE = "/var/run/heartbeat.pid";

  /// The stop timeout. Stopping Heartbeat first stops all Pacemaker resources.
  private static final Duration STOPPING = Duration.ofMinutes(10);

  /// Matches the length of the slides' `sha1sum` output: 40 hexadecimal digits.
  private static final int KEY_BYTES = 20;

  private final PlanInput input;
  private final HeartbeatSpec heartbeat;
  private final String file;
  private final String key;

  public HeartbeatSteps(PlanInput input) {
    MembershipLayer layer = input.platform().membership();
    this.input = input;
    this.heartbeat = input.spec().el6().heartbeat();
    this.file = layer.configuration();
    this.key = layer.key();
  }

  public List<Step> inOrder() {
    return StepBuilder.inOrder(configure(), shareKey(), start());
  }

  /// Writes Heartbeat's ha.cf (slide "Heartbeatの設定"). It lists both addresses, including the node's
  /// own, so the file is identical on both nodes unless their interface names differ.
  private StepBuilder configure() {
    boolean usual = heartbeat.port() == HeartbeatSpec.DEFAULT_PORT;
    return MembershipFiles.configuration(
        "heartbeat.configuration",
        file,
        MembershipFiles.heartbeat(file),
        node ->
            MembershipFiles.heartbeat(
                WriteFile.text(
                    file,
                    input.configuration(
                        "ha.cf",
                        Map.of(
                            "times", times(),
                            "port", (usual ? "#" : "") + "udpport " + heartbeat.port(),
                            "links", links(node),
                            "nodes",
                                input.spec().nodes().stream().map(NodeSpec::name).toList())))));
  }

  private List<String> times() {
    return Stream.of(
            heartbeat.keepalive().map(time -> "keepalive " + time),
            heartbeat.warntime().map(time -> "warntime " + time),
            heartbeat.deadtime().map(time -> "deadtime " + time),
            heartbeat.initdead().map(time -> "initdead " + time))
        .flatMap(Optional::stream)
        .toList();
  }

  private List<String> links(NodeSpec node) {
    String device = node.interfaceName();
    return switch (heartbeat.transport()) {
      case UCAST ->
          input.spec().nodes().stream()
              .map(peer -> "ucast %s %s      # %s".formatted(device, peer.address(), peer.name()))
              .toList();
      case MCAST ->
          List.of("mcast %s %s %d 1 0".formatted(device, heartbeat.group(), heartbeat.port()));
      case BCAST -> List.of("bcast " + device);
    };
  }

  /// Writes Heartbeat's authkeys, readable only by root (slide "ハートビート通信でノードの認証に使うキーの設定を行う").
  private StepBuilder shareKey() {
    String random =
        HexFormat.of().formatHex(input.secrets().membershipKey().reveal(), 0, KEY_BYTES);
    Secret keys = Secret.of(lines(random).getBytes(StandardCharsets.US_ASCII));
    return SharedKey.step(
        "heartbeat.key",
        "heartbeat-key",
        WriteFile.secret(key, keys, lines(Secret.MASK), FileMode.ROOT_ONLY));
  }

  private String lines(String value) {
    return input.configuration("authkeys", Map.of("key", value));
  }

  /// Starts Heartbeat, and with it Pacemaker, on both nodes, and waits until each node sees both
  /// *Online* (slides "Heartbeatの起動"). Heartbeat reads its settings only at startup, so it is
  /// stopped first if they have changed.
  private StepBuilder start() {
    var started = new ServiceConfigDigest(SERVICE, List.of(file, key));
    return StepBuilder.of("heartbeat.start")
        .showsOn(input.act(), Inspections.CRM_MON)
        .probing(started.probe(), CommonProbes.services(input))
        .missingIf(
            context ->
                !CommonProbes.stateOf(input, context.facts(), SERVICE).equals("active enabled"),
            "stage.missing.service-off",
            SERVICE)
        .doneWhen(context -> started.isCurrent(context.facts()))
        .orMissing("stage.missing.heartbeat-restart")
        .runs(
            new OnlyIf(
                Message.of("stage.condition.heartbeat-runs"),
                Run.script(
                    "service heartbeat status >/dev/null; case $? in 0) ;; 1 | 2 | 3) exit 1 ;; *)"
                        + " exit 2 ;; esac\n"
                        + started.mayHaveChanged(PID_FILE)),
                List.of(Run.asRoot("service", SERVICE, "stop").within(STOPPING))),
            Run.asRoot("service", SERVICE, "start"),
            input.platform().services().enable(SERVICE),
            started.recordDigest())
        // If the cluster already has resources, Pacemaker starts them now. Wait for idle so that
        // later steps see DRBD's final state.
        .waitsFor(_ -> List.of(Waits.bothOnline(input), input.platform().shell().waitUntilIdle()));
  }
}
