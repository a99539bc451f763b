package futago.stage.messaging;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WaitFor;
import futago.engine.StepState;
import futago.platform.Services;
import futago.spec.NodeSpec;
import futago.spec.ReplicationSpec;
import futago.stage.CheckContext;
import futago.stage.CommonProbes;
import futago.stage.PlanInput;
import futago.stage.ServiceConfigDigest;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Corosync's link on the dedicated replication network. A running Corosync can add or remove a
/// link, but cannot change its address: "to reconfigure an interface it must be deleted and
/// recreated" (Corosync's `exec/totemconfig.c`). A reload on one node makes all nodes reread their
/// files, so both files must be written first.
record SecondLink(PlanInput input) {
  /// The digest of the files that Corosync was started with, ignoring reloadable settings such as
  /// the second link and the witness. It equals the digest of a cluster that never had either.
  static final ServiceConfigDigest STARTED =
      new ServiceConfigDigest(
          "corosync",
          List.of(CorosyncSteps.FILE, CorosyncSteps.KEY),
          "{ sed '/ring1_addr:/d; / consensus:/d; / token_retransmits/d; /^    interface {$/,/^    }$/d; s/ token: .*/ token: 3000/; /^    [#]/d; / wait_for_all:/d; / two_node:/d; s/ provider: corosync_votequorum$/&\\n    two_node: 1/; /^    device {$/,/^    }$/d' %s && cat %s; }"
              .formatted(CorosyncSteps.FILE, CorosyncSteps.KEY));

  /// Returns the nodes' replication addresses, one per line.
  private String wanted() {
    return input.spec().nodes().stream()
        .flatMap(node -> node.replication().stream())
        .map(ReplicationSpec::address)
        .collect(Collectors.joining("\n"));
  }

  /// Returns a missing state if the running Corosync's second link differs from the spec.
  Optional<StepState> differs(CheckContext context) {
    String now = context.text(CommonProbes.secondLink());
    if (now.equals(wanted())) {
      return Optional.empty();
    }
    if (now.isEmpty()) {
      return Optional.of(StepState.missing("stage.missing.link-gained"));
    }
    return Optional.of(
        StepState.missing(
            wanted().isEmpty() ? "stage.missing.link-lost" : "stage.missing.link-moved"));
  }

  /// Reloads Corosync's configuration if the change does not need a restart. Both nodes may request
  /// it; the second reload changes nothing. The PID file is then touched, so that its timestamp
  /// shows when the configuration was last read.
  ///
  /// @param pidFile the file that Corosync writes after it has read its configuration
  Action reload(String pidFile) {
    return new OnlyIf(
        Message.of("stage.condition.corosync-reloads"),
        Run.script(
            Template.render(
                "scripts/corosync-can-reload.sh",
                Map.of(
                    "runs",
                    Services.RUNS,
                    "started",
                    STARTED.probe().script(),
                    "secondLink",
                    CommonProbes.secondLink().script(),
                    "wanted",
                    Shell.quote(wanted())))),
        List.of(Run.asRoot("corosync-cfgtool", "-R"), Run.asRoot("touch", pidFile)));
  }

  /// Waits until both links are connected.
  WaitFor waitUntilConnected(NodeSpec node) {
    return WaitFor.until(
        Message.of("stage.wait.both-links", input.spec().peerOf(node).name()),
        Run.script(
            "seen=$(corosync-cfgtool -s); echo \"$seen\"; [ \"$(echo \"$seen\" | grep -c"
                + " '[[:space:]]connected')\" = 2 ]"),
        Duration.ofMinutes(1));
  }
}
