package futago.stage;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.Facts;
import futago.command.FileScripts;
import futago.command.Probe;
import futago.command.WriteFile;
import futago.engine.StepState;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The probe results from which a step's rules determine its state on a node.
///
/// @param node the node being checked
/// @param facts the probe results of that node
/// @param all the probe results of all probed hosts, by name
public record CheckContext(NodeSpec node, Facts facts, Map<String, Facts> all) {
  /// Whether this node answered yes.
  public boolean yes(Probe probe) {
    return facts.yes(probe);
  }

  /// Returns the output of a probe on this node.
  public String text(Probe probe) {
    return facts.text(probe);
  }

  /// Returns the output lines of a probe on this node, joined with commas.
  public String list(Probe probe) {
    return text(probe).replace("\n", ", ");
  }

  /// Whether Pacemaker already manages the database. See {@link CommonProbes#isManaged}.
  public boolean managed() {
    return CommonProbes.isManaged(all);
  }

  /// Whether any probed host answered yes.
  public boolean anyYes(Probe probe) {
    return CommonProbes.anyYes(all, probe);
  }

  /// Whether all hosts answered yes.
  public boolean allYes(Probe probe) {
    return all.values().stream().allMatch(each -> each.yes(probe));
  }

  /// Returns a conflict that the user cannot override.
  ///
  /// @param key the message key; the node's name is the first message argument
  /// @param arguments the remaining message arguments
  public Optional<StepState> refused(String key, Object... arguments) {
    return Optional.of(new StepState.Conflict(found(key, arguments), ""));
  }

  /// Returns a conflict that the confirmation token `NODE:WHAT` overrides.
  ///
  /// @param what what would be lost on the node
  public Optional<StepState> refusedUnlessConfirmed(String what, String key, Object... arguments) {
    return Optional.of(new StepState.Conflict(found(key, arguments), node.name() + ":" + what));
  }

  private Message found(String key, Object... arguments) {
    // Users know the witness by its address, not by its internal name.
    String name = node.name().equals(WitnessSpec.NAME) ? node.address() : node.name();
    return Message.of(
        key, Stream.concat(Stream.of(name), Stream.of(resolveArguments(arguments))).toArray());
  }

  /// Returns the message arguments with each probe replaced by its output.
  Object[] resolveArguments(Object... arguments) {
    return Stream.of(arguments)
        .map(each -> each instanceof Probe probe ? list(probe) : each)
        .toArray();
  }

  /// Returns satisfied if every file that these actions write or edit is up to date, and otherwise
  /// names the first that is not. These files are probed unless the step has a final rule.
  public StepState files(List<Action> actions) {
    for (Action action : actions) {
      if (action instanceof WriteFile file && !isSame(FileScripts.stateOf(file))) {
        return StepState.missing("stage.missing.file", file.path());
      }
      if (action instanceof EditFile file && !isSame(FileScripts.stateOf(file))) {
        return StepState.missing("stage.missing.edit", file.path());
      }
    }
    return StepState.satisfied();
  }

  private boolean isSame(Probe probe) {
    return text(probe).equals("same");
  }
}
