package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.scene.Node;

/// Does the workshop's exercises with the controls that a participant uses, in a simulation or in
/// the lab.
///
/// @param timeout the deadline for each reaction of the cluster
/// @param picture saves a screenshot under a name, or does nothing
record WorkshopSteps(TestWindow window, Duration timeout, Consumer<String> picture) {
  private static final List<String> NODES = List.of("alice", "bob");

  void build() {
    await(window::isReady);
    window.click("#run-all");
    awaitBuild();
  }

  private void awaitBuild() {
    await(() ->
        window.has("#node-alice") || window.has("#failure-card") || window.has("#conflict-card"));
    assertThat(window.has("#node-alice")).as(() -> window.words(".slide").toString()).isTrue();
  }

  /// Inserts a row, powers off the active node, and waits until the other node returns the row.
  void ownRowSurvives(String message) {
    window.click("#tab-sql");
    String active = insert(message);
    window.click("#power-" + active);
    await(() -> reads(peerOf(active), message));
    picture.accept("row-survived");
  }

  /// Does the six exercises in order, with fencing as the protection.
  void allExercises() {
    switchover();
    next();
    powerLoss();
    next();
    killedServer();
    next();
    splitBrain();
    next();
    repair();
    next();
    protectedCut("#add-fencing");
    recap();
  }

  private void recap() {
    window.fire("#exercise-finished");
    picture.accept("recap");
    assertThat(window.says("#exercise-recap", "Exercises done: 6 of 6")).isTrue();
    window.fire("#exercise-handout");
    assertThat(window.frame().context().home().resolve("futago-workshop.html"))
        .content(StandardCharsets.UTF_8)
        .contains("Your prediction was right", "# only on alice")
        .containsPattern("drbdadm (up|adjust) pgsql")
        .doesNotContain("Not done");
  }

  void switchover() {
    predict(0);
    String active = insertWhenAsked("before the switchover");
    awaitTask("Switch over to " + peerOf(active));
    window.clickPossible("#action-switchover");
    confirm();
    finish("Your prediction was right: The row is there immediately.");
    closeAfterSuccess();
    assertThat(reads(peerOf(active), "before the switchover")).isTrue();
  }

  void powerLoss() {
    predict(0);
    String active = insertWhenAsked("before the power loss");
    awaitTask("Power off " + active);
    window.click("#power-" + active);
    awaitTask("Power on " + active);
    assertThat(reads(peerOf(active), "before the power loss")).isTrue();
    picture.accept("failed-over");
    window.click("#power-" + active);
    finish(
        "You predicted: The row is lost with the node.\n"
            + "What happened: The row survives on the other node.");
  }

  void killedServer() {
    predict(1);
    insertWhenAsked("before the kill");
    awaitTask("Kill PostgreSQL");
    window.click("#exercise-do");
    await(() -> window.has("#exercise-result") || window.says("#exercise", "Clean up"));
    if (!window.has("#exercise-result")) {
      runAction("#action-cleanup");
    }
    finish("Your prediction was right: It restarts on the same node.");
  }

  void splitBrain() {
    predict(0);
    awaitTask("Cut the network");
    window.click("#exercise-do");
    awaitTask("Insert one row on");
    for (String node : NODES) {
      await(() -> window.has("#book-insert-" + node));
      window.write("#book-message", "only on " + node);
      window.fire("#book-insert-" + node);
      await(() -> reads(node, "only on " + node));
      assertThat(window.says("#book-" + peerOf(node), "only on " + node)).isFalse();
    }
    finish("Your prediction was right: Both nodes accept writes.");
  }

  void repair() {
    predict(1);
    awaitTask("Reconnect the network");
    window.click("#power-line");
    awaitTask("Repair split brain");
    confirmRepair();
    // Pacemaker can still be merging the two sides, and a plan from before that is refused.
    if (window.says("#action-panel", "The cluster changed while Futago was waiting")) {
      window.click("#action-close");
      confirmRepair();
    }
    closeAfterSuccess();
    finish("Your prediction was right: The rows of one side are lost.");
    assertThat(window.words("#book-lost")).contains("only on bob").doesNotContain("only on alice");
    assertThat(window.says("#book-alice", "only on alice")).isTrue();
  }

  /// @param button the button that adds fencing or a witness
  void protectedCut(String button) {
    predict(1);
    add(button);
    insertWhenAsked("before the protected cut");
    awaitTask("Cut the network");
    window.click("#exercise-do");
    awaitTask("Reconnect the network");
    // The banner follows the next status poll, which can come after the guest book has answered.
    await(() -> !window.has("#now.tone-bad"));
    picture.accept("protected-cut");
    assertThat(window.has("#book-lost")).isFalse();
    if (button.equals("#add-fencing")) {
      await(() -> window.says("#now", " fenced ") && window.has("#fencing"));
    } else {
      assertThat(window.has("#witness")).isTrue();
    }
    window.click("#power-line");
    finish("Your prediction was right: Only one node keeps running, and no row is lost.");
  }

  /// Adds a protection, and waits until its steps have run.
  void add(String button) {
    await(() -> window.has(button) && window.isOn(button));
    window.fire(button);
    await(() -> window.has("#now") && window.text(".now-what").startsWith("Adding "));
    picture.accept("adding");
    await(() -> !window.text(".now-what").startsWith("Adding ") && !window.work().isBusy());
    assertThat(window.work().run().next()).isEmpty();
  }

  void next() {
    window.fire("#exercise-next");
  }

  private void predict(int choice) {
    window.draw();
    picture.accept("prediction");
    window.click("#predict-" + choice);
  }

  private String insertWhenAsked(String message) {
    awaitTask("Insert a row");
    return insert(message);
  }

  /// Inserts a row, and returns the node that committed it.
  String insert(String message) {
    await(() -> window.has("#book-insert") && window.isOn("#book-insert"));
    window.write("#book-message", message);
    window.fire("#book-insert");
    await(() -> NODES.stream().anyMatch(node -> reads(node, message)));
    return NODES.stream().filter(node -> window.has("#book-" + node)).findFirst().orElseThrow();
  }

  private boolean reads(String node, String message) {
    String table = "#book-" + node;
    return window.has(table)
        && window.words(table).containsAll(List.of("Read from " + node, message));
  }

  private void runAction(String button) {
    await(() ->
        window.has(button)
            && !window.part(Node.class, button).getStyleClass().contains("unavailable"));
    window.click(button);
    confirmAndClose();
  }

  private void confirmRepair() {
    await(() -> window.has("#action-repair"));
    window.click("#action-repair");
    window.write("#repair-name", "bob");
    // After the reconnection, Pacemaker stops both databases before it starts one of them again.
    await(() -> window.says("#repair-sides", "Still being written"));
    await(() -> window.isOn("#action-yes") && window.says("#repair-sides", "only on bob"));
    assertThat(window.words("#repair-sides")).doesNotContain("–");
    assertThat(window.text("#side-reminder")).contains("Repair split brain");
    picture.accept("repair");
    confirm();
  }

  private void confirmAndClose() {
    confirm();
    closeAfterSuccess();
  }

  private void confirm() {
    window.click("#action-yes");
    await(() -> window.has("#action-close"));
  }

  private void closeAfterSuccess() {
    assertThat(window.text("#action-panel .notice-title")).doesNotContain("Duration: 0\u00a0s");
    assertThat(window.has("#action-panel.good"))
        .as(() -> window.words("#action-panel").toString())
        .isTrue();
    window.click("#action-close");
  }

  private void awaitTask(String text) {
    await(() -> window.has("#exercise-task") && window.text("#exercise-task").contains(text));
  }

  private void finish(String result) {
    await(() -> window.has("#exercise-result"));
    assertThat(window.text("#exercise-result")).isEqualTo(result);
    picture.accept("result");
  }

  private static String peerOf(String node) {
    return NODES.get(1 - NODES.indexOf(node));
  }

  private void await(BooleanSupplier condition) {
    try {
      window.await(timeout, condition);
    } catch (AssertionError e) {
      picture.accept("timeout");
      throw new AssertionError("the window shows " + window.words(".futago"), e);
    }
  }
}
