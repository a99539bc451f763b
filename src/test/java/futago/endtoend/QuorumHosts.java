package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.command.Secret;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.Runner;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.build.Plans;
import futago.platform.Platforms;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.stage.AlertInput;
import futago.stage.AppliedSpec;
import futago.stage.HostFacts;
import futago.stage.PlanInput;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupSecrets;
import futago.stage.backup.BackupSteps;
import futago.stage.backup.RepositoryCheck;
import futago.stage.backup.RestorePoint;
import futago.stage.backup.WitnessAccount;
import futago.stage.record.Keeper;
import futago.text.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Two nodes and a witness in namespaces, with the real Corosync, corosync-qdevice and
/// corosync-qnetd. Scripts stand in for systemd, apt and Pacemaker. The engine runs the plan's own
/// steps for the witness and the membership on them.
final class QuorumHosts implements AutoCloseable {
  static final String NONE = "";
  static final String UNMANAGED = "\"witness\": {\"address\": \"10.77.0.9\"},";
  static final String MANAGED =
      "\"witness\": {\"address\": \"10.77.0.9\", \"ssh\": {\"user\": \"root\"}},";

  private static final Path SCRIPTS = LabMachines.RESOURCES.resolve("quorum").toAbsolutePath();
  private static final Texts TEXTS = Texts.in(Locale.ENGLISH);
  final KernelNode alice = start("alice");
  final KernelNode bob = start("bob");
  final KernelNode witness = start("witness");

  private final PlanInput.Secrets secrets = PlanInput.Secrets.fresh(Secret.password());

  QuorumHosts() throws IOException, InterruptedException {
    witness.sh(
        "ip link add br0 type bridge && ip addr add 10.77.0.9/24 dev br0 && ip link set br0 up");
    KernelNode.connect(witness, "alice", alice);
    KernelNode.connect(witness, "bob", bob);
    witness.sh("ip link set alice master br0 up && ip link set bob master br0 up");
    alice.sh("ip addr add 10.77.0.11/24 dev eth0 && ip link set eth0 up");
    bob.sh("ip addr add 10.77.0.12/24 dev eth0 && ip link set eth0 up");
  }

  private static KernelNode start(String name) throws IOException {
    return KernelNode.named(name, Files.readString(SCRIPTS.resolve("host.sh")), SCRIPTS.toString());
  }

  /// Starts corosync-qnetd as its owner would.
  void startServer(String options) throws Exception {
    witness.sh(
        """
        systemctl stop corosync-qnetd; cd /etc/corosync/qnetd
        [ -d nssdb ] || { corosync-qnetd-certutil -i -G && chgrp -R coroqnetd nssdb; }
        echo 'COROSYNC_QNETD_OPTIONS="%s"' >/etc/default/corosync-qnetd
        systemctl enable --now corosync-qnetd
        """
            .formatted(options));
  }

  /// Starts the witness's sshd with a new host key, as after an installation.
  void startSshServer() throws Exception {
    witness.sh(
        """
        [ ! -e /run/sshd.pid ] || kill $(cat /run/sshd.pid)
        while ss -ltn | grep -q ':22 '; do sleep 0.1; done
        rm -f /etc/ssh/ssh_host_* && ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key
        printf '%s\\n' 'UsePAM no' 'Subsystem sftp internal-sftp' >/etc/ssh/sshd_config
        mkdir -p /run/sshd && /usr/sbin/sshd
        """);
  }

  /// Runs only the step that admits this key to the backups on the witness.
  String admitBackups(String cluster, Secret key) throws Exception {
    PlanInput input = withBackups(cluster);
    var backups =
        new BackupInput(
            new BackupSecrets(Secret.of("key"), key),
            Map.of(),
            new RepositoryCheck.Empty(Optional.empty()),
            RestorePoint.LAST);
    return describe(runner(input, new BackupSteps(input, backups).inOrder().subList(0, 1)).run());
  }

  void admitRehearsal(Secret key) throws Exception {
    var account =
        new WitnessAccount(withBackups("pgha").spec(), new BackupSecrets(Secret.of("key"), key));
    assertThat(witness.run(account.admitRehearsal(List.of())).error()).isEmpty();
  }

  private PlanInput withBackups(String cluster) throws Exception {
    return input(
        cluster,
        MANAGED + "\"backup\": {\"to\": \"sftp://futago-backup@10.77.0.9/srv/futago-backups\"},");
  }

  /// Runs the steps with these fields in `cluster.json`, and returns the outcome in words.
  String apply(String fields) throws Exception {
    return describe(runner(fields).run());
  }

  /// Like [#apply], but only checks.
  String check(String fields) throws Exception {
    return describe(runner(fields).dryRun());
  }

  /// Runs only the steps that give the nodes of this cluster access to the record.
  String enroll(String cluster, String fields) throws Exception {
    return describe(runner(input(cluster, fields), "install\\.record.*").run());
  }

  /// Runs only the step that takes this cluster's record off the witness.
  String leave(String cluster) throws Exception {
    PlanInput input = input(cluster, MANAGED);
    return describe(runner(input, List.<Step>of(new Keeper(input).removal())).run());
  }

  private Runner runner(String fields) throws Exception {
    return runner(input("pgha", fields), "\\w+\\.witness|messaging\\.(?!watchdog|record).*");
  }

  private PlanInput input(String cluster, String fields) throws Exception {
    ClusterSpec spec =
        SpecReader.parse(
            """
            {%s "name": "%s",
             "nodes": [{"name": "alice", "address": "10.77.0.11", "interface": "eth0"},
                       {"name": "bob", "address": "10.77.0.12", "interface": "eth0"}],
             "virtualIp": {"address": "10.77.0.200"},
             "drbd": {"disk": {"device": "/dev/vdb"}}, "postgresql": {"version": "15"}}
            """
                .formatted(fields, cluster));
    String configuration = alice.sh("cat /etc/corosync/corosync.conf || :");
    return new PlanInput(
        spec,
        spec.firstNode(),
        Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec),
        secrets,
        false,
        configuration.contains("device {"),
        false,
        AlertInput.placeholder(spec),
        new HostFacts(
            Map.of(), Optional.empty(), configuration.contains("totem"), AppliedSpec.NONE));
  }

  private Runner runner(PlanInput input, String ids) throws Exception {
    return runner(
        input,
        Plans.installation(input).steps().stream()
            .filter(step -> step.id().value().matches(ids))
            .toList());
  }

  private Runner runner(PlanInput input, List<Step> steps) throws Exception {
    var nodes = new HashMap<String, RemoteNode>();
    Map.of("alice", alice, "bob", bob, "witness", witness)
        .forEach((name, node) -> nodes.put(name, new Connection(name, node)));
    return new Runner(
        new Plan(input.spec(), List.of(new Stage("messaging", steps))),
        nodes,
        _ -> {},
        RunOptions.defaults().withTexts(key -> key.equals("step.messaging.witness-vote.cure")),
        Clock.systemUTC());
  }

  private static String describe(RunOutcome outcome) {
    return switch (outcome) {
      case RunOutcome.Done _ -> "done";
      case RunOutcome.Cancelled _ -> "canceled";
      case RunOutcome.Refused refused ->
          refused.refusals().stream()
              .map(each -> TEXTS.format(each.conflict().found()))
              .collect(Collectors.joining("\n", "refused: ", ""));
      case RunOutcome.Failed failed ->
          failed.failures().stream()
              .map(each -> TEXTS.format(each.what()) + "\n" + each.error())
              .collect(Collectors.joining("\n", "failed: ", ""));
    };
  }

  static String quorum(KernelNode node) throws Exception {
    return node.sh("corosync-quorumtool -s || :");
  }

  private record Connection(String name, KernelNode node) implements RemoteNode {
    @Override
    public CommandResult run(Run run, OutputListener output) throws InterruptedException {
      try {
        KernelNode.Result result = node.run(run);
        return new CommandResult(result.status(), result.answer(), result.error());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() {}
  }

  @Override
  public void close() throws IOException {
    alice.close();
    bob.close();
    witness.close();
  }
}
