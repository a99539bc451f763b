package futago.ui.plan;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.Example;
import futago.command.Run;
import futago.engine.JournalReader;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.engine.StepState;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import futago.ui.TestToolkit;
import futago.ui.theme.Language;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.util.WaitForAsyncUtils;

/// Tests an operation from its proposal to its result, through the panel's controls.
class OperationPanelTest {
  private static final Message TITLE = Message.of("stage.action.title");
  private static final Message ADVICE = Message.of("operation.after-error");

  private final ScriptedNode alice = new ScriptedNode("alice");
  private final ScriptedNode bob = new ScriptedNode("bob");
  private final ClusterSpec spec = Example.SPEC;
  private OperationModel model;
  private OperationPanel panel;
  @TempDir Path state;

  private record Fixed(Supplier<Proposal> proposal) implements Operation {
    @Override
    public String name() {
      return "test";
    }

    @Override
    public Proposal propose(ClusterContext cluster) {
      return proposal.get();
    }
  }

  @BeforeEach
  void showPanel() throws Exception {
    TestToolkit.start();
    var cluster =
        new ClusterContext(spec, Example.nodes(() -> alice, () -> bob), Clock.systemUTC(), 1);
    model =
        new OperationModel(new OperationWorker(cluster, Optional.of(state), Platform::runLater));
    on(() -> {
      panel = OperationPanel.of("test", model, new Language(Locale.ENGLISH));
    });
  }

  private StepBuilder step(String name) {
    return StepBuilder.of("action." + name, spec.secondNode()).runs(Run.asRoot(name));
  }

  private Proposal.Ready ready(Step... steps) {
    var plan = new Plan(spec, List.of(new Stage("action", List.of(steps))));
    return Proposal.ready(plan, List.of()).advising(List.of(ADVICE));
  }

  @Test
  void nothingRunsUntilTheConfirmationIsTyped() throws Exception {
    propose(() ->
        ready(step("discard").always())
            .confirmedByTyping(
                new TypedConfirmation(TypedConfirmation.Subject.NODE, "bob", TITLE)));
    type("alice");
    press("#test-yes");
    assertThat(bob.commands()).isEmpty();
    type("bob");
    press("#test-yes");
    assertThat(bob.commands()).containsExactly("discard");
    assertThat(result()).isInstanceOf(OperationResult.Done.class);
    assertThat(JournalReader.all(state, spec.name())).hasSize(1);
  }

  @Test
  void aConflictIsOverwrittenOnlyAfterItsTokenIsTyped() throws Exception {
    propose(() ->
        ready(
            step("discard").rule(_ -> Optional.of(new StepState.Conflict(TITLE, "bob:/dev/sdb")))));
    press("#test-yes");
    press("#test-take-over");
    press("#test-yes");
    assertThat(bob.commands()).isEmpty();
    type("bob:/dev/sdb");
    press("#test-yes");
    assertThat(bob.commands()).containsExactly("discard");
  }

  @Test
  void eachOfSeveralConflictsIsListedAndNeedsItsOwnToken() throws Exception {
    List<StepState> conflicts = List.of(conflict("one", "ext4"), conflict("two", "xfs"));
    propose(() -> ready(erasing(() -> conflicts)));
    press("#test-yes");
    assertThat(results()).contains("ext4", "xfs");
    press("#test-take-over");
    type("bob:one");
    press("#test-yes");
    type("bob:one");
    press("#test-yes");
    assertThat(bob.commands()).isEmpty();
    type("bob:two");
    press("#test-yes");
    assertThat(bob.commands()).containsExactly("erase bob:one", "erase bob:two", "discard");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTokenDoesNotCoverAnObjectThatWasExchangedMeanwhile(boolean hasOwnToken) throws Exception {
    Set<String> own = hasOwnToken ? Set.of("pgha:database") : Set.of();
    var found = new AtomicReference<>(conflict("one", "ext4"));
    propose(() -> ready(erasing(() -> List.of(found.get()))).overwriting(own));
    press("#test-yes");
    press("#test-take-over");
    type("bob:one");
    found.set(conflict("one", "xfs"));
    press("#test-yes");
    assertThat(bob.commands()).isEmpty();
    assertThat(results()).contains("xfs");
  }

  @Test
  void nothingRunsIfTheActiveNodeChangedMeanwhile() throws Exception {
    var standby = new AtomicReference<>(spec.secondNode());
    propose(() -> ready(step("standby").on(standby.get()).always()));
    standby.set(spec.firstNode());
    press("#test-yes");
    assertThat(bob.commands()).isEmpty();
    assertThat(alice.commands()).isEmpty();
    assertThat(results()).contains("The cluster changed");
  }

  private static StepState conflict(String disk, String contents) {
    return new StepState.Conflict(
        Message.of("stage.conflict.file-system", "bob", disk, contents), "bob:" + disk);
  }

  private StepBuilder erasing(Supplier<List<StepState>> conflicts) {
    return step("discard")
        .conflictsEach(
            _ -> conflicts.get(), conflict -> List.of(Run.asRoot("erase", conflict.subject())));
  }

  @Test
  void stoppingLetsTheCommandFinishAndShowsTheAdvice() throws Exception {
    bob.does("standby", () -> on(() -> ((Button) panel.lookup("#test-stop")).fire()));
    propose(() -> ready(step("standby").always(), step("online").always()));
    press("#test-yes");
    assertThat(bob.commands()).containsExactly("standby");
    assertThat(results()).contains("stopped before it finished", "Check the cluster status");
  }

  @Test
  void anInternalErrorLeavesThePanelUsable() throws Exception {
    propose(() -> {
      throw new IllegalStateException("while planning");
    });
    assertThat(results()).contains("Check the cluster status");
    bob.does(
        "standby",
        () -> {
          throw new IllegalStateException("while running");
        });
    propose(() -> ready(step("standby").always()));
    press("#test-yes");
    assertThat(model.state().get()).containsInstanceOf(OperationState.Impossible.class);
    propose(() -> ready(step("online").always()));
    press("#test-yes");
    assertThat(result()).isInstanceOf(OperationResult.Done.class);
  }

  private OperationResult result() {
    return ((OperationState.Ended) model.state().get().orElseThrow()).result();
  }

  private String results() {
    return ((Label) panel.lookup("#test-results")).getText();
  }

  private void propose(Supplier<Proposal> proposal) throws Exception {
    on(() -> model.propose(TITLE, new Fixed(proposal)));
    awaitIdle();
  }

  private void type(String text) {
    on(() -> ((TextField) panel.lookup("#test-typed")).setText(text));
  }

  private void press(String button) throws Exception {
    on(() -> ((Button) panel.lookup(button)).fire());
    awaitIdle();
  }

  private void awaitIdle() throws Exception {
    WaitForAsyncUtils.waitFor(
        1, TimeUnit.MINUTES, () -> !WaitForAsyncUtils.waitForAsyncFx(60_000, model::isBusy));
  }

  private static void on(Runnable action) {
    WaitForAsyncUtils.waitForAsyncFx(60_000, action);
  }
}
