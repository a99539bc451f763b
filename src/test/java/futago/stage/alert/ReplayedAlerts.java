package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedSituation;
import futago.cluster.reading.CapturedSituation.Connection;
import futago.command.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Runs `futago-alert` on a healthy cluster, which then gets into a captured situation.
public final class ReplayedAlerts {
  private static final long[] ROUNDS = {0, 10, 20, 30, 10, 10, 10, 20, 30, 40};

  private ReplayedAlerts() {}

  /// Returns the messages of the next three minutes, if nothing changes anymore.
  ///
  /// @param age how long before the capture the fault began
  public static List<AlertCluster.Sent> of(
      CapturedSituation situation, Duration age, Path directory) throws Exception {
    long start = situation.time().minus(age).getEpochSecond();
    var cluster = new AlertCluster(directory, CapturedSituation.spec(), start);
    CapturedSituation healthy = CapturedSituation.read(CapturedSituation.HEALTHY);
    for (String node : CapturedSituation.NODES) {
      show(healthy, cluster.node(node), cluster.now());
      cluster.node(node).write("run/futago-health/history", "");
    }
    assertThat(cluster.after(0)).isEmpty();

    cluster.advance(age.toSeconds());
    for (String node : CapturedSituation.NODES) {
      if (situation.connection(node) == Connection.SILENT) {
        cluster.power(cluster.node(node), false);
      } else {
        show(situation, cluster.node(node), cluster.now());
      }
    }
    cluster.flag("partitioned", situation.status().partitioned());
    return cluster.after(ROUNDS);
  }

  private static void show(CapturedSituation situation, AlertNode node, long now) throws Exception {
    UnaryOperator<String> answer = probe -> situation.answer(node.name(), probe).output() + "\n";
    node.shows(answer.apply("crm_mon.xml"), answer.apply("constraints"), answer.apply("proc.drbd"));
    node.flag("crm_mon.hangs", situation.connection(node.name()) == Connection.HANGS);
    node.write("quorum", answer.apply("quorum"));
    node.write("kernel-log", answer.apply("kernel-log"));
    node.write("run/futago-health/history", answer.apply("history"));
    node.write("run/futago-alert/data.found", answer.apply("data.found"));
    node.run("mkdir -p outbox queues retries");
    if (situation.answer(node.name(), "chosen").yes()) {
      node.run("touch -d @%s \"$CHOSEN\"".formatted(answer.apply("chosen").strip()));
    }
    showHealth(answer.apply("health"), node, now);
    showRecord(answer.apply("record"), node);
  }

  private static void showHealth(String health, AlertNode node, long now) throws Exception {
    long uptime = Long.parseLong(find("(?m)^now (\\d+)", health).orElse("0"));
    long since = now - uptime + Long.parseLong(find("since (\\d+)", health).orElse("0"));
    node.write(
        "client-check",
        find("state ([^\t]+)", health)
            .map(state -> state + "," + (since - AlertNode.BOOT))
            .orElse(""));
    node.define(
        "server_observation=%s observed_detail=%s"
            .formatted(
                find("server (\\S+)", health).orElse("unknown"),
                Shell.quote(find("detail ([^\t]*)", health).orElse(""))));
    node.write(
        "run/futago-health/captured.warnings",
        health
            .lines()
            .filter(line -> line.startsWith("warning\t"))
            .map(line -> line + "\n")
            .collect(Collectors.joining()));
  }

  /// The status is dated far ahead, so that it stays current.
  private static void showRecord(String record, AlertNode node) throws Exception {
    node.write("etc/systemd/system/futago-record.service", "");
    node.write(
        "run/futago-record/status",
        "9999999999 " + find("status \\d+ (.*)", record).orElse("") + "\n");
    node.write("run/futago-record/away", "0\n");
    node.write("run/futago-record/witness-error", find("witness-error (.*)", record).orElse(""));
  }

  private static Optional<String> find(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .findFirst();
  }
}
