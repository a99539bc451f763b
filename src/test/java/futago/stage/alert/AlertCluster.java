package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Situation;
import futago.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Two nodes that run `futago-alert` on a simulated clock. Their messages are collected, not sent.
public final class AlertCluster {
  static final String WEBHOOK = "\"alerts\": [{\"webhook\": \"http://127.0.0.1/hook\"}]";

  final AlertNode alice;
  final AlertNode bob;
  private final Path directory;
  private final Set<AlertNode> off = new HashSet<>();
  private long now;

  /// A delivered message and its delivery time.
  public record Sent(long time, int severity, String text) {
    /// Whether someone must act now.
    public boolean isUrgent() {
      return severity >= 40;
    }
  }

  /// A cluster with one webhook.
  public AlertCluster(Path directory) throws Exception {
    this(directory, WEBHOOK);
  }

  /// @param fields the alert-related fields of `cluster.json`
  AlertCluster(Path directory, String fields) throws Exception {
    this(directory, AlertExample.spec(fields), 1_800_000_000);
  }

  AlertCluster(Path directory, ClusterSpec spec, long start) throws Exception {
    this.directory = directory;
    this.now = start;
    alice = new AlertNode(directory, "alice").install(spec);
    bob = new AlertNode(directory, "bob").install(spec);
    advance(0);
  }

  /// Starts both programs on a healthy cluster whose database is on alice.
  AlertCluster healthy() throws Exception {
    shows("healthy");
    checks("ok true ok", "ok false ok");
    assertThat(after(0, 10)).isEmpty();
    return this;
  }

  /// The node of that name.
  public AlertNode node(String name) {
    return name.equals("alice") ? alice : bob;
  }

  /// The simulated time, in seconds.
  public long now() {
    return now;
  }

  /// Makes the Pacemaker and DRBD stubs on both nodes replay a captured state, modified by
  /// `changes` as in [Situation].
  void shows(String state, String... changes) throws Exception {
    Situation situation =
        Situation.of(
            Stream.concat(Stream.of("pacemaker-2.1.5 " + state), Stream.of(changes)).toList());
    for (AlertNode node : running()) {
      node.shows(situation);
    }
  }

  /// Sets the results of both nodes' client checks from now on.
  void checks(String ofAlice, String ofBob) throws IOException {
    alice.checks(ofAlice, now);
    bob.checks(ofBob, now);
  }

  /// Powers a node on or off.
  public void power(AlertNode node, boolean on) throws Exception {
    if (on) {
      off.remove(node);
    } else if (off.add(node)) {
      node.dies();
      node.logs(now, "off");
    }
  }

  /// Creates or deletes a flag file that controls a stub on both nodes.
  public void flag(String name, boolean on) throws IOException {
    alice.flag("../" + name, on);
  }

  void advance(long seconds) throws IOException {
    now += seconds;
    Files.writeString(directory.resolve("now"), Long.toString(now));
  }

  /// Runs a round on both nodes after each of these pauses, in seconds.
  public List<Sent> after(long... pauses) throws Exception {
    var sent = new ArrayList<Sent>();
    for (long pause : pauses) {
      sent.addAll(round(pause, ""));
    }
    return sent;
  }

  /// Runs a round every 10 s, as the service does.
  List<Sent> during(int seconds) throws Exception {
    return after(LongStream.generate(() -> 10).limit(seconds / 10).toArray());
  }

  /// Runs one round, including the named additional checks.
  List<Sent> round(long pause, String checks) throws Exception {
    advance(pause);
    for (AlertNode node : running()) {
      node.run("use_fake_channels; step " + checks);
    }
    Path delivered = directory.resolve("delivered");
    if (!Files.exists(delivered)) {
      return List.of();
    }
    String messages = Files.readString(delivered);
    Files.delete(delivered);
    return Stream.of(messages.split("\0"))
        .map(message -> message.split("\n", 3))
        .map(parts -> new Sent(now, Integer.parseInt(parts[0]), parts[2]))
        .toList();
  }

  /// How many keepalive pings have been sent.
  long keepalives() throws IOException {
    Path file = directory.resolve("keepalives");
    return Files.exists(file) ? Files.readAllLines(file).size() : 0;
  }

  /// The text of the only message.
  static String only(List<Sent> messages) {
    assertThat(messages).hasSize(1);
    return messages.getFirst().text();
  }

  private List<AlertNode> running() {
    return Stream.of(alice, bob).filter(node -> !off.contains(node)).toList();
  }
}
