package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The standard write load, run from the clients' network: scale 40 with 8 clients.
record Pgbench(UnaryOperator<List<String>> network, String address, String role, String password) {
  private static final Pattern THROUGHPUT = Pattern.compile("(?m)^tps = ([0-9.]+)");

  Pgbench(TwoHosts hosts, Contender contender) {
    this(hosts.network()::inNetwork, contender.address(), "postgres", Outages.PASSWORD);
  }

  /// Creates the tables.
  void initialize() throws Exception {
    initialize(40);
  }

  void initialize(int scale) throws Exception {
    finish(start("--initialize", "--scale=" + scale, "--quiet"));
  }

  /// Runs the load to its end and returns the transactions per second.
  double run(Duration duration) throws Exception {
    return throughput(start(duration));
  }

  /// Runs a script of the caller's instead of the standard transaction.
  double run(Duration duration, Path script) throws Exception {
    return throughput(start(duration, "--file=" + script));
  }

  private static double throughput(Process process) throws Exception {
    String output = finish(process);
    Matcher throughput = THROUGHPUT.matcher(output);
    assertThat(throughput.find()).as(output).isTrue();
    return Double.parseDouble(throughput.group(1));
  }

  /// Starts the load. It ends early when the server goes away.
  Process start(Duration duration) throws IOException {
    return start(duration, "--builtin=tpcb-like");
  }

  private Process start(Duration duration, String transaction) throws IOException {
    return start(
        "--no-vacuum", "--client=8", "--jobs=2", "--time=" + duration.toSeconds(), transaction);
  }

  private Process start(String... options) throws IOException {
    var command = new ArrayList<>(List.of("/usr/lib/postgresql/15/bin/pgbench"));
    command.addAll(List.of(options));
    command.add(
        "host=%s user=%s dbname=%s target_session_attrs=read-write sslmode=allow"
            .formatted(address, role, role));
    var builder = new ProcessBuilder(network.apply(command)).redirectErrorStream(true);
    builder.environment().put("PGPASSWORD", password);
    return builder.start();
  }

  private static String finish(Process process) throws Exception {
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(process.exitValue()).as(output).isZero();
    return output;
  }
}
