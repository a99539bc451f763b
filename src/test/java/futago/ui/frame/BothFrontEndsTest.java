package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.build.UtcTimeZone;
import futago.cli.TestCli;
import futago.cluster.reading.ClusterNodes;
import futago.engine.JournalReader;
import futago.engine.Plan;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.StepId;
import futago.operation.EveryOperation;
import futago.operation.ScriptedHosts;
import futago.slide.PlanJson;
import futago.text.Texts;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs each operation through the CLI and through the main window, on equal hosts.
@ExtendWith(UtcTimeZone.class)
@Timeout(120)
@Tag("medium")
class BothFrontEndsTest {
  @TempDir private Path home;

  @ParameterizedTest
  @MethodSource("futago.operation.EveryOperation#all")
  void bothRunTheSamePlans(EveryOperation operation) throws Exception {
    Path cliHome = home.resolve("cli");
    var cli = new TestCli(cliHome);
    String dryRun =
        operation
            .hosts()
            .call()
            .run(cli, cliHome, operation.commandWith("--dry-run", "--json"))
            .out();
    TestCli.Result result = operation.hosts().call().run(cli, cliHome, operation.command());
    List<String> cliRuns = runsIn(cliHome.resolve(".local/state/futago"));

    Plan shown = runInWindow(operation);

    assertThat(cliRuns).as(result.toString()).isNotEmpty();
    assertThat(PlanJson.of(shown, Texts.in(Locale.ENGLISH))).isEqualTo(dryRun.strip());
    assertThat(runsIn(home.resolve("state/futago"))).isEqualTo(cliRuns);
  }

  @Test
  void aRecoveryOnTheBuildPageAlsoGivesPostgresTheUidOfTheBackups() throws Exception {
    var build =
        new EveryOperation("apply", ScriptedHosts::afterDisaster, List.of(), List.of("run-all"));

    assertThat(runInWindow(build).steps().getFirst().id()).isEqualTo(StepId.of("restore.owner"));
  }

  @Test
  void theBuildPageOffersNoPlanFromBeforeARemoval() throws Exception {
    ScriptedHosts hosts = ScriptedHosts.blank();
    Path file = hosts.writeSpec(home);
    try (var window = open(hosts)) {
      window.on(() -> window.frame().open(file));
      window.await(window::isReady);
      window.turnTo(ClusterPage.OPERATIONS);
      window.fire("#operations-remove");
      window.draw();
      use(window, "remove-start");
      window.await(() -> window.has("#remove-yes"));
      window.draw();
      assertThat(window.isInside("#remove-yes", ".reading")).as("scrolled into view").isTrue();
      assertThat(window.isFocused("#remove-yes")).isFalse();
      use(window, "remove-yes");
      use(window, "remove-close");

      window.turnTo(ClusterPage.BUILD);

      assertThat(window.has("#run-all")).isFalse();
      assertThat(window.has("#connect-again")).isTrue();
    }
  }

  private TestWindow open(ScriptedHosts hosts) throws Exception {
    return TestWindow.open(
        TestWindow.context(home, ScriptedHosts.ENVIRONMENT, (node, _, _) -> hosts.connect(node)),
        1280,
        800);
  }

  /// Describes each journaled run by its name, its planned steps and its outcome.
  private static List<String> runsIn(Path state) throws IOException {
    var runs = new ArrayList<String>();
    for (Path journal : JournalReader.all(state, "pgha")) {
      List<RunEvent> events = JournalReader.read(journal);
      var started = (RunEvent.RunStarted) events.getFirst();
      RunOutcome outcome = ((RunEvent.RunFinished) events.getLast()).outcome();
      runs.add(
          started.operation() + " " + started.steps() + " " + outcome.getClass().getSimpleName());
    }
    return runs;
  }

  /// Runs the operation to its end, and returns the plan of its first run.
  private Plan runInWindow(EveryOperation operation) throws Exception {
    ScriptedHosts hosts = operation.hosts().call();
    try (var window = open(hosts)) {
      return operation.name().equals("apply")
          ? build(window, hosts)
          : operate(window, hosts, operation.clicks());
    }
  }

  private Plan build(TestWindow window, ScriptedHosts hosts) throws IOException {
    Path file = hosts.writeSpec(home);
    window.on(() -> window.frame().open(file));
    window.await(window::isReady);
    window.runAll();
    window.await(() -> !window.work().isBusy());
    return window.work().slides().plan();
  }

  private Plan operate(TestWindow window, ScriptedHosts hosts, List<String> clicks)
      throws IOException {
    Path file = hosts.writeSpec(home);
    var nodes = new ClusterNodes(hosts.spec(), node -> () -> hosts.connect(node));
    window.on(() -> window.frame().watch(hosts.spec(), Optional.of(file), nodes, () -> {}));
    ClusterController controller =
        window.ask(() -> window.frame().opened().get().orElseThrow().controller());
    window.await(() -> controller.model().status().isPresent());
    var states = new CopyOnWriteArrayList<OperationState>();
    window.on(() ->
        controller
            .operations()
            .forEach(
                each -> each.state().addListener((_, _, state) -> state.ifPresent(states::add))));
    if (clicks.getFirst().startsWith("action-")) {
      window.act(clicks.getFirst().substring("action-".length()));
      clicks.stream().skip(1).forEach(click -> use(window, click));
    } else {
      window.on(() ->
          List.of("backups", "updates", "disk", "import", "upgrade", "power", "replace", "remove")
              .forEach(controller.checklist()::open));
      window.turnTo(ClusterPage.OPERATIONS);
      window.draw();
      clicks.forEach(click -> use(window, click));
    }
    confirmUntilTheEnd(window, controller, states);
    assertThat(states.getLast()).isInstanceOf(OperationState.Ended.class);
    return states.stream()
        .filter(OperationState.Running.class::isInstance)
        .map(state -> ((OperationState.Running) state).plan())
        .findFirst()
        .orElseThrow();
  }

  private static void use(TestWindow window, String click) {
    String[] parts = click.split("=", 2);
    String control = "#" + parts[0];
    window.await(() -> window.has(control) && window.isOn(control));
    if (parts.length == 2) {
      window.write(control, parts[1]);
    } else {
      window.fire(control);
    }
  }

  private static void confirmUntilTheEnd(
      TestWindow window, ClusterController controller, List<OperationState> states) {
    window.await(() -> !states.isEmpty() && !controller.isBusy());
    while (states.getLast() instanceof OperationState.Confirming) {
      window.on(() -> controller.operations().forEach(OperationModel::confirm));
      window.await(() -> !controller.isBusy());
    }
  }
}
