package futago.operation.drill;

import futago.command.Action;
import futago.command.ShellScript;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Formats the expectations, steps and result of a drill as lines of text.
///
/// @param format translates a message into the user's language
public record DrillText(Function<Message, String> format) {
  /// Formats the expected outcome, one sentence per line.
  public List<String> expected(Drill drill) {
    Expectation expectation = drill.expectation();
    return List.of(
        format.apply(expectation.place().description()),
        format.apply(expectation.service().description()),
        format("drill.outages", expectation.outages()),
        format("drill.rows"),
        format.apply(expectation.restores()));
  }

  /// Formats the steps of a plan, in order.
  ///
  /// @param power the power control for the nodes, if there is one
  public List<String> steps(List<DrillStep> steps, Optional<PowerControl> power) {
    var lines = new ArrayList<String>();
    steps.forEach(step -> lines.addAll(lines(step, power)));
    return lines;
  }

  /// Formats everything that the user should know before running a drill.
  ///
  /// @param power the power control for the nodes, if there is one
  public List<String> plan(DrillPlan.Ready plan, Optional<PowerControl> power) {
    var lines = new ArrayList<String>();
    lines.add(format.apply(plan.drill().title()));
    lines.add(format.apply(plan.drill().description()));
    chapter(lines, "drill.text.expected", expected(plan.drill()));
    plan.drill()
        .danger()
        .ifPresent(danger -> chapter(lines, "drill.text.danger", List.of(format.apply(danger))));
    chapter(lines, "drill.text.harm", steps(plan.injectSteps(), power));
    if (!plan.revertSteps().isEmpty()) {
      chapter(lines, "drill.text.heal", steps(plan.revertSteps(), power));
    }
    return lines;
  }

  /// Formats the result of a drill.
  public List<String> result(DrillResult result) {
    var lines = new ArrayList<String>();
    lines.add(format(result.met() ? "drill.text.met" : "drill.text.unmet"));
    result.unmet().forEach(each -> lines.add("  " + format.apply(each)));
    lines.add(outage(result));
    result
        .rows()
        .ifPresent(rows ->
            lines.add(
                format(
                    "drill.text.rows",
                    Long.toString(rows.acknowledged()),
                    Long.toString(rows.lost()),
                    Long.toString(rows.doubtful()))));
    lines.add(
        result
            .redundancyMillis()
            .map(millis -> format("drill.text.redundancy", "%.1f".formatted(millis / 1000.0)))
            .orElseGet(() -> format("drill.text.no-redundancy")));
    lines.add(format.apply(place(result)));
    if (!result.findings().isEmpty()) {
      chapter(lines, "drill.text.findings", result.findings().stream().map(format).toList());
    }
    return lines;
  }

  /// Describes in one sentence where the database ran before and after the drill.
  public static Message place(DrillResult result) {
    if (result.ranOnAfter().isEmpty()) {
      return Message.of("drill.text.nowhere", result.ranOn());
    }
    if (!result.moved()) {
      return Message.of("drill.text.stayed", result.ranOn());
    }
    return Message.of(
        result.returned() ? "drill.text.moved-back" : "drill.text.moved",
        result.ranOn(),
        result.ranOnAfter().get());
  }

  private String outage(DrillResult result) {
    return result.downtimeMillis() == 0
        ? format("drill.text.no-outage")
        : format(
            "drill.text.outage",
            result.downtimeMillis(),
            result.outagesMillis().size(),
            result.longestMillis());
  }

  private List<String> lines(DrillStep step, Optional<PowerControl> power) {
    return switch (step) {
      case DrillStep.Commands commands -> {
        var lines = new ArrayList<String>();
        lines.add(format("drill.text.on", commands.node()));
        lines.addAll(script(commands.actions()));
        yield lines;
      }
      case DrillStep.Move move -> steps(List.copyOf(move.commands()), power);
      case DrillStep.AwaitService _ -> List.of(format("drill.text.await"));
      case DrillStep.AwaitAhead ahead -> List.of(format("drill.text.ahead", ahead.node()));
      case DrillStep.PowerOff off -> List.of(format("drill.text.off", off.node(), describe(power)));
      case DrillStep.PullPlug pull ->
          List.of(format("drill.text.pull-plug", pull.node(), describe(power)));
      case DrillStep.PowerOn on ->
          List.of(format("drill.text.switched-on", on.node(), describe(power)));
      case DrillStep.AskPowerOn ask -> List.of(format("drill.text.ask-on", ask.node()));
    };
  }

  private String describe(Optional<PowerControl> power) {
    return format.apply(power.orElseThrow().description());
  }

  private List<String> script(List<Action> actions) {
    var script = new ShellScript(format);
    return actions.stream()
        .flatMap(action -> script.lines(action).stream())
        .map(line -> "  " + line)
        .toList();
  }

  private void chapter(List<String> lines, String key, List<String> content) {
    lines.add("");
    lines.add(format(key));
    content.forEach(line -> lines.add("  " + line));
  }

  private String format(String key, Object... arguments) {
    return format.apply(Message.of(key, arguments));
  }
}
