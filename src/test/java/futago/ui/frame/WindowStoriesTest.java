package futago.ui.frame;

import futago.cluster.reading.CapturedCluster;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.simulator.Cases;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.ui.build.StepStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javafx.scene.control.Control;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the GUI scenarios in `src/test/resources/window` with mouse and keyboard. A line that
/// starts with a CSS selector is an expectation, which the test waits for. All other lines are
/// actions or events.
@Tag("slow")
class WindowStoriesTest extends WindowFixture {
  private final Set<String> dead = ConcurrentHashMap.newKeySet();
  private final CountDownLatch hanging = new CountDownLatch(1);

  static Stream<Arguments> stories() throws IOException {
    return Cases.in(Path.of("src/test/resources/window"));
  }

  @Override
  WindowContext context() {
    return TestWindow.context(home, Map.of(), (node, _, _) -> connect(node));
  }

  private RemoteNode connect(NodeSpec node) throws RemoteException {
    if (dead.contains(node.name())) {
      throw new RemoteException(
          node.name(),
          RemoteException.Kind.UNREACHABLE,
          Message.of("remote.timed-out", node.name(), node.address(), "22"),
          Message.of("remote.timed-out.cure", node.name(), node.address(), "22"),
          null);
    }
    return cluster.nodes().get(node.name());
  }

  @ParameterizedTest
  @MethodSource("stories")
  void goAsTheTablesSay(String lines) throws Exception {
    for (String line : lines.lines().filter(each -> each.matches("[^# ].*|#\\S.*")).toList()) {
      String[] words = line.split(" ", 3);
      String first = words.length > 1 ? words[1] : "";
      String rest = words.length > 2 ? words[2] : "";
      try {
        if (line.matches("[#.].*")) {
          window.await(() -> isSeen(words[0], first, rest));
        } else {
          happens(words[0], first, rest);
        }
      } catch (AssertionError e) {
        throw new AssertionError(line + ": " + e.getMessage(), e);
      }
    }
  }

  /// Evaluates an expectation for a control.
  ///
  /// @param how `there`, `gone`, `focused`, `on` (enabled), `off` (disabled), `reads` (exact text),
  ///   `says` (contains the text), `hides` (lacks the text), `hints` (tooltip contains the text) or
  ///   `inside` (within another control)
  private boolean isSeen(String part, String how, String what) {
    if (!window.has(part)) {
      return how.equals("gone");
    }
    return switch (how) {
      case "there" -> true;
      case "gone" -> false;
      case "focused" -> window.isFocused(part);
      case "on" -> window.isOn(part);
      case "off" -> !window.isOn(part);
      case "reads" -> window.text(part).equals(what);
      case "says" -> window.says(part, what);
      case "hides" -> !window.says(part, what);
      case "hints" -> window.part(Control.class, part).getTooltip().getText().contains(what);
      case "inside" -> window.isInside(part, what);
      default -> throw new IllegalArgumentException(how);
    };
  }

  private void happens(String what, String first, String rest) throws Exception {
    switch (what) {
      // Open the plan, open the cluster (`look` does not wait for a response), or build it.
      case "begin" -> begin();
      case "watch" -> watch();
      case "look" ->
          window.on(() ->
              window
                  .frame()
                  .watch(
                      CapturedCluster.spec(), Optional.empty(), cluster.connections(), () -> {}));
      case "build" -> build();
      // Script the runs: fail, pause or start at a step; report a disk conflict; resume.
      case "fails" -> runs.failing(first);
      case "halts" -> runs.haltingAt(first);
      case "from" -> runs.doneBefore(first);
      case "conflict" -> runs.conflictOfTheDisk();
      case "go-on" -> runs.goOn();
      case "percent" -> window.await(window::percentShown);
      case "step" ->
          window.await(() -> status(first) == StepStatus.valueOf(rest) && !window.work().isBusy());
      // Script the cluster: its state, unresponsive nodes and the effects of commands.
      case "shows" -> cluster.shows(first);
      case "dies" -> cluster.dies(first);
      case "unreachable" -> dead.add(first);
      case "reachable" -> dead.clear();
      case "when" -> {
        String[] then = rest.split(" shows ", 2);
        cluster.takes(first, then[0], () -> cluster.shows(then[1]));
      }
      case "hangs" -> cluster.hangs(first, hanging);
      case "hanging" -> hanging.await();
      // User actions.
      case "click" -> {
        window.await(() -> window.has(first));
        window.click(first);
      }
      case "fire" -> window.fire(first);
      case "act" -> window.act(first);
      case "press" ->
          window.press(
              Stream.of((first + " " + rest).strip().split(" ", -1))
                  .map(KeyCode::valueOf)
                  .toArray(KeyCode[]::new));
      case "write" -> {
        window.write(first, rest);
        window.settle();
      }
      case "run-all" -> window.runAll();
      case "next" -> window.on(() -> window.work().turn(true));
      case "speak" -> window.speak(Locale.of(first));
      case "turn" -> window.turnTo(ClusterPage.valueOf(first));
      case "page" -> window.await(() -> window.frame().currentPage() == ClusterPage.valueOf(first));
      case "choose" -> window.choose(first, rest);
      case "restart" -> {
        window.close();
        window = TestWindow.open(context(), 1280, 800);
      }
      case "knows" -> {
        Path file = file();
        window.on(() -> {
          window.frame().remember(window.frame().settings().opened(file.toString()));
          window.frame().home();
        });
      }
      case "begin-file" -> beginWithFile();
      case "file" -> Files.writeString(home.resolve(first), rest);
      case "written" -> window.await(() -> Files.exists(home.resolve(first)));
      case "close" -> window.requestClose();
      case "open" -> window.await(window::isShown);
      case "closed" -> window.await(() -> !window.isShown());
      default -> throw new IllegalArgumentException(what);
    }
  }
}
