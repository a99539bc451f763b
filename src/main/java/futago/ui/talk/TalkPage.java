package futago.ui.talk;

import futago.command.Inspection;
import futago.engine.StepId;
import futago.ui.slide.Layer;
import java.util.Optional;

/// A slide of the talk.
sealed interface TalkPage {
  /// A slide that only explains.
  enum Concept implements TalkPage {
    TITLE,
    AVAILABILITY,
    PACEMAKER,
    DRBD,
    FENCING,
    CLOSING
  }

  /// A slide that runs installation steps.
  ///
  /// @param shown the step whose commands are shown
  /// @param last the last step to run
  /// @param layer the part of the stack that the steps build
  /// @param chapter whether the slide stands for the entire layer, as in the ten-minute version
  /// @param inspection a read-only command whose output is shown instead of the step's
  record Build(
      StepId shown, StepId last, Layer layer, boolean chapter, Optional<Inspection> inspection)
      implements TalkPage {}

  /// A slide whose click injects or repairs a fault in the running cluster.
  enum Live implements TalkPage {
    WRITE,
    POWER_OFF,
    POWER_ON,
    CUT,
    WRITE_ON_BOTH,
    RECONNECT,
    REPAIR,
    PROTECT,
    CUT_PROTECTED
  }
}
