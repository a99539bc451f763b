package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.workshop.Exercise;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finishes an exercise from any state, by doing only what its instructions say.
///
/// @param timeout the deadline for one exercise
record Participant(TestWindow window, Duration timeout) {
  private static final Pattern POWER = Pattern.compile("\"(Power o(?:n|ff) (\\w+))\"");
  private static final List<String> NODES = List.of("alice", "bob");

  /// The time after which an instruction that is still shown is followed again.
  private static final Duration PATIENCE = Duration.ofSeconds(12);

  void select(Exercise exercise) {
    window.turnTo(ClusterPage.CLUSTER);
    window.fire("#tab-exercises");
    window.draw();
    for (int i = 1; i < Exercise.values().length; i++) {
      window.fire("#exercise-previous");
    }
    window.fire("#exercise-restart");
    for (int i = 0; i < List.of(Exercise.values()).indexOf(exercise); i++) {
      window.fire("#exercise-skip");
    }
  }

  /// Follows the instructions of the current exercise until it shows its result.
  void finish() {
    Instant deadline = Instant.now().plus(timeout);
    while (!window.has("#exercise-result")) {
      assertThat(Instant.now())
          .as(() -> "stuck at " + window.visibleWords(".futago"))
          .isBefore(deadline);
      String before = window.ask(this::state);
      Instant again = Instant.now().plus(PATIENCE);
      window.on(this::act);
      window.await(timeout, () -> !state().equals(before) || Instant.now().isAfter(again));
    }
  }

  /// Everything that decides what to do next, without figures that keep changing.
  private String state() {
    window.draw();
    return Stream.of(
            "#exercise",
            "#cluster-actions",
            "#action-panel",
            "#power-alice",
            "#power-bob",
            "#power-line")
        .filter(window::has)
        .map(part ->
            window.visibleWords(part).toString().replaceAll("[0-9.]", "")
                + window.has(part + " .unavailable")
                + window.isOn(part))
        .collect(Collectors.joining());
  }

  private void act() {
    if (window.has("#action-panel")) {
      answerPanel();
    } else if (!fire("#exercise-unprotect")
        && !fire("#predict-0")
        && window.has("#exercise-task")) {
      follow(window.text("#exercise-task"));
    }
  }

  private void answerPanel() {
    for (String node : NODES) {
      if (window.has("#repair-name") && !window.isOn("#action-yes")) {
        window.write("#repair-name", node);
      }
    }
    if (!fire("#action-yes")) {
      fire("#action-close");
    }
  }

  private void follow(String instruction) {
    Matcher power = POWER.matcher(instruction);
    if (power.find()) {
      fireIfLabelled("#power-" + power.group(2), power.group(1));
    } else if (instruction.contains("Reconnect the network")) {
      fireIfLabelled("#power-line", "Reconnect the network");
      NODES.stream()
          .filter(_ -> instruction.contains("Power on"))
          .forEach(node -> fireIfLabelled("#power-" + node, "Power on " + node));
    } else if (instruction.startsWith("Insert")) {
      Stream.of("#book-insert", "#book-insert-alice", "#book-insert-bob").forEach(this::fire);
    } else if (instruction.contains("Switch over")) {
      fire("#action-switchover");
    } else if (instruction.contains("above the diagram")) {
      fire("#cluster-actions .primary");
    } else if (instruction.contains("Restore the cluster")) {
      fire("#exercise-restore");
    } else if (!fire("#add-fencing")) {
      fire("#exercise-do");
    }
  }

  private void fireIfLabelled(String button, String label) {
    if (window.text(button).equals(label)) {
      fire(button);
    }
  }

  private boolean fire(String button) {
    boolean possible = window.has(button) && window.isOn(button);
    if (possible) {
      window.fire(button);
    }
    return possible;
  }
}
