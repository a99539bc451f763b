package futago.ui.cluster;

import java.util.Optional;

/// Repairs a split brain without the typed confirmation. Only for practice clusters, where a talk
/// has to run by clicker.
public record RepairShortcut(ActionModel actions) {
  /// Whether a repair can start now.
  public boolean isPossible() {
    return !actions.isBusy() && offer().isPresent();
  }

  /// Discards what this node wrote during the split brain.
  public void discard(String node) {
    offer().ifPresent(actions::choose);
    actions.confirmFor(node, false);
    actions.dismiss();
  }

  private Optional<ActionOffer> offer() {
    return actions.offers().get().stream()
        .filter(offer -> offer.id().equals("repair") && offer.isPossible())
        .findFirst();
  }
}
