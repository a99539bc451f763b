package futago.cluster.reading;

import futago.cluster.health.History;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.HealthReport;
import futago.cluster.model.NodeReport;
import futago.cluster.model.Service;
import futago.command.Content;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.ProbeScript;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What both nodes of the lab's recommended cluster answered at one moment. Its file has the time
/// in the first line, and then each answer after a line `=== NODE PROBE STATUS`.
///
/// @param answers by node and probe, with a space in between
public record CapturedSituation(Instant time, Map<String, Facts.Answer> answers) {
  public static final Path DIRECTORY = Path.of("src/test/resources/cluster/situations");
  public static final List<String> NODES = List.of("alice", "bob");

  /// The situation whose answers the other files leave out.
  public static final String HEALTHY = "healthy";

  private static final String CONNECTION = "connection";
  private static final Pattern ANSWER =
      Pattern.compile("(?ms)^=== (\\S+ \\S+) (\\d+)\\n(.*?)\\n(?==== |\\z)");

  /// What the alert program reads besides the probes of the status. None of it needs Pacemaker.
  private static final List<Probe> FILES =
      List.of(
          Probe.unchecked("history", "tail -n 40 /run/futago-health/history"),
          Probe.unchecked("data.found", "cat /run/futago-alert/data.found"),
          Probe.unchecked("kernel-log", "dmesg | grep -E 'Split-Brain|Handshake' | tail -n 3"),
          Probe.unchecked("chosen", "stat -c %Y /run/futago-forced.used"),
          HealthStatusQuery.STATUS);

  /// How a node has responded.
  public enum Connection {
    ANSWERS,
    /// It accepted the login, but did not finish the status probes.
    HANGS,
    SILENT
  }

  /// Runs a shell script on a node. The result is empty if that fails or takes too long.
  public interface Access {
    Optional<String> run(String node, String script) throws Exception;
  }

  public static CapturedSituation take(ClusterSpec spec, Access access) throws Exception {
    var answers = new ConcurrentSkipListMap<String, Facts.Answer>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<Connection>> queries =
          NODES.stream()
              .<Callable<Connection>>map(node -> () -> query(spec, node, access, answers))
              .toList();
      Instant time = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      List<Future<Connection>> results = threads.invokeAll(queries);
      for (int i = 0; i < NODES.size(); i++) {
        answers.put(
            NODES.get(i) + " " + CONNECTION, new Facts.Answer(0, results.get(i).get().name()));
      }
      var situation = new CapturedSituation(time, answers);
      situation.addClientChecks(spec, access);
      return situation;
    }
  }

  /// `status` makes its own check where `futago-health` has no result.
  private void addClientChecks(ClusterSpec spec, Access access) throws Exception {
    ClusterStatus status = status();
    for (NodeReport report : status.nodes()) {
      if (report.answered() && report.health().flatMap(HealthReport::check).isEmpty()) {
        ask(
            report.node(),
            List.of(ClientCheckQuery.probe(spec, status, report.isPrimary())),
            access,
            answers);
      }
    }
  }

  private static Connection query(
      ClusterSpec spec, String node, Access access, Map<String, Facts.Answer> answers)
      throws Exception {
    var probes = new LinkedHashMap<String, Probe>();
    String peer = NODES.get(1 - NODES.indexOf(node));
    Stream.of(
            new StatusQueries(spec).allProbes(),
            new FailoverQuery(Service.OURS, peer, node, true).probes(),
            FailoverQuery.DETAILS)
        .flatMap(List::stream)
        .forEach(probe -> probes.putIfAbsent(probe.name(), probe));
    if (!ask(node, FILES, access, answers)) {
      return Connection.SILENT;
    }
    return ask(node, List.copyOf(probes.values()), access, answers)
        ? Connection.ANSWERS
        : Connection.HANGS;
  }

  private static boolean ask(
      String node, List<Probe> probes, Access access, Map<String, Facts.Answer> answers)
      throws Exception {
    ProbeScript script = ProbeScript.of(probes);
    Optional<Map<String, Facts.Answer>> given =
        access
            .run(node, ((Content.Text) script.lean().input()).text())
            .flatMap(output -> script.answers(output + "\n"));
    given
        .orElse(Map.of())
        .forEach((name, answer) ->
            answers.put(node + " " + name, new Facts.Answer(answer.status(), answer.output())));
    return given.isPresent();
  }

  public static CapturedSituation read(String name) throws IOException {
    String text = Files.readString(DIRECTORY.resolve(name + ".txt"));
    var answers = new TreeMap<>(name.equals(HEALTHY) ? Map.of() : read(HEALTHY).answers());
    ANSWER
        .matcher(text)
        .results()
        .forEach(answer ->
            answers.put(
                answer.group(1),
                new Facts.Answer(Integer.parseInt(answer.group(2)), answer.group(3))));
    return new CapturedSituation(Instant.parse(text.lines().findFirst().orElseThrow()), answers);
  }

  public void write(String name) throws IOException {
    Map<String, Facts.Answer> usual = name.equals(HEALTHY) ? Map.of() : read(HEALTHY).answers();
    var text = new StringBuilder(time + "\n");
    answers.forEach((probe, answer) -> {
      if (!answer.equals(usual.get(probe))) {
        text.append("=== %s %d\n%s\n".formatted(probe, answer.status(), answer.output()));
      }
    });
    Files.createDirectories(DIRECTORY);
    Files.writeString(DIRECTORY.resolve(name + ".txt"), text);
  }

  public static ClusterSpec spec() throws Exception {
    return SpecReader.read(DIRECTORY.resolve("cluster.json"));
  }

  /// Returns nodes that replay their answers.
  public ClusterNodes nodes() throws Exception {
    return new ClusterNodes(spec(), node -> () -> replaying(node.name()));
  }

  public ClusterStatus status() throws Exception {
    try (ClusterNodes nodes = nodes()) {
      return new ClusterReader(spec(), nodes, InstantSource.fixed(time)).read();
    }
  }

  /// The history of the nodes that can be reached.
  public History history() {
    Map<String, String> logs =
        NODES.stream()
            .filter(node -> connection(node) != Connection.SILENT)
            .collect(Collectors.toMap(node -> node, node -> answer(node, "history").output()));
    return History.of(HistoryReader.parse(NODES, logs, List.of(), time));
  }

  private RemoteNode replaying(String node) throws RemoteException {
    if (connection(node) == Connection.SILENT) {
      throw CapturedNode.unreachable(node);
    }
    return new ScriptedNode(node)
        .whenAsked((run, output) -> {
          if (connection(node) == Connection.ANSWERS) {
            return ScriptedNode.answer(run, probe -> answer(node, probe));
          }
          output.line(OutputListener.Stream.OUT, "the start of the answer");
          Message late = Message.of("cluster.no-answer", node);
          throw new RemoteException(node, RemoteException.Kind.DEADLINE_PASSED, late, late, null);
        });
  }

  public Connection connection(String node) {
    return Connection.valueOf(answer(node, CONNECTION).output());
  }

  public Facts.Answer answer(String node, String probe) {
    return answers.getOrDefault(node + " " + probe, new Facts.Answer(1, ""));
  }
}
