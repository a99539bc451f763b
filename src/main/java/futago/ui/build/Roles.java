package futago.ui.build;

import futago.engine.StepId;
import futago.ui.theme.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Which node is active now, and which one was at the end of each step.
public final class Roles {
  private static final Pattern DATABASE = Pattern.compile("\\bpgsql\\s+\\(.*Started (\\S+)");

  private final Value<String> active;
  private final Map<StepId, String> earlier = new HashMap<>();
  private Optional<StepId> last = Optional.empty();

  Roles(String planned) {
    active = new Value<>(planned);
  }

  /// The node on which the database was last seen.
  public ReadOnlyObjectProperty<String> active() {
    return active;
  }

  /// Notes the node on which the database has been seen.
  public void observe(String node) {
    active.set(node);
  }

  /// Notes the node that the output of `crm_mon` names, if it is such output.
  void read(List<String> lines) {
    lines.stream()
        .flatMap(line -> DATABASE.matcher(line).results())
        .findFirst()
        .ifPresent(found -> observe(found.group(1)));
  }

  void finished(StepId step) {
    earlier.put(step, active.get());
    last = Optional.of(step);
  }

  /// The last finished step, like those after it, shows the present.
  String activeAt(StepId step) {
    return last.equals(Optional.of(step)) ? active.get() : earlier.getOrDefault(step, active.get());
  }
}
