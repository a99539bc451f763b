package futago.stage.messaging;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WaitFor;
import futago.engine.StepState;
import futago.engine.Target;
import futago.platform.Services;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.NodePaths;
import futago.stage.PlanInput;
import futago.stage.ServiceConfigDigest;
import futago.stage.StepBuilder;
import futago.stage.Witness;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The nodes' side of the witness: `corosync-qdevice`, which supplies the witness's vote.
final class WitnessVote {
  /// Queries the witness that the running Corosync uses. A reload can add or remove the witness; in
  /// tests with Corosync 3.1.7, the nodes stayed quorate throughout.
  static final Probe KNOWN = CommonProbes.ofCorosync("known-witness", "quorum.device.net.", "host");

  /// The line of corosync-quorumtool(8) for a witness that votes.
  private static final String VOTE = "'^ *0  *1  *Qdevice'";

  private static final Probe VOTES =
      Probe.yesOrNo(
          "witness-votes",
          Services.RUNS
              + """
              runs corosync || exit 1
              seen=$(corosync-quorumtool -s 2>&1)
              case $seen in *Quorate:*) ;; *'Cannot initialize'*) exit 1 ;; *) echo "$seen" >&2; exit 2 ;; esac
              echo "$seen" | grep -q %s
              """
                  .formatted(VOTE));

  /// A single node has its quorum only through the witness, and would stop the database while
  /// corosync-qdevice restarts.
  static final WaitFor BOTH_ARE_MEMBERS =
      WaitFor.until(
          Message.of("qnetd.wait.members"),
          Run.script(
              "seen=$(corosync-quorumtool -s 2>&1); echo \"$seen\" | grep '^Nodes:' || echo"
                  + " \"$seen\"; echo \"$seen\" | grep -q '^Nodes: *2$'"),
          Duration.ofMinutes(1));

  /// Only the service's log says why the witness does not vote.
  private static final WaitFor HAS_VOTE =
      WaitFor.until(
          Message.of("stage.wait.witness-vote"),
          Run.script(
              """
              corosync-quorumtool -s | grep %s && exit 0
              echo $(journalctl -q -u %s -p warning -n 3 -o cat --since -3min)
              corosync-quorumtool -s
              exit 1
              """
                  .formatted(VOTE, Witness.CLIENT)),
          Duration.ofMinutes(2));

  private static final String SERVICE = Witness.CLIENT + ".service";

  private static final int DEFAULT_HEARTBEAT_MILLIS = 8000;

  private WitnessVote() {}

  static String optionsFile(PlanInput input) {
    return input.platform().services().settingsOf(Witness.CLIENT);
  }

  private static ServiceConfigDigest started(PlanInput input) {
    return new ServiceConfigDigest(Witness.CLIENT, List.of(CorosyncSteps.FILE, optionsFile(input)));
  }

  /// The service reads its certificates only at startup.
  static Action requireRestart(PlanInput input) {
    return started(input).clear();
  }

  /// After a node has failed, the witness votes only once it has missed that node's heartbeat for
  /// 1.5 intervals. `quorum.device.timeout` would shorten the interval too, but a reloaded Corosync
  /// would then expire the vote faster than the running service renews it.
  static String options(PlanInput input) {
    int millis = input.spec().failover().effectiveWitnessHeartbeat() * 1000;
    String limit = millis > DEFAULT_HEARTBEAT_MILLIS ? "min" : "max";
    return "\"-S net_heartbeat_interval_%s=%d\"".formatted(limit, millis);
  }

  private static EditFile heartbeat(PlanInput input) {
    return new EditFile(
        optionsFile(input),
        List.of(new EditFile.Setting("COROSYNC_QDEVICE_OPTIONS", "=", options(input))),
        true);
  }

  /// Returns a missing state if the running Corosync's witness differs from the spec.
  static Optional<StepState> differs(PlanInput input, CheckContext context) {
    String wanted = input.spec().witness().map(WitnessSpec::address).orElse("");
    return context.text(KNOWN).equals(wanted)
        ? Optional.empty()
        : Optional.of(
            StepState.missing(
                wanted.isEmpty() ? "stage.missing.witness-lost" : "stage.missing.witness-gained"));
  }

  /// Starts and enables corosync-qdevice(8), and waits for the witness's vote. The service reads
  /// the witness's address only at startup.
  static StepBuilder join(PlanInput input) {
    Services services = input.platform().services();
    ServiceConfigDigest started = started(input);
    Probe runs = Probe.yesOrNo("qdevice-runs", Witness.isRunningAndEnabled(Witness.CLIENT));
    return StepBuilder.of("messaging.witness-vote")
        .probing(started.probe(), runs, VOTES)
        .missingIf(
            context -> !context.yes(runs) || !started.isCurrent(context.facts()),
            "stage.missing.service-off",
            Witness.CLIENT)
        .missingIf(context -> !context.yes(VOTES), "qnetd.missing.vote")
        .runs(
            BOTH_ARE_MEMBERS,
            heartbeat(input),
            services.enable(SERVICE),
            services.restart(SERVICE),
            started.recordDigest())
        .waitsFor(_ -> List.of(HAS_VOTE, input.platform().shell().waitUntilIdle()));
  }

  /// Points a node that has no peer at the witness of the spec, and waits for the vote. The rest of
  /// corosync.conf stays as it is, because it still lists the old node.
  static StepBuilder joinAlone(PlanInput input, NodeSpec node) {
    String address = input.spec().witness().map(WitnessSpec::address).orElse("");
    return StepBuilder.of("replace.witness-vote")
        .plannedIf(input.spec().witness().isPresent())
        .on(node)
        .probing(host -> host.equals(node) ? List.of(KNOWN, VOTES) : List.of())
        .rule(context -> differs(input, context))
        .missingIf(context -> !context.yes(VOTES), "qnetd.missing.vote")
        .runs(
            Run.script(
                    Template.render("replace/move-vote.sh", Map.of()),
                    CorosyncSteps.FILE,
                    address,
                    CorosyncSteps.tls(input))
                .withBrief(Message.of("replacement.brief.move-vote"), "corosync-cfgtool -R"),
            input.platform().services().restart(SERVICE))
        .waitsFor(_ -> List.of(HAS_VOTE));
  }

  /// Gives the active node its head start in a fence race before the witness goes away.
  static StepBuilder restoreFencingDelay(PlanInput input) {
    Probe isZero =
        Probe.yesOrNo(
            "no-fencing-delay",
            """
            command -v cibadmin >/dev/null || exit 1
            %s
            runs pacemaker || exit 1
            options=$(cibadmin --query -o crm_config) || exit 2
            case $options in *'"priority-fencing-delay" value="0s"'*) ;; *) exit 1 ;; esac
            """
                .formatted(Services.RUNS));
    String delay = input.spec().failover().effectiveFencingDelay(false) + "s";
    return StepBuilder.of("messaging.fencing-delay")
        .on(Target.ACT)
        .probing(isZero)
        .missingIf(context -> context.yes(isZero), "stage.missing.fencing-delay")
        .orDone()
        .runs(Run.asRoot("crm_attribute", "--name", "priority-fencing-delay", "--update", delay));
  }

  /// Stops using the witness; the nodes' two votes out of three keep them quorate. The packages
  /// stay installed.
  ///
  /// @param stage the stage name, used as the prefix of the step id
  static StepBuilder leave(PlanInput input, String stage) {
    return StepBuilder.removal(
            stage + ".witness-leave",
            "[ -d %s ] || [ -d %s ] && exit 0\n%s"
                .formatted(
                    Certificates.OF_NODE,
                    Shell.quote(Witness.stateDirectory(input.spec())),
                    input.platform().services().isActiveOrEnabled(Witness.CLIENT)))
        .runs(
            input.platform().services().disableNow(SERVICE),
            FileScripts.restore(optionsFile(input)),
            Run.asRoot("rm", "-rf", Certificates.OF_NODE, NodePaths.STATE + "/witness"),
            started(input).clear());
  }
}
