package futago.stage.ossettings;

import futago.command.Action;
import futago.command.Content;
import futago.command.Facts;
import futago.command.FileMode;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Secret;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.engine.StepState;
import futago.engine.Target;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.CheckContext;
import futago.stage.FenceDevice;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.RenamedOptions;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import futago.stage.WitnessGreeting;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks that the fence devices and the witness respond before the cluster depends on them.
record ProtectionSteps(PlanInput input) {
  /// Validates the options of the peer's fence device on each node, queries its status, which
  /// fences nothing, and then stores the device's secret. This precedes the first step that changes
  /// a running cluster, so that Pacemaker never gets an unresponsive fence device.
  StepBuilder fenceDevice() {
    return StepBuilder.of("ossettings.switch")
        .plannedIf(input.spec().hasFenceDevices())
        .probing(node ->
            List.of(
                hasSecret(node),
                responds(node),
                metadata(node),
                isLoaded(input.act()),
                isLoaded(input.sby())))
        .otherwise(this::state)
        .runs(this::queryStatus);
  }

  private StepState state(CheckContext context) {
    NodeSpec node = context.node();
    NodeSpec peer = input.spec().peerOf(node);
    if (FenceDevice.of(node).isSameAs(FenceDevice.of(peer))) {
      return context.refused("stage.conflict.same-switch", peer.name()).orElseThrow();
    }
    // A device that works in Pacemaker stays accepted, even if an update has changed the metadata.
    boolean works = context.yes(responds(node)) && context.anyYes(isLoaded(peer));
    Optional<StepState> conflict = works ? Optional.empty() : conflictWithMetadata(context);
    if (conflict.isPresent()) {
      return conflict.get();
    }
    if (context.yes(responds(node))) {
      return StepState.satisfied();
    }
    return context.yes(hasSecret(node))
        ? StepState.missing("stage.missing.switch", context.text(responds(node)))
        : StepState.missing("stage.missing.switch-secret", peer.name());
  }

  /// Finds nothing until the agent is installed. The engine checks this step again after that.
  private Optional<StepState> conflictWithMetadata(CheckContext context) {
    if (!context.yes(metadata(context.node()))) {
      return Optional.empty();
    }
    FenceDevice device = peerDevice(context.node());
    String agent = device.spec().agent();
    Optional<FenceMetadata> metadata = FenceMetadata.parse(context.text(metadata(context.node())));
    if (metadata.isEmpty()) {
      return context.refused("stage.conflict.fence-metadata", agent);
    }
    return metadata
        .get()
        .problems(device, RenamedOptions.of(input.platform()))
        .flatMap(all ->
            context.refused("stage.conflict.fence-options", device.node().name(), agent, all));
  }

  private Probe metadata(NodeSpec node) {
    return FenceMetadata.probe(peerDevice(node).spec().agent());
  }

  /// Probes whether Pacemaker has been given these parameters for a node's fence device. Only the
  /// node that loaded the configuration has a copy.
  private Probe isLoaded(NodeSpec fenced) {
    return Probe.yesOrNo(
        "fence-loaded:" + fenced.name(),
        "[ -e %1$s ] || exit 1; grep -qF -e %2$s %1$s"
            .formatted(
                NodePaths.loadedResources(input.platform()),
                Shell.quote(FenceDevice.of(fenced).parameters(input.platform()))));
  }

  private FenceDevice peerDevice(NodeSpec node) {
    return FenceDevice.of(input.spec().peerOf(node));
  }

  /// Queries the fence device with the new secret, or with the node's stored secret if none was
  /// given.
  private List<Action> queryStatus(NodeSpec node) {
    FenceDevice other = peerDevice(node);
    Optional<Secret> secret =
        other.secretFile().flatMap(_ -> input.secrets().ofFenceDevice(other.node()));
    Run query =
        Run.script(secret.isPresent() ? script() : fromFile(other), arguments(other))
            .withBrief(Message.of("stage.brief.switch"), other.spec().agent() + " --action=status")
            .within(Duration.ofMinutes(3));
    var actions = new ArrayList<Action>();
    actions.add(
        secret.map(value -> query.withInput(new Content.Confidential(value.line()))).orElse(query));
    secret.ifPresent(value -> {
      String file = other.secretFile().orElseThrow();
      actions.add(WriteFile.secret(file, value.line(), FileMode.ROOT_ONLY));
      actions.add(WriteFile.secret(file + ".sign", value.md5().line(), FileMode.ROOT_ONLY));
    });
    return actions;
  }

  private String script() {
    return Template.render("scripts/fence-connection.sh", Map.of())
        + input.sharedConfiguration("ask-switch.sh", Map.of());
  }

  private String fromFile(FenceDevice other) {
    return "exec <" + Shell.quote(other.secretFile().orElse("/dev/null")) + "\n" + script();
  }

  private String[] arguments(FenceDevice other) {
    return Stream.concat(
            Stream.of(
                other.node().name(),
                other.spec().agent(),
                other.spec().secret().orElse(""),
                other.plug().isPresent() ? "plug" : ""),
            other.queryOptions(input.platform()).entrySet().stream()
                .filter(option -> !FenceMetadata.IS_FOR_PACEMAKER.test(option.getKey()))
                .map(option -> option.getKey() + "=" + option.getValue()))
        .toArray(String[]::new);
  }

  /// Probes the fence device with the node's stored secret. Fails without a query if a required
  /// secret is missing.
  private Probe responds(NodeSpec node) {
    FenceDevice other = peerDevice(node);
    return Probe.yesOrNo(
        "power-switch",
        "(?s).*",
        "(?s).*",
        "%s || exit 1\nset -- %s\n%s"
            .formatted(isThere(other), Shell.quote(List.of(arguments(other))), fromFile(other)));
  }

  private Probe hasSecret(NodeSpec node) {
    return Probe.yesOrNo("power-switch-secret", isThere(peerDevice(node)));
  }

  private static String isThere(FenceDevice other) {
    return "[ -s " + Shell.quote(other.secretFile().orElse("/etc/passwd")) + " ]";
  }

  /// Opens the witness's only port.
  StepBuilder witnessPort() {
    return StepBuilder.openPorts(
            input, "ossettings.witness-port", "firewall", Witness.opening(input.spec()))
        .plannedIf(input.setsUpWitness())
        .on(Target.WITNESS)
        .probing(
            host -> input.spec().nodes().contains(host) ? List.of() : List.of(isOpenOnWitness()));
  }

  private Probe isOpenOnWitness() {
    return input.platform().firewall().isOpen(Witness.opening(input.spec()));
  }

  /// Checks that both nodes can reach and use the witness. A witness that this run sets up is not
  /// expected to respond beforehand.
  StepBuilder witness() {
    String address = input.spec().witness().map(WitnessSpec::address).orElse("");
    String script = Witness.connectionTest(address);
    Probe isReached = WitnessGreeting.probe(address);
    return StepBuilder.of("ossettings.witness")
        .plannedIf(input.spec().witness().isPresent())
        .probingWitness(input.setsUpWitness())
        .probing(host ->
            host.name().equals(WitnessSpec.NAME)
                ? List.of(Witness.runs(), isOpenOnWitness())
                : List.of(isReached))
        .rule(context ->
            context.yes(isReached)
                ? judge(WitnessGreeting.of(context.text(isReached)), address, context)
                : Optional.empty())
        .missingIf(
            context -> input.setsUpWitness() && !shouldAnswer(context), "stage.missing.witness")
        .orRefused("stage.conflict.witness-silent", address, Witness.PORT)
        .runs(
            WaitFor.until(
                Message.of("stage.wait.witness", address),
                Run.script(script)
                    .withBrief(
                        Message.of("stage.brief.witness-port"),
                        "bash -c '</dev/tcp/%s/%d'".formatted(address, Witness.PORT)),
                Duration.ofMinutes(1)));
  }

  /// The nodes use TLS only with a witness that Futago sets up. A silent witness that is already in
  /// use might be full with this cluster's own connections, so its vote decides later.
  private Optional<StepState> judge(
      WitnessGreeting greeting, String address, CheckContext context) {
    Optional<StepState> usable = Optional.of(StepState.satisfied());
    return switch (greeting) {
      case TLS_OPTIONAL -> usable;
      case TLS_OFF -> input.setsUpWitness() ? context.refused("qnetd.tls-off", address) : usable;
      case TLS_REQUIRED ->
          input.setsUpWitness() ? usable : context.refused("qnetd.tls-required", address);
      case SILENT ->
          input.witnessed() ? usable : context.refused("qnetd.silent", address, Witness.PORT);
      case FOREIGN -> context.refused("qnetd.foreign", address, Witness.PORT);
    };
  }

  private boolean shouldAnswer(CheckContext context) {
    Facts witness = context.all().get(WitnessSpec.NAME);
    return witness.yes(Witness.runs()) && witness.yes(isOpenOnWitness());
  }
}
