package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.ui.build.WorkModel;
import futago.ui.theme.Language;
import futago.ui.theme.Theme;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;

/// Steps through the build of a practice cluster with the Enter key, as an attendee would.
record BuildWalk(TestWindow window, Duration timeout) {
  private static final double SMALLEST_PIXELS = 9.5;
  private static final List<int[]> SIZES = List.of(new int[] {1024, 768}, new int[] {1366, 768});

  /// Returns the highlighted lines that each step showed when the page stayed on it.
  ///
  /// @param look receives a name for each screen
  Map<String, String> toTheEnd(Consumer<String> look) {
    var results = new LinkedHashMap<String, String>();
    window.await(timeout, window::isReady);
    while (window.ask(() -> window.work().run().next().isPresent())) {
      assertThat(window.has(".notice.failure"))
          .as(() -> window.words(".slide").toString())
          .isFalse();
      WorkModel.Choice choice = window.ask(() -> window.work().choice().get());
      String step = step();
      if (choice == WorkModel.Choice.NEXT && !results.containsKey(step)) {
        look.accept(window.has("#introduction") ? "introduction" : step);
      }
      window.press(KeyCode.ENTER);
      window.await(timeout, () -> !window.work().isBusy());
      window.settle();
      if (choice == WorkModel.Choice.THIS_STEP) {
        assertThat(step()).as("the page stays").isEqualTo(step);
        assertThat(window.text("#slide-origin")).isEqualTo("From the 2014 talk");
        results.put(step, highlighted());
        look.accept(step);
      }
    }
    window.await(timeout, () -> window.has("#node-alice"));
    return results;
  }

  private String step() {
    return window.ask(() -> window.work().slides().current().get().id().value());
  }

  String highlighted() {
    return String.join(
        "\n",
        window.visibleLabels(".work").stream()
            .filter(line -> line.getStyleClass().contains("line-marked"))
            .map(Labeled::getText)
            .toList());
  }

  /// Returns what is out of sight or too small in some language, theme or size.
  ///
  /// @param containers the selectors of the parts that must show all of their text
  List<String> unreadable(Consumer<String> picture, String... containers) {
    List<String> found =
        Language.ALL.stream()
            .flatMap(language ->
                SIZES.stream().flatMap(size -> unreadable(language, size, picture, containers)))
            .toList();
    window.speak(Locale.ENGLISH);
    return found;
  }

  private Stream<String> unreadable(
      Locale language, int[] size, Consumer<String> picture, String... containers) {
    window.speak(language);
    // Each theme meets each language and each size.
    boolean isDark = language.equals(Locale.JAPANESE) == (size[0] == 1024);
    return window.ask(() -> {
      window.frame().theme().set(isDark ? Theme.DARK : Theme.LIGHT);
      Parent root = window.frame().node();
      root.resize(size[0], size[1]);
      root.applyCss();
      for (int pass = 0; pass < 3; pass++) {
        root.layout();
      }
      picture.accept(language + "-" + size[0]);
      return Stream.of(containers)
          .flatMap(selector -> root.lookupAll(selector).stream())
          .filter(BuildWalk::isShown)
          .flatMap(BuildWalk::unreadable)
          .map(text -> language + " " + size[0] + ": " + text)
          .toList()
          .stream();
    });
  }

  private static Stream<String> unreadable(Node container) {
    Bounds room = container.localToScene(container.getLayoutBounds());
    return texts(container)
        .flatMap(text -> {
          Bounds place = text.localToScene(text.getLayoutBounds());
          double pixels = text.getFont().getSize() * text.getLocalToSceneTransform().getMyy();
          if (place.getMaxY() > room.getMaxY() + 3 || place.getMaxX() > room.getMaxX() + 3) {
            return Stream.of("out of sight: " + text.getText());
          }
          return Stream.of("%.1f px: %s".formatted(pixels, text.getText()))
              .filter(_ -> pixels < SMALLEST_PIXELS);
        })
        .limit(1);
  }

  private static Stream<Text> texts(Node part) {
    return switch (part) {
      case Node hidden when !hidden.isVisible() -> Stream.empty();
      case Text text -> Stream.of(text).filter(_ -> !text.getText().isBlank());
      case Parent parent -> parent.getChildrenUnmodifiable().stream().flatMap(BuildWalk::texts);
      default -> Stream.empty();
    };
  }

  private static boolean isShown(Node part) {
    return Stream.iterate(part, each -> each != null, Node::getParent).allMatch(Node::isVisible);
  }

  /// Types a command on a node, and returns what its pane then shows, which must have that text.
  String type(String node, String command, String expected) {
    window.on(() -> window.part(Node.class, "#prompt-" + node).requestFocus());
    window.write("#prompt-" + node, command);
    window.press(KeyCode.ENTER);
    window.await(timeout, () -> !window.has("#prompt-" + node + ".running"));
    window.settle();
    List<String> shown = window.words("#output-" + node);
    assertThat(shown.stream().skip(1)).anyMatch(line -> line.contains(expected));
    return String.join("\n", shown);
  }

  /// Asserts the results of the seed's slides, as today's stack shows them.
  static void assertTodaysResults(Map<String, String> results) {
    assertThat(results.get("install.services-off")).contains("disabled");
    assertThat(results.get("messaging.start")).contains("Online: [ alice bob ]");
    assertThat(results.get("drbd.start"))
        .contains("successfully created", "Inconsistent/Inconsistent");
    assertThat(results.get("drbd.initial-sync")).contains("sync'ed:", "UpToDate/UpToDate");
    assertThat(results.get("drbd.mount")).containsPattern("/dev/drbd0 .* /mnt/pgsql-data");
    assertThat(results.get("postgresql.initdb")).contains("Success.", "PG_VERSION");
    assertThat(results.get("postgresql.start")).contains("server started", "PostgreSQL 1");
    assertThat(results.get("postgresql.reach")).contains("accepting connections");
    assertThat(results.get("pacemaker.running")).contains("Promoted: [ alice ]", "Started alice");
    assertThat(results.get("verify.switchover")).contains("Promoted: [ bob ]", "Started bob");
  }
}
