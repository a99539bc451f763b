package futago.ui.diagram;

import futago.practice.workshop.NetworkCut;
import java.util.List;

/// The faults that are known without asking the nodes, as on a practice cluster.
///
/// @param off the nodes that are powered off
public record Faults(List<String> off, NetworkCut cut) {
  public static final Faults NONE = new Faults(List.of(), NetworkCut.NONE);
}
