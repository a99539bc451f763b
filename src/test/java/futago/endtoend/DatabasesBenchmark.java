package futago.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Content;
import futago.command.Run;
import futago.spec.SpecWriter;
import futago.ui.frame.DatabasesPageTimer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures the Databases page with many tables, and a dump against `pg_dump` over OpenSSH, on two
/// hosts in namespaces. It needs `mvn package`.
@Tag("benchmark")
class DatabasesBenchmark {
  private static final int RUNS = 3;
  private static final int DATABASES = 40;
  private static final int TABLES_EACH = 125;
  private static final int ROWS_PER_MB = 4700;

  /// Far less than either dump, so that buffering it would fail.
  private static final String HEAP = "-Xmx48m";

  @TempDir private Path home;

  private TwoHosts hosts;
  private KernelNode active;
  private Optional<Process> window = Optional.empty();

  @Test
  void catalogAndDump() throws Exception {
    try (var started = new TwoHosts()) {
      hosts = started;
      var cluster = new Futago(hosts);
      cluster.build();
      cluster.awaitHealthy();
      hosts.openToSsh(home);
      active = hosts.host(cluster.active());
      Files.writeString(home.resolve("cluster.json"), SpecWriter.write(cluster.context().spec()));
      active.sh("install -d -o postgres /var/tmp/futago-benchmark");
      try {
        cluster.sql("CREATE TABLESPACE large LOCATION '/var/tmp/futago-benchmark'");
        measureCatalog();
        measureDump(TwoHosts.ADDRESSES.get(cluster.active()), 200);
        measureDump(TwoHosts.ADDRESSES.get(cluster.active()), 2000);
      } finally {
        closeWindow();
        active.sh("rm -rf /var/tmp/futago-benchmark");
      }
    }
  }

  private void sql(String script) throws Exception {
    KernelNode.Result result =
        active.run(
            Run.as("postgres", "psql", "-Xq", "-v", "ON_ERROR_STOP=1")
                .withInput(new Content.Text(script)));
    assertThat(result.status()).as(result.output()).isZero();
  }

  private void measureCatalog() throws Exception {
    for (int i = 0; i < DATABASES; i++) {
      sql(
          """
          CREATE ROLE d%1$d LOGIN; CREATE DATABASE d%1$d OWNER d%1$d TABLESPACE large;
          \\connect d%1$d
          SET ROLE d%1$d; BEGIN;
          SELECT format('CREATE TABLE t%%s (id int PRIMARY KEY, note text)', n) FROM generate_series(1, %2$d) n \\gexec
          COMMIT;
          """
              .formatted(i, TABLES_EACH));
    }
    var times = new ArrayList<Long>();
    for (int run = 0; run < RUNS; run++) {
      times.add(millis(futago("login", "list", "cluster.json")));
    }
    LabCluster.log("login list: " + median(times) + " ms " + times);
    times.clear();
    for (int run = 0; run < RUNS; run++) {
      openWindow();
      times.add(inWindow("open"));
    }
    LabCluster.log("Databases page: " + median(times) + " ms " + times);
  }

  /// Replaces the window by a new process.
  private void openWindow() throws Exception {
    closeWindow();
    window =
        Optional.of(
            builder(java(DatabasesPageTimer.class))
                .redirectError(home.resolve("window.log").toFile())
                .start());
    assertThat(window.get().inputReader(UTF_8).readLine())
        .as(Files.readString(home.resolve("window.log")))
        .isEqualTo("ready");
  }

  private void closeWindow() throws Exception {
    if (window.isPresent()) {
      window.get().getOutputStream().close();
      window.get().waitFor();
    }
  }

  private long inWindow(String order) throws IOException {
    Process process = window.orElseThrow();
    process.outputWriter(UTF_8).append(order).append('\n').flush();
    return Long.parseLong(process.inputReader(UTF_8).readLine());
  }

  private void measureDump(String address, int megabytes) throws Exception {
    String name = "mb" + megabytes;
    sql("CREATE DATABASE %s TABLESPACE large;".formatted(name));
    for (int part = 0; part < megabytes / 200; part++) {
      sql(
          """
          \\connect %s
          CREATE UNLOGGED TABLE t%d AS SELECT n, now() - n * interval '1 min' AS at, md5(n::text) AS code,
            repeat('invoice ' || n %% 997 || ' ', 12) AS note FROM generate_series(1, %d) n;
          VACUUM FREEZE;
          """
              .formatted(name, part, 200 * ROWS_PER_MB));
    }
    String ssh =
        ("ssh -i .ssh/id_ed25519 -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null"
                + " root@%s 'cd / && runuser -u postgres -- pg_dump -Fc %s' >out.dump")
            .formatted(address, name);
    var ours = new ArrayList<Long>();
    var theirs = new ArrayList<Long>();
    var clicked = new ArrayList<Long>();
    inWindow("open");
    for (int run = 0; run < RUNS; run++) {
      ours.add(millis(futago("database", "dump", "cluster.json", name, "out.dump")));
      long size = Files.size(home.resolve("out.dump"));
      theirs.add(millis(List.of("sh", "-c", ssh)));
      assertThat(home.resolve("out.dump")).hasSize(size);
      Files.delete(home.resolve("out.dump"));
      clicked.add(inWindow(name));
    }
    try (Stream<Path> files = Files.list(home)) {
      assertThat(files.filter(file -> file.getFileName().toString().startsWith(name + "-")))
          .hasSize(RUNS);
    }
    LabCluster.log(
        "dump of %d MB: CLI %d ms %s, GUI %d ms %s, pg_dump over SSH: %d ms %s"
            .formatted(
                megabytes, median(ours), ours, median(clicked), clicked, median(theirs), theirs));
  }

  private List<String> futago(String... words) {
    var command = new ArrayList<>(List.of(LabCluster.COMMAND.toAbsolutePath().toString()));
    command.addAll(List.of(words));
    command.add("--accept-host-keys");
    return command;
  }

  private List<String> java(Class<?> main) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx1g",
        "-Dglass.platform=Headless",
        "-Dprism.order=sw",
        "-cp",
        System.getProperty("java.class.path"),
        main.getName());
  }

  private ProcessBuilder builder(List<String> command) {
    var builder = new ProcessBuilder(hosts.network().inNetwork(command)).directory(home.toFile());
    builder.environment().put("HOME", home.toString());
    builder.environment().put("JAVA_TOOL_OPTIONS", HEAP + " -Duser.home=" + home);
    return builder;
  }

  private long millis(List<String> command) throws Exception {
    long start = System.nanoTime();
    Process process = builder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return (System.nanoTime() - start) / 1_000_000;
  }

  private static long median(List<Long> times) {
    return times.stream().sorted().toList().get(times.size() / 2);
  }
}
