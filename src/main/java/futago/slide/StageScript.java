package futago.slide;

import futago.command.Action;
import futago.command.Secret;
import futago.command.Shell;
import futago.command.ShellScript;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.engine.Target;
import futago.spec.FenceSecretMask;
import futago.spec.IpFamily;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.text.Texts;
import java.util.ArrayList;
import java.util.List;

/// Renders one stage for one host as a shell script. The user runs the scripts of a stage side by
/// side, just as the runner works on both nodes in parallel. Where one node must wait for the
/// other, both scripts pause at the same numbered sync point until the user presses Enter.
final class StageScript {
  private static final int WIDTH = 90;

  private final Plan plan;
  private final Texts texts;
  private final ShellScript shell;
  private final FenceSecretMask mask;

  StageScript(Plan plan, Texts texts) {
    this.plan = plan;
    this.texts = texts;
    this.shell = new ShellScript(texts::format);
    this.mask = FenceSecretMask.of(plan.spec());
  }

  /// Returns the script of a stage for a host.
  ///
  /// @param number the 1-based position of the stage in the plan
  String of(int number, Stage stage, NodeSpec node) {
    var lines = new ArrayList<String>();
    String title = Slides.title(stage, texts);
    String badge = Badge.of(plan, node).toString();
    List<String> begin = new ArrayList<>(ShellScript.header());
    lines.add(begin.removeFirst());
    lines.add("# " + ScriptExport.MARK + ".");
    comment(format("slide.script.header", title, plan.spec().name(), badge), lines);
    lines.addAll(begin);
    lines.addAll(guard(node));
    if (needsFenceSecrets(stage, node)) {
      lines.add("echo " + Shell.quote(format("slide.script.masked", Secret.MASK)) + " >&2; exit 1");
    }
    int syncPoints = 0;
    for (int i = 0; i < stage.steps().size(); i++) {
      Step step = stage.steps().get(i);
      if (i > 0 && needsSyncPoint(stage.steps().get(i - 1), step)) {
        addSyncPoint(++syncPoints, lines);
      }
      boolean here = plan.nodesOf(step).contains(node);
      List<Action> verification = here ? List.copyOf(step.verification(node)) : List.of();
      if (here) {
        heading(number + "." + (i + 1), step, lines);
        mask.actions(step.actions(node)).forEach(action -> lines.addAll(shell.lines(action)));
      }
      if (isVerifiedOnBoth(step)) {
        addSyncPoint(++syncPoints, lines);
      }
      verification.forEach(action -> lines.addAll(shell.lines(action)));
    }
    lines.add("");
    lines.add("echo " + Shell.quote(format("slide.script.end", title, badge)));
    return String.join("\n", lines) + "\n";
  }

  private boolean needsFenceSecrets(Stage stage, NodeSpec node) {
    return stage.steps().stream()
        .filter(step -> plan.nodesOf(step).contains(node))
        .map(step -> step.actions(node))
        .anyMatch(actions -> !mask.actions(actions).equals(actions));
  }

  /// Whether two consecutive steps need a sync point between them. A single-node step starts after
  /// the peer has finished the previous step, and finishes before the peer continues.
  private static boolean needsSyncPoint(Step before, Step step) {
    return before.target() != step.target();
  }

  /// Whether the step needs a sync point before its verification, which can depend on both nodes.
  /// This mirrors the runner's barrier.
  private boolean isVerifiedOnBoth(Step step) {
    return step.target() == Target.BOTH
        && plan.nodesOf(step).stream().anyMatch(node -> !step.verification(node).isEmpty());
  }

  /// Returns the checks for root and for the host's address, because running a script on the wrong
  /// host could do serious damage.
  private List<String> guard(NodeSpec node) {
    IpFamily kind = IpFamily.of(node.address());
    String address = kind.family() + " " + node.address() + "/";
    return List.of(
        "",
        "if [ \"$(id -u)\" != 0 ]; then",
        "  echo " + Shell.quote(format("slide.script.not-root")) + " >&2",
        "  exit 1",
        "fi",
        "if ! ip -" + kind.number() + " address show | grep -qF " + Shell.quote(address) + "; then",
        "  echo "
            + Shell.quote(format("slide.script.wrong-host", node.name(), node.address()))
            + " >&2",
        "  exit 1",
        "fi",
        "futago_meet() {",
        "  printf " + Shell.quote(format("slide.script.meet", "%s")) + " \"$1\"",
        "  read -r _ </dev/tty",
        "}");
  }

  private void heading(String number, Step step, List<String> lines) {
    String title = number + " " + Slides.title(step, texts);
    lines.add("");
    lines.add("# " + title + "  [" + step.id() + "]");
    comment(Slides.why(step, texts), lines);
    lines.add("echo " + Shell.quote(title));
  }

  private static void addSyncPoint(int number, List<String> lines) {
    lines.add("");
    lines.add("futago_meet " + number);
  }

  private static void comment(String text, List<String> lines) {
    TerminalLines.wrap(text, WIDTH).forEach(line -> lines.add("# " + line));
  }

  private String format(String key, Object... arguments) {
    return texts.format(Message.of(key, arguments));
  }
}
