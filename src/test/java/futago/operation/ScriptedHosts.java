package futago.operation;

import futago.cli.TestCli;
import futago.cluster.reading.BackupExample;
import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Example;
import futago.command.Template;
import futago.operation.build.BackupAccess;
import futago.operation.build.PostgresPassword;
import futago.platform.ResourceNames;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.SpecWriter;
import futago.spec.WitnessSpec;
import futago.stage.backup.BackupKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The hosts alice and bob in a state for an operation. Their commands succeed unless scripted.
public final class ScriptedHosts {
  public static final Map<String, String> ENVIRONMENT =
      Map.of(
          PostgresPassword.VARIABLE,
          "the database password",
          BackupAccess.KEY,
          BackupKey.formatForDisplay(BackupKey.generate()));

  public final ScriptedNode alice = TestCli.host("alice");
  public final ScriptedNode bob = TestCli.host("bob");
  private ClusterSpec spec = Example.SPEC;
  private boolean aliceIsOff;

  /// Returns hosts without a cluster.
  public static ScriptedHosts blank() {
    return new ScriptedHosts();
  }

  /// Returns hosts that report a captured state of the cluster.
  public static ScriptedHosts in(String state) {
    return new ScriptedHosts().both(node -> CapturedCluster.replay(state, node));
  }

  /// Returns a healthy cluster whose active node reports these lines about its backups too.
  public static ScriptedHosts backedUp(String lines) throws InvalidSpecException {
    return in("healthy").reportingBackups(BackupExample.ofActiveNode(lines));
  }

  /// Returns a cluster that was restored from the repository, and does not write to it yet.
  public static ScriptedHosts restored() throws InvalidSpecException {
    return in("healthy").reportingBackups("now 1798164619\nwaiting 0\nread-only\nend");
  }

  /// Returns blank hosts whose share has the backups of a lost cluster, owned by a free UID.
  public static ScriptedHosts afterDisaster() throws InvalidSpecException {
    ScriptedHosts hosts =
        blank()
            .withBackupSection()
            .prints("conf.d/key.conf", "\n\n.\n")
            .prints("futago-trial-", "db-system-id=7001\ndb-version=15");
    return hosts.both(node ->
        node.answers("backups", 0, "absent")
            .answers("share-owner", 0, "free 105 111")
            .answers("backup-database", 0, ""));
  }

  /// Returns a healthy cluster whose nodes can reach an old server on Windows.
  public static ScriptedHosts besideOldServer() {
    return in("healthy")
        .prints("futago-import", Template.render("operation/old-server.jsonl", Map.of()))
        .prints(" state", "result: space\t8589934592\t536870912\nend")
        .prints(" try", "result: tried")
        .prints("/run/futago-import/program", "")
        .prints("unset HOME", "end")
        .prints(
            "program conclude",
            "result: table\tshop\tpublic.orders\t20000\tda9023af1f497b6d\n"
                + "result: equal\tshop\t23\t20500\t2\t0\t41\t96\n"
                + "result: moved\t48")
        .both(node ->
            node.answers("unavailable", 0, "end").answers("missing-locales", 0, "ja_JP.UTF-8"));
  }

  public ScriptedHosts withWitness() {
    spec =
        spec.withHosts(
            spec.nodes(), Optional.of(new WitnessSpec("192.168.137.9", Optional.empty())));
    return this;
  }

  ScriptedHosts withSpec(ClusterSpec other) {
    spec = other;
    return this;
  }

  private ScriptedHosts withBackupSection() throws InvalidSpecException {
    spec = BackupExample.spec("{\"to\": \"/mnt/nas\"}");
    return this;
  }

  private ScriptedHosts reportingBackups(String onActive) throws InvalidSpecException {
    alice.answers("backups", 0, onActive);
    bob.answers("backups", 0, BackupExample.STANDBY);
    return withBackupSection().both(node -> node.answers("backups-set-up", 0, ""));
  }

  /// Makes commands that contain a text succeed with this output, on both hosts.
  public ScriptedHosts prints(String part, String output) {
    return both(node -> node.on(part, (_, _) -> new CommandResult(0, output, "")));
  }

  public ScriptedHosts both(Consumer<ScriptedNode> script) {
    script.accept(alice);
    script.accept(bob);
    return this;
  }

  /// Makes bob a blank host that takes the place of a dead node of the same name.
  ScriptedHosts withReinstalledBob() {
    String members =
        spec.nodes().stream()
            .map(node ->
                "corosync name: %s\ncorosync ring0_addr: %s\n"
                    .formatted(node.name(), node.address()))
            .collect(Collectors.joining());
    alice
        .answers("applied-spec", 0, members + "end")
        .answers("cib-resources", 0, ResourceNames.GROUP + "\n.")
        .answers(
            "survivor", 0, "serving\nmembers 1\nwitness-votes\nuid 102\ngid 109\ndisk 1073741824");
    bob.answers("disk-size", 0, "1073741824");
    return this;
  }

  public ScriptedHosts withoutAlice() {
    aliceIsOff = true;
    return this;
  }

  public ClusterSpec spec() {
    return spec;
  }

  public RemoteNode connect(NodeSpec node) throws RemoteException {
    if (node.name().equals("bob")) {
      return bob;
    }
    if (aliceIsOff) {
      throw CapturedNode.unreachable("alice");
    }
    return alice;
  }

  /// Writes the spec as `cluster.json`, and returns its path.
  public Path writeSpec(Path directory) throws IOException {
    return Files.writeString(
        Files.createDirectories(directory).resolve("cluster.json"), SpecWriter.write(spec));
  }

  /// Runs a command whose first argument is these hosts' `cluster.json`.
  public TestCli.Result run(TestCli cli, Path directory, List<String> words) throws IOException {
    cli.connector = (node, _, _) -> connect(node);
    cli.environment.putAll(ENVIRONMENT);
    var arguments = new ArrayList<>(words);
    arguments.add(1, writeSpec(directory).toString());
    return cli.run(arguments.toArray(String[]::new));
  }
}
