package futago.ui.frame;

import futago.spec.ClusterSpec;
import futago.spec.SpecWriter;
import futago.ui.PngFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Drives the GUI like a user, and takes a screenshot at each point. It covers the welcome page,
/// the form, the connection test, the seven stages, the running cluster and a switchover.
final class Journey {
  private static final Predicate<String> WRITES =
      Pattern.compile("Acknowledged rows: [1-9].*").asMatchPredicate();

  private static final Predicate<String> COUNTED =
      Pattern.compile("Lost rows: [0-9].*").asMatchPredicate();

  private static final String SYSTEMS = "(Debian|Ubuntu|CentOS|Red Hat|Rocky|Alma).*";

  private final TestWindow window;
  private final Path pictures;
  private final Duration soon;
  private final Duration build;
  private final List<String> taken = new ArrayList<>();

  /// @param pictures the directory for the screenshots
  /// @param soon the timeout for a check or an action
  /// @param build the timeout for the entire installation
  Journey(TestWindow window, Path pictures, Duration soon, Duration build) throws Exception {
    this.window = window;
    this.pictures = pictures;
    this.soon = soon;
    this.build = build;
    Files.createDirectories(pictures);
  }

  /// Returns the file names of the screenshots, in order.
  List<String> pictures() {
    return List.copyOf(taken);
  }

  /// Opens the form from the welcome page and enters the values of the spec.
  void fillIn(ClusterSpec spec) throws Exception {
    picture("welcome");
    window.click("#enter-hosts");
    type("", new JsonMapper().readTree(SpecWriter.write(spec)));
    if (spec.witness().isEmpty()) {
      window.fire("#protection-none");
    }
    window.fire(spec.backup().isPresent() ? "#backups-elsewhere" : "#backups-none");
    if (spec.alerts().channels().isEmpty()) {
      window.fire("#alerts-none");
    }
    picture("form");
  }

  private void type(String path, JsonNode value) {
    if (value.isObject()) {
      value.properties().forEach(each -> type(path + "-" + each.getKey(), each.getValue()));
    } else if (value.isArray()) {
      for (int i = 0; i < value.size(); i++) {
        type(path + "-" + i, value.get(i));
      }
    } else if (path.equals("-drbd-disk-device")) {
      // The form has a separate disk field for each node.
      typeInto("#field-nodes-0-disk-device", value.asString());
      typeInto("#field-nodes-1-disk-device", value.asString());
    } else if (!value.isBoolean()) {
      typeInto("#field" + path, value.asString());
    }
  }

  private void typeInto(String field, String text) {
    if (!window.exists(field)) {
      return;
    }
    if (!window.text(field).equals(text)) {
      window.write(field, text);
      window.await(soon, () -> window.text(field).equals(text));
    }
  }

  /// Tests the connection to both hosts.
  void testConnection() throws Exception {
    window.click("#wizard-next");
    await(() -> isSeen("#check-0") && isSeen("#check-1"));
    picture("tested");
  }

  private boolean isSeen(String check) {
    return window.has(check)
        && window.words(check).stream().anyMatch(words -> words.matches(SYSTEMS));
  }

  /// Submits the form and waits for the plan.
  void toTheSlides() throws Exception {
    window.finishWizard();
    await(() -> window.isReady());
    picture("slides");
  }

  /// Opens an existing cluster from the welcome page. The cluster page appears immediately, unless
  /// a later run has started to check the cluster; then the plan appears first.
  void openSaved(Path file) throws Exception {
    window.on(() -> {
      window.frame().remember(window.frame().settings().opened(file.toString()));
      window.frame().home();
    });
    await(() -> window.exists(".card-open"));
    window.fire(".card-open");
    await(() -> window.has("#node-alice") || window.isReady());
    picture("opened");
    window.turnTo(ClusterPage.CLUSTER);
    await(() -> window.has("#node-alice"));
  }

  /// Runs all steps and waits until the cluster is running.
  void build() throws Exception {
    window.click("#run-all");
    Instant deadline = Instant.now().plus(build);
    String stage = "";
    while (!isOver()) {
      if (Instant.now().isAfter(deadline)) {
        throw new AssertionError("still at " + stage + " after " + build);
      }
      String now = window.ask(() -> window.work().stageTitle());
      if (!now.equals(stage)) {
        stage = now;
        picture("stage");
      }
      Thread.sleep(20);
    }
    picture("built");
    if (!window.has("#notice-good")) {
      throw new AssertionError("it was not built: " + window.words(".futago"));
    }
    await(() -> isOn("alice") || isOn("bob"));
  }

  private boolean isOver() {
    return Stream.of("#failure-card", "#conflict-card", "#notice-good").anyMatch(window::has);
  }

  /// Runs *Measure downtime* during the action: a client writes through the virtual IP, and its
  /// rows are counted afterward.
  ///
  /// @return the text that the window shows about the outage and the rows
  List<String> measured(Move move) throws Exception {
    await(() -> window.has("#probe-begin") && window.isOn("#probe-begin"));
    window.click("#probe-begin");
    await(() -> window.words("#probe").stream().anyMatch(WRITES));
    move.make();
    await(() -> window.says("#probe", "Last outage"));
    picture("measuring");
    window.click("#probe-stop");
    await(() -> window.words("#probe").stream().anyMatch(COUNTED));
    picture("measured");
    return window.words("#probe");
  }

  /// The action whose downtime is measured.
  interface Move {
    void make() throws Exception;
  }

  /// Switches over to the peer, and waits for the virtual IP to move there.
  ///
  /// @return the final text of the action panel
  List<String> switchOver() throws Exception {
    await(() -> isOn("alice") || isOn("bob"));
    picture("cluster");
    String from = window.ask(() -> isOn("alice")) ? "alice" : "bob";
    String to = from.equals("alice") ? "bob" : "alice";
    window.clickPossible("#action-switchover");
    picture("asked");
    window.click("#action-yes");
    picture("moving");
    await(() -> !isOn(from));
    picture("left");
    await(() -> isOn(to));
    picture("arrived");
    await(() -> window.has("#action-close"));
    List<String> said = window.words("#action-panel");
    picture("switched");
    window.click("#action-close");
    return said;
  }

  /// Runs a drill from the drills page, and waits for its outcome.
  ///
  /// @return the text that the window shows about the outcome
  List<String> drill(String name) throws Exception {
    window.drill(name);
    await(() -> window.has("#drill-run") && window.isOn("#drill-run"));
    picture("drill-" + name);
    window.click("#drill-run");
    if (window.has("#drill-word")) {
      window.write("#drill-word", name);
    }
    picture("drill-asked");
    // Fire and check in one task: on a busy machine, a simulated drill can end before the next.
    boolean asksBeforeItCloses =
        window.ask(() -> {
          window.part(Button.class, "#drill-yes").fire();
          return window.frame().isBusy();
        });
    if (!asksBeforeItCloses) {
      throw new AssertionError("a drill went on, and the window could be closed unasked");
    }
    await(() -> window.has("#drill-phases") || window.has("#drill-outcome"));
    picture("drill-running");
    await(() -> window.has("#drill-outcome"));
    List<String> said = new ArrayList<>(window.words("#drill-outcome"));
    said.addAll(window.words("#drill-page #probe-lost"));
    picture("drill-outcome");
    window.click("#drill-close");
    return said;
  }

  /// Starts the operation of a card on the Operations page, confirms it and waits for its outcome.
  ///
  /// @param card the prefix of the card's IDs, such as `update`
  /// @return the final text of the card's panel
  List<String> operate(String card) throws Exception {
    String id = "#" + card;
    window.turnTo(ClusterPage.OPERATIONS);
    window.draw();
    if (!window.has(id + "-start")) {
      window.fire(
          "#operations-"
              + Map.of("update", "updates", "grow", "disk", "verify", "disk")
                  .getOrDefault(card, card));
    }
    await(() -> window.has(id + "-start") && window.isOn(id + "-start"));
    window.click(id + "-start");
    await(() -> window.has(id + "-yes") || window.has(id + "-close"));
    picture(card + "-asked");
    if (window.has(id + "-yes")) {
      window.click(id + "-yes");
      await(() -> window.has(id + "-progress"));
      picture(card + "-running");
      window.await(build, () -> window.has(id + "-close"));
    }
    picture(card + "-outcome");
    List<String> said = window.words(id + "-panel");
    if (!window.exists(id + "-panel.good")) {
      throw new AssertionError(card + " did not succeed: " + said);
    }
    window.click(id + "-close");
    return said;
  }

  /// Returns whether the virtual IP is drawn inside the node's card.
  boolean isOn(String node) {
    return window.has("#node-" + node + " .virtual-ip");
  }

  /// Waits for the condition, accepting unknown host keys as a user would on first connection.
  void await(BooleanSupplier condition) {
    window.await(
        soon,
        () -> {
          if (window.has("#dialog-yes") && window.says("#dialog", "SHA256:")) {
            window.fire("#dialog-yes");
          }
          return condition.getAsBoolean();
        });
  }

  void picture(String name) throws Exception {
    String file = "%02d-%s.png".formatted(taken.size() + 1, name);
    window.settle();
    PngFile.save(window.snapshot(), pictures.resolve(file));
    taken.add(file);
  }
}
