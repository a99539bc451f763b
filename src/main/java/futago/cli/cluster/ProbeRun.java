package futago.cli.cluster;

import futago.cli.context.Cli;
import futago.cli.context.ExitStatus;
import futago.cluster.client.Availability;
import futago.cluster.client.ProbeClock;
import futago.cluster.client.ProbeConnection;
import futago.cluster.client.ProbeException;
import futago.cluster.client.ProbeResult;
import futago.cluster.client.ProbeSlot;
import futago.cluster.client.ProbeTarget;
import futago.cluster.client.RowWriter;
import futago.text.TerminalText;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// One execution of `futago probe`. It writes rows and prints a mark for each, reads them back when
/// the time is up or on Ctrl-C, and prints the result.
///
/// @param target the database to write to
/// @param time how long to write
/// @param pace the interval between writes
/// @param keepTable whether to keep the probe table
/// @param json whether to print JSON
record ProbeRun(
    Cli cli,
    ProbeTarget target,
    ProbeClock clock,
    Duration time,
    Duration pace,
    boolean keepTable,
    boolean json) {
  /// Timeout for reading the rows back; long enough for a cold start of the cluster.
  private static final Duration READ_BACK_TIMEOUT = Duration.ofMinutes(2);

  private static final int STRIP_WIDTH = 60;

  /// Runs the probe.
  ///
  /// @return the exit status, which reflects the measurement even after Ctrl-C
  /// @throws ProbeException if the database is unreachable at the start or when reading back
  int run() throws ProbeException, InterruptedException {
    try (RowWriter probe = new RowWriter(target, clock, cli.context().clock().millis())) {
      ProbeResult result = measure(probe);
      if (!keepTable) {
        probe.dropTable();
      }
      printResult(result);
      return result.lost() == 0 && result.upAtEnd() ? ExitStatus.DONE : ExitStatus.FAILED;
    }
  }

  /// Drops the table left by an earlier run, without writing any rows.
  ///
  /// @return the exit status
  /// @throws ProbeException if the database is unreachable
  static int removeTable(Cli cli, ProbeTarget target) throws ProbeException {
    try (ProbeConnection connection = target.open()) {
      connection.dropTable();
    }
    cli.out(cli.text("cli.probe.removed"));
    return ExitStatus.DONE;
  }

  /// Writes the rows and reads them back. The first Ctrl-C stops writing, and the second also
  /// aborts the read.
  private ProbeResult measure(RowWriter probe) throws ProbeException, InterruptedException {
    Thread measuring = Thread.currentThread();
    var stopping = new AtomicBoolean();
    Runnable stop =
        () -> {
          if (stopping.getAndSet(true)) {
            measuring.interrupt();
            return;
          }
          cli.err("");
          cli.report("cli.probe.stopping");
          probe.stop();
        };
    try (var _ = cli.context().interrupts().handle(stop)) {
      probe.write(time, pace, this::show);
      endStrip();
      return probe.readBack(READ_BACK_TIMEOUT);
    }
  }

  private void show(ProbeSlot slot) {
    if (json) {
      return;
    }
    String mark = slot.isGreen() ? cli.style().good("+") : cli.style().bad("!");
    cli.context().out().print(mark);
    if (slot.number() % STRIP_WIDTH == 0) {
      cli.context().out().println();
    }
    cli.context().out().flush();
  }

  private void endStrip() {
    if (!json) {
      cli.out("");
    }
  }

  private void printResult(ProbeResult result) {
    if (json) {
      cli.out(
          TerminalText.json(
              JsonMapper.builder()
                  .enable(SerializationFeature.INDENT_OUTPUT)
                  .build()
                  .writeValueAsString(result)));
      return;
    }
    cli.out(
        cli.text(
            "cli.probe.rows",
            Long.toString(result.acknowledged()),
            Long.toString(result.lost()),
            Long.toString(result.doubtful()),
            Long.toString(result.skipped())));
    if (result.outages().isEmpty()) {
      cli.out(cli.text("cli.probe.no-outage"));
      return;
    }
    cli.out(
        cli.text(
            "cli.probe.outages",
            Integer.toString(result.outages().size()),
            Long.toString(result.lastOutageMillis()),
            Long.toString(result.longestOutageMillis())));
    for (Availability availability : Availability.values()) {
      cli.out(
          cli.text(
              "cli.probe.year",
              availability.percent(),
              Long.toString(availability.downMillis() / 1000),
              Long.toString(availability.outagesPerYear(result.longestOutageMillis()))));
    }
    if (!result.upAtEnd()) {
      cli.out(cli.text("cli.probe.still-down"));
    }
  }
}
