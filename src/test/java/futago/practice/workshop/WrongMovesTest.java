package futago.practice.workshop;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedCluster;
import futago.text.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

class WrongMovesTest {
  @Test
  void theConstraintOfAnInterruptedSwitchoverHasAWayBack() {
    Situation start = situation("healthy");
    Situation interrupted = situation("moved-constraints-left");

    assertThat(WrongMoves.find(ExerciseTask.SWITCH_OVER, start, interrupted))
        .contains(Message.of("workshop.mistake.unfinished-move"));
    assertThat(WrongMoves.wayBack(interrupted)).contains(Message.of("workshop.way-back.action"));
    assertThat(WrongMoves.find(ExerciseTask.SWITCH_OVER, start, start)).isEmpty();
    assertThat(WrongMoves.wayBack(start)).isEmpty();
  }

  private static Situation situation(String state) {
    return new Situation(
        CapturedCluster.spec(),
        CapturedCluster.status(state),
        GuestBookState.UNREAD,
        List.of(),
        List.of(),
        NetworkCut.NONE,
        0,
        true);
  }
}
