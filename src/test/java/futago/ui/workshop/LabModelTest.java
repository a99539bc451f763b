package futago.ui.workshop;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.workshop.LabHosts;
import futago.practice.workshop.LabLifecycle;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LabModelTest {
  private final BlockingQueue<Runnable> fxQueue = new LinkedBlockingQueue<>();
  private Optional<LabLifecycle.Obstacle> obstacle = Optional.empty();
  private int starts;
  private int shutdowns;

  private final LabModel model =
      new LabModel(
          new LabLifecycle() {
            @Override
            public Optional<Obstacle> obstacle() {
              return obstacle;
            }

            @Override
            public boolean exists() {
              return true;
            }

            @Override
            public LabHosts start(Locale language, Consumer<String> output) {
              starts++;
              output.accept("alice: powered on.");
              output.accept("  futago lab ssh alice");
              throw new IllegalStateException("the disk is full");
            }

            @Override
            public void shutDown() {
              shutdowns++;
            }

            @Override
            public void delete(Locale language) {
              throw new AssertionError("not expected");
            }
          },
          fxQueue::add);

  @Test
  void missingProgramsPreventTheStart() {
    obstacle =
        Optional.of(
            new LabLifecycle.Obstacle(
                Message.of("workshop.lab.missing"), Optional.of("sudo apt-get install uidmap")));
    model.start(Locale.ENGLISH);
    assertThat(model.state().get()).isEqualTo(new LabModel.State.Blocked(obstacle.get()));
    assertThat(starts).isZero();
  }

  @Test
  void aStartShowsItsProgressAndEndsEvenAfterAnUnexpectedError() throws Exception {
    var states = new ArrayList<LabModel.State>();
    model.state().addListener((_, _, now) -> states.add(now));
    model.start(Locale.ENGLISH);
    model.start(Locale.ENGLISH);
    assertThat(model.canDelete()).isFalse();
    awaitEnd();
    assertThat(starts).isOne();
    assertThat(shutdowns).isOne();
    assertThat(states)
        .hasSize(3)
        .contains(new LabModel.State.Starting(List.of("alice: powered on.")));
    assertThat(states.getLast()).isInstanceOf(LabModel.State.Failed.class);
    assertThat(model.canDelete()).isTrue();
  }

  @Test
  void aCanceledStartShutsTheMachinesDownWithoutAnError() throws Exception {
    model.start(Locale.ENGLISH);
    model.shutDown();
    awaitEnd();
    assertThat(shutdowns).isOne();
    assertThat(model.state().get()).isEqualTo(new LabModel.State.Off());
  }

  private void awaitEnd() throws InterruptedException {
    while (model.state().get() instanceof LabModel.State.Starting) {
      Objects.requireNonNull(fxQueue.poll(1, TimeUnit.MINUTES)).run();
    }
  }
}
