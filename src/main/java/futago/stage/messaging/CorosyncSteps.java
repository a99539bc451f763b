package futago.stage.messaging;

import futago.command.Action;
import futago.command.FileMode;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.engine.Step;
import futago.engine.StepState;
import futago.platform.MembershipLayer;
import futago.platform.Services;
import futago.platform.program.HealthProgram;
import futago.spec.FailureTimeouts;
import futago.spec.NodeSpec;
import futago.spec.ReplicationSpec;
import futago.spec.WatchdogUse;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.Inspections;
import futago.stage.PlanInput;
import futago.stage.SharedKey;
import futago.stage.StepBuilder;
import futago.stage.Waits;
import futago.stage.WatchdogSteps;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Configures Corosync and its key, and starts Corosync and Pacemaker.
public final class CorosyncSteps {
  static final String FILE = "/etc/corosync/corosync.conf";
  static final String KEY = "/etc/corosync/authkey";

  /// Corosync writes this file after it has read its configuration.
  private static final String PID_FILE = "/run/corosync.pid";

  private final PlanInput input;
  private final SecondLink secondLink;

  public CorosyncSteps(PlanInput input) {
    this.input = input;
    this.secondLink = new SecondLink(input);
  }

  /// Returns the steps in order. A running cluster adds or removes its witness while both nodes are
  /// online, so two of three votes keep it quorate.
  public List<Step> inOrder() {
    var certificates = new Certificates(input);
    var watchdog = new WatchdogSteps(input);
    var trial = new WitnessTrial(input);
    boolean withWitness = input.spec().witness().isPresent();
    boolean losesWitness = input.witnessed() && !withWitness;
    // Without a witness, SBD would reset the survivor of a failure, so it waits for the trial.
    List<Step> sbd = StepBuilder.inOrder(watchdog.install());
    List<Step> configuration =
        StepBuilder.inOrder(
            trial.begin(),
            certificates.request(),
            certificates.sign(),
            certificates.install(),
            watchdog.removeLevel(),
            watchdog.stop(),
            WitnessVote.restoreFencingDelay(input)
                .plannedIf(losesWitness && input.spec().hasFenceDevices()),
            WitnessVote.leave(input, "messaging").plannedIf(losesWitness),
            configure(),
            // A separate step, because a new key requires a Corosync restart.
            SharedKey.step(
                "messaging.key",
                "corosync-key",
                WriteFile.secret(
                    KEY, input.secrets().membershipKey(), new FileMode("root:root", "0400"))));
    List<Step> startup =
        StepBuilder.inOrder(
            start(), WitnessVote.join(input).plannedIf(withWitness), trial.accept(), trial.undo());
    return (trial.addsWitness()
            ? Stream.of(configuration, startup, sbd)
            : Stream.of(configuration, sbd, startup))
        .flatMap(List::stream)
        .toList();
  }

  /// Writes the same corosync.conf to both nodes (corosync.conf(5), slides "Heartbeatの設定").
  private StepBuilder configure() {
    return MembershipFiles.configuration(
        "messaging.corosync",
        FILE,
        MembershipFiles.corosync(FILE),
        _ -> MembershipFiles.corosync(WriteFile.text(FILE, configuration())));
  }

  /// Returns the text of corosync.conf, with one `key: value` per line as Corosync requires. With
  /// two links, Corosync prefers the first (`link_mode: passive` and equal priorities, the
  /// defaults), which matters because a DRBD resync can saturate the second. The links are
  /// therefore defined only by their addresses, which Corosync can reload at runtime.
  private String configuration() {
    var nodes = new ArrayList<Map<String, Object>>();
    for (NodeSpec node : input.spec().nodes()) {
      nodes.add(
          Map.of(
              "id", nodes.size() + 1,
              "name", node.name(),
              "address", node.address(),
              "second", node.replication().map(ReplicationSpec::address).stream().toList()));
    }
    FailureTimeouts timeouts = input.spec().failover().timeouts();
    return input.configuration(
        "corosync.conf",
        Map.of(
            "cluster",
            input.spec().name(),
            "nodes",
            nodes,
            "witness",
            witness(),
            "pause",
            timeouts.pauseSeconds(),
            "token",
            timeouts.tokenMillis(),
            "longToken",
            !timeouts.equals(FailureTimeouts.DEFAULT),
            "retransmits",
            2 * timeouts.pauseSeconds(),
            "linkTimeout",
            timeouts.tokenMillis() / 2,
            "syncTimeout",
            input.watchdog() == WatchdogUse.ON
                ? List.of(timeouts.witnessSyncSeconds() * 1000)
                : List.of()));
  }

  /// Returns the template values for the witness, which votes for the active node or the record's
  /// sole holder during a network partition.
  ///
  /// The heuristic is repeated, or a node that has taken over would lose the vote to its waking
  /// peer. It also passes while both nodes are members, because every failure is logged.
  private List<Map<String, String>> witness() {
    return input.spec().witness().stream()
        .map(witness ->
            Map.of(
                "host", witness.address(),
                "tls", tls(input),
                "device", input.spec().drbd().device(),
                "mount", input.spec().drbd().mount()))
        .toList();
  }

  /// TLS is off for a witness that Futago does not set up, because it has no certificates for the
  /// nodes.
  static String tls(PlanInput input) {
    return input.setsUpWitness() ? "required" : "off";
  }

  /// Starts and enables Corosync and Pacemaker on both nodes, and waits until each node sees both
  /// *Online* (slides "Heartbeatの起動"). Corosync is not restarted if its files are unchanged, or if
  /// only the second link, the witness or the token timeout changes. With `two_node: 1`, a node
  /// that starts alone never becomes quorate, so the wait follows the start of both.
  private StepBuilder start() {
    String mayHaveChanged = SecondLink.STARTED.mayHaveChanged(PID_FILE);
    Probe unread = Probe.yesOrNo("corosync-unread", mayHaveChanged);
    Services services = input.platform().services();
    return StepBuilder.of("messaging.start")
        .showsOn(input.act(), Inspections.CRM_MON)
        .probing(
            SecondLink.STARTED.probe(),
            unread,
            CommonProbes.services(input),
            CommonProbes.secondLink(),
            WitnessVote.KNOWN)
        .rule(context -> state(context, unread))
        .runs(
            services.enable("corosync.service", "pacemaker.service"),
            secondLink.reload(PID_FILE),
            new OnlyIf(
                Message.of("stage.condition.corosync-to-be-started"),
                Run.script(
                    Services.RUNS + "runs corosync && runs pacemaker || exit 0\n" + mayHaveChanged),
                restartActions()),
            SecondLink.STARTED.recordDigest())
        .waitsFor(this::waits);
  }

  /// An empty configuration demands fencing without having a device. Pacemaker 3.0 would then
  /// report that error in every later transition, until it is restarted.
  private List<Action> restartActions() {
    Services services = input.platform().services();
    var actions = new ArrayList<Action>();
    if (!input.replacesNode()) {
      actions.add(
          Run.script(
                  CommonProbes.shell("first-cib", Map.of()),
                  MembershipLayer.COROSYNC.cibDirectory())
              .withBrief(Message.of("stage.brief.first-cib"), "cibadmin --empty"));
    }
    actions.add(services.restart("corosync.service"));
    actions.add(services.restart("pacemaker.service"));
    return actions;
  }

  /// Returns the steps that get the survivor of a replacement the vote of a witness that is new
  /// too.
  public List<Step> connectToWitness(NodeSpec survivor) {
    var certificates = new Certificates(input, Optional.of(survivor));
    return StepBuilder.inOrder(
        certificates.request(),
        certificates.sign(),
        certificates.install(),
        WitnessVote.joinAlone(input, survivor));
  }

  /// Makes the running Corosync of a replacement's survivor read the new node list and the new key.
  /// Corosync 3.1 can change both at runtime, so the step that starts the new node restarts nothing
  /// on this one.
  public StepBuilder admitNewcomer(NodeSpec survivor) {
    Probe unread = Probe.yesOrNo("corosync-unread", SecondLink.STARTED.mayHaveChanged(PID_FILE));
    return StepBuilder.of("replace.membership")
        .on(survivor)
        .probing(SecondLink.STARTED.probe(), unread)
        .doneWhen(context -> SecondLink.STARTED.isCurrent(context.facts()) && !context.yes(unread))
        .always()
        .runs(
            Run.asRoot("corosync-cfgtool", "-R"),
            // The health check derives its database password from the key.
            Run.script(
                "! systemctl is-active --quiet \"$1\" || systemctl restart \"$1\"",
                HealthProgram.SERVICE),
            Run.asRoot("touch", PID_FILE),
            SecondLink.STARTED.recordDigest());
  }

  private Optional<StepState> state(CheckContext context, Probe unread) {
    for (String service : List.of("corosync", "pacemaker")) {
      if (!CommonProbes.stateOf(input, context.facts(), service + ".service")
          .equals("active enabled")) {
        return Optional.of(StepState.missing("stage.missing.service-off", service));
      }
    }
    if (!SecondLink.STARTED.isCurrent(context.facts())) {
      return Optional.of(StepState.missing("stage.missing.corosync-restart"));
    }
    Optional<StepState> read =
        context.yes(unread)
            ? Optional.of(StepState.missing("stage.missing.corosync-unread"))
            : Optional.empty();
    return Stream.of(secondLink.differs(context), WitnessVote.differs(input, context), read)
        .flatMap(Optional::stream)
        .findFirst();
  }

  private List<WaitFor> waits(NodeSpec node) {
    // If the cluster already has resources, Pacemaker starts them now. Wait for idle so that later
    // steps see DRBD's final state.
    var waits =
        new ArrayList<>(List.of(Waits.bothOnline(input), input.platform().shell().waitUntilIdle()));
    if (input.spec().hasReplicationNetwork()) {
      waits.add(secondLink.waitUntilConnected(node));
    }
    return waits;
  }
}
