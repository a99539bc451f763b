package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.cluster.reading.ClusterNodes;
import futago.command.Run;
import futago.command.Secret;
import futago.operation.build.KeyInstaller;
import futago.practice.lab.LabFiles;
import futago.practice.lab.LabHome;
import futago.practice.workshop.PracticeLab;
import futago.remote.RemoteException;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.SshConnector;
import futago.remote.ssh.SshFiles;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goes from Home to the practice lab without a terminal, and does the workshop on its machines.
@Tag("workshop")
class LabWorkshopTest extends WindowFixture {
  private static final Duration START = Duration.ofMinutes(30);
  private static final Duration TIMEOUT = Duration.ofMinutes(8);

  private final Instant begun = Instant.now();

  @AfterEach
  @Override
  void close() throws Exception {
    try {
      window.on(() -> window.frame().home());
      window.click("#lab-delete");
      window.click("#dialog-yes");
      window.await(TIMEOUT, () -> window.has("#lab-start"));
      assertThat(window.says("#lab", "The practice lab is not running.")).isTrue();
    } finally {
      super.close();
    }
  }

  private void startLab(PictureSeries pictures) {
    window.click("#enter-lab");
    window.await(START, () -> window.has("#lab-failure") || window.says("#lab", "powered on"));
    pictures.accept("starting");
    window.await(
        START, () -> window.has("#lab-failure") || window.has("#dialog") || window.isReady());
    assertThat(window.has("#run-all")).as(() -> window.words(".futago").toString()).isTrue();
    report("the lab is up");
  }

  @Test
  void eachStepShowsItsResultAndThePromptIsARealShell() {
    var pictures = new PictureSeries(window, "lab-step");
    startLab(pictures);
    var walk = new BuildWalk(window, START);
    var unreadable = new ArrayList<String>();

    Map<String, String> results =
        walk.toTheEnd(screen -> {
          pictures.accept(screen);
          unreadable.addAll(walk.unreadable(_ -> {}, ".slide-scroll", ".terminal"));
        });

    report("the steps showed " + results);
    report("unreadable: " + unreadable);
    window.turnTo(ClusterPage.BUILD);
    walk.type("alice", "cd /etc/drbd.d; crm_mon | grep Online", "Online: [ alice bob ]");
    walk.type("alice", "ls | cat", "pgsql.res");
    walk.type("alice", "yes", "Stopped.");
    walk.type("alice", "su - postgres -c \"psql -Atc 'SELECT 6 * 7'\"", "42");
    BuildWalk.assertTodaysResults(results);
    assertThat(unreadable).isEmpty();
  }

  @Test
  void fromHomeThroughAllExercises() throws Exception {
    var pictures = new PictureSeries(window, "lab");
    startLab(pictures);
    aNewKeyReplacesThePassword();
    new WorkshopSteps(window, START, pictures).build();
    report("the cluster is built");

    var steps = new WorkshopSteps(window, TIMEOUT, pictures);
    window.await(TIMEOUT, () -> window.text("#cluster-usage").contains("Connections: "));
    assertThat(window.text("#cluster-usage"))
        .contains("Disk space: ", "Database size: ", " of 100");
    pictures.accept("usage");
    window.click("#tab-sql");
    steps.insert("Robert'); DROP TABLE futago_guestbook; -- 双子");
    window.fire("#sql-own");
    assertThat(sql("SELECT current_user, count(*) FROM futago_guestbook"))
        .contains("app | 1", "from alice");
    pictures.accept("sql");
    assertThat(sql("BEGIN; DELETE FROM futago_guestbook")).contains("rolled back");
    assertThat(sql("SELECT generate_series(1, 1000)"))
        .contains("\n200\n", "stopped")
        .doesNotContain("\n201\n");
    assertThat(sql("SELECT count(*) FROM futago_guestbook")).startsWith("count\n1\n");
    assertThat(sql("SELECT * FROM pg_authid")).contains("permission denied");

    window.click("#tab-exercises");
    steps.switchover();
    steps.next();
    steps.powerLoss();
    report("a row survived a power cut");
    steps.next();
    steps.killedServer();
    steps.next();
    backupsAndAlertsWork(pictures);
    steps.splitBrain();
    steps.next();
    steps.repair();
    report("the split brain is repaired");
    steps.next();
    steps.protectedCut("#add-fencing");
    report("all exercises are done");
    theHistoryLeadsToTheLog(pictures);

    window.press(KeyCode.SHIFT, KeyCode.F5);
    new TalkSteps(window, TIMEOUT, () -> pictures.accept("talk")).wholePass(true);
    window.press(KeyCode.ESCAPE);
    report("the talk is given");
  }

  /// Logs in as a user who has only a password, from a home directory without any key.
  private void aNewKeyReplacesThePassword() throws Exception {
    var lab =
        new LabFiles(LabHome.ofUser(context().environment()).state().resolve(PracticeLab.NAME));
    String json =
        Files.readString(lab.clusterJson())
            .replaceAll(
                "\"user\": \"root\".*?\"sudo\": false", "\"user\": \"nopass\", \"sudo\": true");
    ClusterSpec spec = SpecReader.parse(json);
    var connector =
        new SshConnector(
            new SshFiles(
                home,
                lab.directory().resolve("ssh_config"),
                List.of(lab.knownHosts()),
                Optional.empty(),
                "nobody"));
    assertThatThrownBy(() -> connector.connect(spec.firstNode(), Credentials.NONE, _ -> false))
        .isInstanceOf(RemoteException.class);
    try (var nodes =
        new ClusterNodes(
            spec,
            node ->
                () -> connector.connect(node, _ -> Optional.of(Secret.of("nopass")), _ -> false))) {
      String keys = "/home/nopass/.ssh/authorized_keys";
      // Remove the final line break, as some editors do.
      nodes.get("alice").run(Run.asRoot("truncate", "-s", "-1", keys));
      var installer = new KeyInstaller(spec, nodes, connector::connect, home);
      assertThat(installer.install()).isEmpty();
      assertThat(installer.install()).isEmpty();
      assertThat(nodes.get("alice").run(Run.asRoot("cat", keys)).output().lines()).hasSize(2);
    }
  }

  private void backupsAndAlertsWork(PictureSeries pictures) {
    window.turnTo(ClusterPage.OPERATIONS);
    window.fire("#operations-alerts");
    window.await(TIMEOUT, () -> window.says("#alert-inbox", "bob"));
    window.await(TIMEOUT, () -> window.says("#operations", "Last backup"));
    pictures.accept("operations");
    window.turnTo(ClusterPage.CLUSTER);
  }

  private void theHistoryLeadsToTheLog(PictureSeries pictures) {
    window.turnTo(ClusterPage.OPERATIONS);
    window.await(TIMEOUT, () -> window.says("#history", " fenced "));
    assertThat(window.words("#row-protection")).contains("In effect: fencing.");
    window.fire("#history .incident-log");
    window.draw();
    window.await(TIMEOUT, () -> window.says("#incident-log", "pacemaker"));
    pictures.accept("log");
    window.fire("#dialog-close");
  }

  private String sql(String statement) {
    window.write("#sql-text", statement);
    window.fire("#sql-run");
    window.await(TIMEOUT, () -> !window.text("#sql-result").equals("Running..."));
    return window.text("#sql-result");
  }

  private void report(String what) {
    System.out.printf(
        "[lab window] %s after %d s%n", what, Duration.between(begun, Instant.now()).toSeconds());
  }
}
