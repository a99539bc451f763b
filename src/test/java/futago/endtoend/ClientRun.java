package futago.endtoend;

import futago.cluster.health.OutcomeOracle;
import futago.practice.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// A running {@link ClientWriter} and what it has printed so far.
final class ClientRun implements AutoCloseable {
  private final Process process;
  private final Path log;

  private ClientRun(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  static ClientRun start(Lab lab, Path directory) throws IOException {
    return start(
        lab::insideCommand,
        directory,
        lab.settings().network().virtualIp(),
        LabCluster.PASSWORD,
        "app",
        200,
        3);
  }

  /// Starts the client process.
  ///
  /// @param into wraps a command so that it runs in the cluster's network
  /// @param directory where the client's output is stored
  /// @param hosts the virtual IP, or a comma-separated list of all hosts
  /// @param role the login role, which is also the database name
  /// @param pause milliseconds between rows
  /// @param timeout the response timeout in seconds
  static ClientRun start(
      UnaryOperator<List<String>> into,
      Path directory,
      String hosts,
      String password,
      String role,
      int pause,
      int timeout)
      throws IOException {
    return launch(
        into,
        directory,
        password,
        List.of(hosts, "5432", role, Integer.toString(pause), Integer.toString(timeout)));
  }

  /// Starts one of several clients of a lab, each of which needs its own row numbers.
  static ClientRun startAt(Lab lab, String address, long firstRow) throws IOException {
    return launch(
        lab::insideCommand,
        LabCluster.KEPT,
        LabCluster.PASSWORD,
        List.of(address, "5432", "app", "200", "8", Long.toString(firstRow)));
  }

  private static ClientRun launch(
      UnaryOperator<List<String>> into, Path directory, String password, List<String> arguments)
      throws IOException {
    Path log = Files.createTempFile(directory, "client-", ".log");
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                ClientWriter.class.getName()));
    command.addAll(arguments);
    var builder =
        new ProcessBuilder(into.apply(command))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("FUTAGO_POSTGRES_PASSWORD", password);
    return new ClientRun(builder.start(), log);
  }

  /// The numbers of the rows that the database has acknowledged.
  Set<Long> acknowledged() throws IOException {
    return acknowledgedSince(Instant.EPOCH);
  }

  /// Returns the numbers of the rows acknowledged since the given time.
  Set<Long> acknowledgedSince(Instant moment) throws IOException {
    var numbers = new TreeSet<Long>();
    for (String[] words : acknowledgements()) {
      if (Long.parseLong(words[2]) >= moment.toEpochMilli()) {
        numbers.add(Long.parseLong(words[1]));
      }
    }
    return numbers;
  }

  /// Returns the time of the first acknowledgment since the given time, if any.
  Optional<Instant> servedSince(Instant moment) throws IOException {
    return acknowledgements().stream()
        .map(words -> Instant.ofEpochMilli(Long.parseLong(words[2])))
        .filter(at -> !at.isBefore(moment))
        .findFirst();
  }

  /// Returns the longest outage after the given time. The result is empty until writes have resumed
  /// for two seconds.
  Optional<Duration> outageSince(Instant moment) throws IOException {
    List<Long> times =
        acknowledgements().stream()
            .map(words -> Long.parseLong(words[2]))
            .filter(at -> at > moment.toEpochMilli() - 1000)
            .toList();
    return IntStream.range(1, times.size())
        .filter(i -> times.get(i) > moment.toEpochMilli() && times.getLast() > times.get(i) + 2000)
        .mapToObj(i -> Duration.ofMillis(times.get(i) - times.get(i - 1)))
        .max(Comparator.naturalOrder())
        .filter(outage -> outage.toMillis() > 200);
  }

  /// Returns an oracle based on the acknowledgments received so far.
  OutcomeOracle oracle() throws IOException {
    Instant now = Instant.now();
    return new OutcomeOracle(
        acknowledgements().stream()
            .map(words -> Instant.ofEpochMilli(Long.parseLong(words[2])))
            .toList(),
        now);
  }

  /// The longest time between two acknowledgements, in milliseconds.
  long longestGapMillis() throws IOException {
    long longest = 0;
    long previous = -1;
    for (String[] words : acknowledgements()) {
      long at = Long.parseLong(words[2]);
      if (previous >= 0) {
        longest = Math.max(longest, at - previous);
      }
      previous = at;
    }
    return longest;
  }

  private List<String[]> acknowledgements() throws IOException {
    String text = Files.readString(log);
    // the last line may not be complete yet
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .filter(line -> line.startsWith("ack "))
        .map(line -> line.split(" ", -1))
        .toList();
  }

  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    try {
      if (!process.waitFor(10, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
