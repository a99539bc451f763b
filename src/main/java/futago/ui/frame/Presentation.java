package futago.ui.frame;

import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;

/// Presentation mode: either the current page or the talk fills the screen, which can be blanked.
final class Presentation {
  private final Frame frame;
  private final Consumer<Node> show;
  private final BooleanProperty presenting = new SimpleBooleanProperty(this, "presenting");
  private final Region blank = Widgets.styled(new Region(), "#blank-screen", "blank-screen");
  private final Value<Boolean> canResume = new Value<>(false);
  private Optional<TalkController> talk = Optional.empty();

  /// @param show replaces the window's content
  Presentation(Frame frame, Consumer<Node> show) {
    this.frame = frame;
    this.show = show;
    blank.setVisible(false);
    blank.setOnMouseClicked(_ -> blank.setVisible(false));
    presenting.addListener((_, _, now) -> {
      if (!now) {
        blank.setVisible(false);
        leaveTalk();
      }
    });
  }

  BooleanProperty presenting() {
    return presenting;
  }

  /// The black layer that covers the window while the screen is blanked.
  Node blankLayer() {
    return blank;
  }

  boolean isTalking() {
    return talk.isPresent();
  }

  /// Whether the displayed cluster has a talk in progress, to which [#toggle] returns.
  ReadOnlyObjectProperty<Boolean> canResume() {
    return canResume;
  }

  /// Turns presentation mode on or off. A talk in progress is resumed, and the Build page of a
  /// practice cluster is presented as the talk.
  void toggle() {
    boolean practice = frame.shown().flatMap(OpenCluster::practice).isPresent();
    if (!presenting.get()
        && (canResume.get() || (practice && frame.currentPage() == ClusterPage.BUILD))) {
      startTalk();
    } else {
      presenting.set(!presenting.get() && frame.shown().isPresent());
    }
  }

  /// Starts or resumes the talk on the displayed cluster, if it has a plan.
  void startTalk() {
    confirmNewPass(
        frame.shown().filter(cluster -> !cluster.talkProgress().hasBegun()).isPresent(),
        this::showTalk);
  }

  /// A new pass replaces a simulation, in which the user might have worked.
  private void confirmNewPass(boolean isNewPass, Runnable then) {
    if (isNewPass && frame.shown().filter(OpenCluster::hasSimulatedWork).isPresent()) {
      frame.confirmReplacing(then);
    } else {
      then.run();
    }
  }

  private void showTalk() {
    Optional<TalkController> before = talk;
    talk = frame.shown().flatMap(OpenCluster::talk);
    if (talk.isPresent() && !talk.equals(before)) {
      show.accept(talk.get().view());
      talk.get().view().requestFocus();
      talk.get().resume(before);
      presenting.set(true);
    }
  }

  /// Resumes the talk if it is in progress, and otherwise gives it from the start.
  void giveTalk() {
    boolean resumes = canResume.get();
    confirmNewPass(
        !resumes,
        () -> {
          showTalk();
          talk.filter(_ -> !resumes).ifPresent(TalkController::restart);
        });
  }

  /// Leaves the talk, because another view replaces it.
  void endTalk() {
    talk.ifPresent(TalkController::leave);
    talk = Optional.empty();
  }

  /// Notes that another page or cluster is displayed.
  void pageChanged() {
    canResume.set(
        frame.shown().filter(cluster -> cluster.talkProgress().isInProgress()).isPresent());
  }

  private void leaveTalk() {
    if (isTalking()) {
      endTalk();
      frame
          .shown()
          .flatMap(OpenCluster::work)
          .ifPresent(work ->
              frame.showPage(
                  work.run().next().isEmpty() ? ClusterPage.CLUSTER : ClusterPage.BUILD));
    }
  }

  /// Runs the action of a key while presenting, and returns whether the key has one.
  boolean handle(KeyEvent event) {
    if (!presenting.get()
        || event.isShortcutDown()
        || event.getCode().isModifierKey()
        || (event.isAltDown() && event.getCode() == KeyCode.HOME)) {
      return false;
    }
    // Presentation remotes send a period or B to blank the screen. Any key brings it back.
    boolean blanks =
        (event.getCode() == KeyCode.B || event.getCode() == KeyCode.PERIOD)
            && !(event.getTarget() instanceof TextInputControl);
    if (blank.isVisible() || blanks) {
      blank.setVisible(!blank.isVisible());
      return true;
    }
    return talk.filter(each -> each.handle(event)).isPresent();
  }
}
