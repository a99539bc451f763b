package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.ClusterHealth;
import futago.cluster.health.StatusText;
import futago.cluster.model.Finding;
import futago.command.Secret;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillEvent;
import futago.operation.drill.DrillOptions;
import futago.operation.drill.DrillPlan;
import futago.operation.drill.DrillResult;
import futago.resilience.PairState;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.text.Texts;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs Futago's operations on a simulated cluster and returns their results as text. The text of a
/// refused or failed operation ends with the line `[1]`.
///
/// @param switches the password that Futago uses for the fence devices
record ClusterWork(SimulatedCluster cluster, Secret switches) {
  static final DrillOptions DRILLING =
      new DrillOptions(false, Duration.ofSeconds(1), Duration.ofMinutes(30));
  static final DrillOptions STAYING =
      new DrillOptions(true, DRILLING.writeInterval(), DRILLING.timeout());

  private static final Texts TEXTS = Texts.in(Locale.ENGLISH);

  String status() throws InterruptedException {
    return said(new StatusText(TEXTS::format, ZoneOffset.UTC).lines(cluster.read()).stream());
  }

  private static String said(Stream<String> lines) {
    return lines.map(line -> line + "\n").collect(Collectors.joining());
  }

  private static String refused(Stream<String> lines) {
    return said(lines.distinct()) + "[1]\n";
  }

  private static String words(Finding finding) {
    return TEXTS.format(finding.what());
  }

  /// Applies the spec, and asserts that a refused run changed nothing.
  ///
  /// @param how the options `until STAGE` and `erasing WORD`, or an empty string
  String apply(ClusterSpec spec, String how) throws Exception {
    RunOptions options = RunOptions.defaults();
    String[] words = how.split(" ", -1);
    for (int i = 0; i + 1 < words.length; i += 2) {
      options =
          words[i].equals("until")
              ? options.until(words[i + 1])
              : options.erasing(Set.of(words[i + 1]));
    }
    PairState before = PairState.of(cluster.simulation);
    RunOutcome outcome = cluster.apply(spec, Map.of("alice", switches, "bob", switches), options);
    return switch (outcome) {
      case RunOutcome.Refused refused -> {
        assertThat(refused.summary().changes()).isZero();
        assertThat(PairState.of(cluster.simulation).differencesFrom(before)).isEmpty();
        yield refused(
            refused.refusals().stream()
                .map(each ->
                    each.conflict().subject() + " " + TEXTS.format(each.conflict().found())));
      }
      case RunOutcome.Failed failed ->
          refused(
              failed.failures().stream()
                  .map(each -> each.step() + " " + TEXTS.format(each.remedy())));
      default ->
          outcome.summary().applied() + outcome.summary().changes() == 0
              ? "nothing to do\n"
              : "done\n";
    };
  }

  private static ActionRequest request(String... words) {
    Optional<String> what = Stream.of(words).skip(1).findFirst();
    return switch (words[0]) {
      case "switchover" -> new ActionRequest.Switchover(what);
      case "standby" -> new ActionRequest.Standby(what.orElseThrow());
      case "online" -> new ActionRequest.Online(what.orElseThrow());
      case "maintenance" -> new ActionRequest.Maintenance(what.orElseThrow().equals("on"));
      case "reconnect" -> new ActionRequest.Reconnect();
      case "repair" -> new ActionRequest.Repair(what.orElseThrow());
      case "serve-old-data" -> new ActionRequest.ServeOldData(what.orElseThrow());
      default -> throw new IllegalArgumentException(words[0]);
    };
  }

  String act(String... words) throws InterruptedException {
    return switch (cluster.plan(request(words))) {
      case Proposal.Refused(Finding why, _) -> refused(Stream.of("refused: " + words(why)));
      case Proposal.Overridable(Finding why, _) -> refused(Stream.of("refused: " + words(why)));
      case Proposal.NothingToDo(Message said) -> TEXTS.format(said) + "\n";
      case Proposal.Ready ready ->
          switch (cluster.carryOut(ready)) {
            case OperationResult.Done(_, Message said, _, _) -> TEXTS.format(said) + "\n";
            case OperationResult.Refused(_, Finding why, _, _, _) -> refused(Stream.of(words(why)));
            case OperationResult.Failed(_, Finding why, _) -> refused(Stream.of(words(why)));
          };
    };
  }

  /// Runs all drills that apply to the cluster, one after another.
  String drills() throws Exception {
    var said = new StringBuilder();
    for (Drill drill : Drill.suiting(cluster.simulation.spec())) {
      cluster.until("a drill may start", status -> ClusterHealth.of(status).healthy());
      said.append(drill(drill.id()));
      cluster.awaitHealthyOn("alice");
    }
    return said.toString();
  }

  /// @param words the drill's id; any second word skips moving the database back
  String drill(String... words) throws Exception {
    Drill drill =
        Arrays.stream(Drill.values())
            .filter(each -> each.id().equals(words[0]))
            .findFirst()
            .orElseThrow();
    DrillOptions options = words.length > 1 ? STAYING : DRILLING;
    return switch (cluster.drills().plan(drill)) {
      case DrillPlan.Refused refused ->
          refused(refused.why().stream().map(why -> "refused: " + words(why)));
      case DrillPlan.Ready ready -> {
        var phases = new ArrayList<DrillEvent.Phase>();
        DrillResult result =
            cluster
                .drills()
                .run(
                    ready,
                    options,
                    event -> {
                      if (event instanceof DrillEvent.PhaseBegan began) {
                        phases.add(began.phase());
                      }
                    });
        assertThat(phases)
            .as(drill.id())
            .isSorted()
            .startsWith(DrillEvent.Phase.WRITING, DrillEvent.Phase.HARM)
            .endsWith(DrillEvent.Phase.OVER);
        assertThat(result.rows().orElseThrow().lost()).as(drill.id()).isZero();
        assertThat(result.rows().orElseThrow().acknowledged()).as(drill.id()).isPositive();
        assertThat(result.redundancyMillis()).as(drill.id()).isPresent();
        assertThat(result.returned()).as(drill.id()).isEqualTo(words.length == 1);
        yield result.met()
            ? ""
            : refused(result.unmet().stream().map(each -> drill.id() + " " + TEXTS.format(each)));
      }
    };
  }
}
