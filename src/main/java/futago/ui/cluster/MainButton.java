package futago.ui.cluster;

import futago.cluster.model.NextStep;
import futago.text.Message;
import java.util.Optional;
import java.util.function.Consumer;

/// The button for the headline's next step. It never loses data.
///
/// @param id identifies it in tests, and the action that it replaces in the menu
/// @param offer the cluster action, unless the button leads elsewhere
record MainButton(String id, Message label, Optional<ActionOffer> offer, Runnable press) {

  /// The steps that are no cluster action.
  ///
  /// @param openRow opens the row of the Operations page that has this ID
  /// @param controls the power switches of a practice cluster
  record Elsewhere(Consumer<String> openRow, Optional<PracticeControls> controls) {}

  /// Empty if the step has no button, or if its action is not possible.
  static Optional<MainButton> of(NextStep step, ActionModel actions, Elsewhere elsewhere) {
    return switch (step) {
      case NONE -> Optional.empty();
      case POWER_ON -> elsewhere.controls().flatMap(MainButton::powerOn);
      case APPLY -> opening("settings", "ui.cluster.action.apply", elsewhere);
      case PROTECT -> opening("protection", "ui.cluster.action.protect", elsewhere);
      case SET_UP_BACKUPS -> opening("backups", "ui.cluster.action.backups", elsewhere);
      case COMPARE ->
          actions
              .offerFor(step)
              .map(offer -> running(offer, Message.of("ui.cluster.action.compare"), actions));
      case MAKE_ROOM, BRING_ONLINE, END_MAINTENANCE, RECONNECT, CLEAN_UP ->
          actions.offerFor(step).map(offer -> running(offer, offer.label(), actions));
    };
  }

  private static MainButton running(ActionOffer offer, Message label, ActionModel actions) {
    return new MainButton(offer.id(), label, Optional.of(offer), () -> actions.choose(offer));
  }

  private static Optional<MainButton> opening(String row, String label, Elsewhere elsewhere) {
    return Optional.of(
        new MainButton(
            row, Message.of(label), Optional.empty(), () -> elsewhere.openRow().accept(row)));
  }

  private static Optional<MainButton> powerOn(PracticeControls controls) {
    return controls.machinesOff().stream()
        .findFirst()
        .filter(_ -> !controls.locked().getValue())
        .map(machine ->
            new MainButton(
                "power-on",
                controls.powerLabel(machine),
                Optional.empty(),
                () -> controls.power(machine, true)));
  }
}
