package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.Incident;
import futago.cluster.model.Backups;
import futago.cluster.model.ClusterStatus;
import futago.practice.lab.Lab;
import futago.remote.ssh.SshConnector;
import futago.remote.ssh.SshFiles;
import futago.text.Texts;
import futago.ui.cluster.ClusterModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.scene.control.PasswordField;

/// Uses the real window on the lab's machines, as the owner of a small office would.
public final class OfficeWindow implements AutoCloseable {
  private static final Duration SOON = Duration.ofMinutes(15);
  private static final Duration LONG = Duration.ofMinutes(30);
  private static final Duration BUILD = Duration.ofMinutes(60);

  /// Long enough for a page to poll the nodes several times.
  private static final Duration TIME_ON_A_PAGE = Duration.ofSeconds(15);

  private static final Texts TEXTS = Texts.forWindow(Locale.ENGLISH);

  private final TestWindow window;
  private final Journey journey;
  private final Set<String> typedFields = new HashSet<>();

  /// @param home the user's home directory, which gets the lab's SSH key and the screenshots
  public OfficeWindow(Lab lab, Path home) throws Exception {
    Path ssh = Files.createDirectories(home.resolve(".ssh"));
    Files.copy(
        lab.files().directory().resolve("id_ed25519"),
        ssh.resolve("id_ed25519"),
        StandardCopyOption.REPLACE_EXISTING);
    var connector =
        new SshConnector(
            new SshFiles(
                home,
                lab.writeSshConfig(),
                List.of(ssh.resolve("known_hosts")),
                Optional.empty(),
                "owner"));
    window = TestWindow.open(TestWindow.context(home, Map.of(), connector::connect), 1280, 800);
    journey = new Journey(window, home.resolve("pictures"), SOON, LONG);
  }

  public void startWizard() {
    window.click("#enter-hosts");
  }

  /// Types into a field that is on the screen.
  public void type(String field, String text) {
    assertThat(window.has(field)).as(() -> field + " in " + screen()).isTrue();
    window.write(field, text);
    typedFields.add(field);
  }

  public int typedValues() {
    return typedFields.size();
  }

  /// Clicks the wizard's main button, and returns the screen after the page's test.
  public String next() throws Exception {
    window.fire("#wizard-next");
    journey.await(() -> window.text("#wizard-status").isEmpty());
    journey.picture("wizard");
    return screen();
  }

  /// Leaves the review, chooses the application's login, types the encryption key back, and builds.
  ///
  /// @return the closing page
  public String build(String password) throws Exception {
    window.fire("#wizard-next");
    journey.await(() -> window.has("#dialog-secret"));
    window.on(() ->
        window
            .frame()
            .node()
            .lookupAll("#dialog .password-field")
            .forEach(field -> ((PasswordField) field).setText(password)));
    window.fire("#secrets-ok");
    journey.await(() -> window.has("#backup-key-show"));
    window.fire("#backup-key-show");
    type("#dialog-typed", window.text("#backup-key"));
    window.fire("#dialog-yes");
    journey.await(window::isReady);
    return runToTheEnd();
  }

  /// Runs all steps, and looks at the Cluster and Operations pages meanwhile.
  private String runToTheEnd() throws Exception {
    window.turnTo(ClusterPage.BUILD);
    journey.await(() -> window.has("#run-all") && window.isOn("#run-all"));
    window.fire("#run-all");
    awaitSlowly(SOON, () -> window.frame().isBusy());
    Instant deadline = Instant.now().plus(BUILD);
    List<ClusterPage> pages =
        List.of(ClusterPage.CLUSTER, ClusterPage.OPERATIONS, ClusterPage.BUILD);
    for (int turn = 0; window.ask(() -> window.frame().isBusy()); turn++) {
      assertThat(Instant.now()).as(this::screen).isBefore(deadline);
      window.turnTo(pages.get(turn % pages.size()));
      window.draw();
      Thread.sleep(TIME_ON_A_PAGE);
    }
    window.turnTo(ClusterPage.BUILD);
    journey.picture("build");
    assertThat(window.ask(() -> window.work().run().next())).as(this::screen).isEmpty();
    window.turnTo(ClusterPage.CLUSTER);
    journey.await(() -> window.has("#notice-good"));
    journey.picture("built");
    return screen();
  }

  /// Applies the settings again, and confirms the changed host key of a machine.
  ///
  /// @return the texts of the dialogs
  public String applyAgain(String fingerprint) throws Exception {
    openRow("settings", "#operations-apply");
    window.fire("#operations-apply");
    awaitSlowly(SOON, () -> window.has("#changed-key"));
    journey.picture("changed-key");
    assertThat(window.text("#changed-key")).contains(fingerprint);
    assertThat(window.isOn("#dialog-yes")).isFalse();
    type("#dialog-typed", fingerprint);
    window.fire("#dialog-yes");
    var said = new StringBuilder();
    awaitSlowly(
        SOON,
        () -> {
          if (window.has("#dialog .primary")) {
            said.append(window.words("#dialog"));
            window.fire("#dialog .primary");
            return false;
          }
          return window.has("#run-all") && window.isReady();
        });
    runToTheEnd();
    return said.toString();
  }

  /// Restores a lost cluster from the Home page.
  ///
  /// @param sheet the key, the location and its password
  /// @param logins the two nodes and the third machine
  public void restoreFromSheet(List<String> sheet, List<String> logins, String virtualIp)
      throws Exception {
    window.fire("#recover-sheet");
    type("#new-location", sheet.get(1));
    type("#new-third", logins.get(2));
    type("#new-first", logins.get(0));
    type("#new-second", logins.get(1));
    type("#new-address", virtualIp);
    journey.picture("sheet-form");
    window.fire("#dialog-yes");
    answerSecret(sheet.getFirst());
    answerSecret(sheet.getLast());
    journey.await(() -> window.has("#dialog-yes") && !window.says("#dialog", "SHA256:"));
    journey.picture("sheet-found");
    assertThat(screen()).contains("will keep the database on");
    window.fire("#dialog-yes");
    awaitSlowly(SOON, () -> window.has("#backup-yes") || window.has("#backup-close"));
    journey.picture("sheet-asked");
    type("#backup-typed", "pgha");
    window.fire("#backup-yes");
    awaitSlowly(BUILD, () -> window.has("#backup-close"));
    journey.picture("sheet-restored");
    assertThat(window.exists("#backup-panel.good")).as(this::screen).isTrue();
    window.fire("#backup-close");
  }

  private void answerSecret(String secret) throws Exception {
    awaitSlowly(SOON, () -> window.has("#secrets-ok"));
    window.on(() ->
        ((PasswordField) window.frame().node().lookup("#dialog .password-field")).setText(secret));
    window.fire("#secrets-ok");
  }

  /// Applies the settings again, and answers one dialog with each secret.
  public void applyAgainWithSecrets(List<String> secrets) throws Exception {
    openRow("settings", "#operations-apply");
    window.fire("#operations-apply");
    for (String secret : secrets) {
      answerSecret(secret);
    }
    awaitSlowly(SOON, () -> window.has("#run-all") && window.isReady());
    runToTheEnd();
  }

  /// Opens the cluster from Home unless it is open, and waits until it needs no attention.
  public void awaitAllIsWell() throws Exception {
    // Home reads its cards in the background.
    journey.await(() -> window.has(".card-open") || window.frame().cluster().isPresent());
    if (window.has(".card-open")) {
      window.fire(".card-open");
      journey.await(() -> window.has("#node-alice") || window.isReady());
    }
    awaitHeadline("All is well");
  }

  public String headline() {
    return window.ask(() -> TEXTS.format(model().headline().get().orElseThrow().summary().what()));
  }

  /// The events that the window has observed, and the incidents that it has read from the nodes.
  public List<String> events() {
    return window.ask(() ->
        Stream.concat(
                model().log().stream().map(Map.Entry::getValue),
                model().history().get().incidents().stream().map(Incident::describe))
            .map(TEXTS::format)
            .toList());
  }

  private ClusterModel model() {
    return window.frame().cluster().orElseThrow().model();
  }

  public void awaitHeadline(String text) throws Exception {
    window.turnTo(ClusterPage.CLUSTER);
    journey.await(() -> window.says("#now", text));
    journey.picture("cluster");
  }

  /// Waits until the window has a status from that time, by the active node's clock. The restore
  /// form rejects any later target.
  public void awaitStatusFrom(Instant time) {
    journey.await(() ->
        window
            .frame()
            .cluster()
            .flatMap(cluster -> cluster.model().status())
            .flatMap(ClusterStatus::backups)
            .flatMap(Backups::now)
            .filter(now -> !now.isBefore(time))
            .isPresent());
  }

  /// Opens a row of the Operations page, and waits for one of its controls.
  public void openRow(String row, String control) {
    window.turnTo(ClusterPage.OPERATIONS);
    window.fire("#operations-" + row);
    journey.await(() -> window.has(control) && window.isOn(control));
  }

  /// Shows the form for a restore, whose row stays open between visits.
  public void showRestoreForm() {
    window.turnTo(ClusterPage.OPERATIONS);
    window.draw();
    if (!window.has("#restore-take")) {
      openRow("backups", "#restore-take");
    }
  }

  /// Starts an operation, confirms it, and returns what its panel says after its success.
  public String operate(String button, String panel) throws Exception {
    String id = "#" + panel;
    window.fire(button);
    awaitSlowly(SOON, () -> window.has(id + "-yes") || window.has(id + "-close"));
    journey.picture(panel + "-asked");
    if (window.has(id + "-yes")) {
      if (window.has(id + "-typed")) {
        type(id + "-typed", "pgha");
      }
      assertThat(window.isOn(id + "-yes")).as(this::screen).isTrue();
      window.fire(id + "-yes");
      awaitSlowly(LONG, () -> window.has(id + "-close"));
    }
    journey.picture(panel + "-outcome");
    String said = String.join("\n", window.words(id + "-panel"));
    assertThat(window.exists(id + "-panel.good")).as(said).isTrue();
    window.fire(id + "-close");
    return said;
  }

  /// Searching the page without a pause would take half a core from the lab.
  private void awaitSlowly(Duration timeout, BooleanSupplier condition)
      throws InterruptedException {
    Instant deadline = Instant.now().plus(timeout);
    while (!window.ask(condition::getAsBoolean)) {
      assertThat(Instant.now()).as(this::screen).isBefore(deadline);
      Thread.sleep(Duration.ofSeconds(1));
    }
  }

  /// Opens a cluster from its file.
  public void open(Path file) throws Exception {
    journey.openSaved(file);
  }

  public DatabasesPage databases() {
    return new DatabasesPage(
        window,
        SOON,
        name -> {
          try {
            journey.picture(name);
          } catch (Exception e) {
            throw new AssertionError(e);
          }
        });
  }

  /// Adds an off-site copy on S3 in the wizard, and applies it.
  public void addOffsiteCopy(String server, String key, String path, String secret)
      throws Exception {
    window.turnTo(ClusterPage.OPERATIONS);
    window.fire("#operations-offsite");
    journey.await(() -> window.has("#offsite-server"));
    window.fire("#offsite-server");
    window.fire("#copy-kind-s3");
    type("#copy-server", server);
    type("#copy-user", key);
    type("#copy-path", path);
    next();
    window.fire("#wizard-next");
    answerSecret(secret);
    awaitSlowly(SOON, () -> window.has("#run-all") && window.isReady());
    runToTheEnd();
  }

  /// Opens the wizard for the running cluster.
  public void edit() {
    openRow("settings", "#operations-form");
    window.fire("#operations-form");
  }

  /// The cluster file that the wizard has saved.
  public Path file() {
    return window.ask(() -> window.frame().settings().files().findFirst().orElseThrow());
  }

  public String screen() {
    window.draw();
    return String.join("\n", window.visibleWords(".futago"));
  }

  @Override
  public void close() {
    try {
      System.out.println("[lab window] last screen: " + screen());
    } finally {
      window.close();
    }
  }
}
