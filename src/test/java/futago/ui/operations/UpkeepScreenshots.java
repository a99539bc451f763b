package futago.ui.operations;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.Example;
import futago.command.Run;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.operation.ScriptedHosts;
import futago.operation.TypedConfirmation;
import futago.operation.update.HostState;
import futago.operation.update.NodeUpdates;
import futago.operation.update.PackageUpdate;
import futago.operation.update.PendingUpdates;
import futago.remote.OutputListener;
import futago.remote.ScriptedNode;
import futago.spec.ClusterSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import futago.ui.Picturing;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationWorker;
import futago.ui.theme.Language;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.control.ScrollPane;
import org.junit.jupiter.api.Test;

/// Saves screenshots of the upkeep cards, in each state of an operation, to `target/screenshots`.
class UpkeepScreenshots {
  private static final ClusterSpec SPEC = Example.SPEC;
  private static final Message TITLE = Message.of("operation.card.updates.title");

  @Test
  void eachState() throws Exception {
    Picturing.of(
        Map.of(
            "upkeep-pending",
            () -> page(model -> model.check(TITLE, _ -> UpkeepModel.describe(pending()))),
            "upkeep-confirming",
            () -> page(model -> model.propose(TITLE, new Sample())),
            "upkeep-running",
            () -> page(model -> model.offer(TITLE, "update", () -> proposal("endless"), true)),
            "upkeep-removal",
            UpkeepScreenshots::removal,
            "upkeep-failed",
            () -> page(model -> model.offer(TITLE, "update", () -> proposal("broken"), true))));
  }

  @Test
  void endOfSupport() throws Exception {
    Picturing.of(
        Map.of(
            "upkeep-support",
            () -> {
              var language = new Language(Locale.ENGLISH);
              OperationsView view = OperationsViewTest.on("2027-06-01", language);
              view.addBundle(() -> {});
              return new Picturing.Shown(view, language, () -> {});
            }));
  }

  @Test
  void thirdMachine() throws Exception {
    ClusterSpec spec = OperationsPages.specWithWitness();
    ClusterStatus status = OperationsPages.statusWithWitness("witness-gone");
    Picturing.of(
        Map.of(
            "upkeep-witness",
            () -> {
              var language = new Language(Locale.ENGLISH);
              ChecklistModel model = OperationsPages.opened(spec, "witness");
              model.update(status);
              var view =
                  new OperationsView(
                      OperationsPages.context(spec),
                      model,
                      Optional.empty(),
                      Optional.empty(),
                      language);
              return new Picturing.Shown(view, language, () -> {});
            }));
  }

  @Test
  void upgrade() throws Exception {
    Picturing.of(
        Map.of(
            "upkeep-upgrade",
            () -> page(new ScriptedNode("alice"), new ScriptedNode("bob"), _ -> {}, 1)));
  }

  private static Picturing.Shown removal() {
    ScriptedHosts hosts = ScriptedHosts.blank();
    return page(hosts.alice, hosts.bob, model -> model.remove(true), 1);
  }

  private static PendingUpdates pending() {
    List<PackageUpdate> packages =
        List.of(
            new PackageUpdate(
                "postgresql-15", Optional.of("15.13-0+deb12u1"), "15.14-0+deb12u1", true),
            new PackageUpdate("corosync", Optional.of("3.1.7-1"), "3.1.7-1+deb12u1", false));
    return new PendingUpdates(
        SPEC.nodes().stream()
            .map(node ->
                new NodeUpdates(
                    node.name(),
                    packages,
                    List.of(),
                    true,
                    false,
                    false,
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    new HostState(Map.of(), List.of(), List.of())))
            .toList());
  }

  private record Sample() implements Operation {
    @Override
    public String name() {
      return "update";
    }

    @Override
    public Proposal propose(ClusterContext cluster) {
      return proposal("true").confirmedByTyping(TypedConfirmation.ofCluster(SPEC));
    }
  }

  private static Proposal.Ready proposal(String command) {
    List<Step> steps =
        Stream.of("standby", "resync", "online", "check")
            .<Step>map(name ->
                StepBuilder.of("action." + name, SPEC.secondNode())
                    .always()
                    .runs(Run.asRoot(name.equals("resync") ? command : name)))
            .toList();
    return Proposal.ready(
            new Plan(SPEC, List.of(new Stage("action", steps))),
            List.of(Message.of("cluster.expect.switchover", "alice", "bob")))
        .advising(List.of(Message.of("operation.after-error")));
  }

  private static Picturing.Shown page(Consumer<OperationModel> start) {
    var bob =
        new ScriptedNode("bob")
            .on("broken", 100, "dpkg was interrupted")
            .on(
                "endless",
                (_, output) -> {
                  output.line(OutputListener.Stream.OUT, "progress:40");
                  new CountDownLatch(1).await();
                  throw new AssertionError("the command never ends");
                });
    return page(new ScriptedNode("alice"), bob, model -> start.accept(model.updates), 0.45);
  }

  /// @param scrolled the scroll position, from 0 to 1
  private static Picturing.Shown page(
      ScriptedNode alice, ScriptedNode bob, Consumer<UpkeepModel> start, double scrolled) {
    var cluster =
        new ClusterContext(SPEC, Example.nodes(() -> alice, () -> bob), Clock.systemUTC(), 1);
    var model =
        new UpkeepModel(
            () -> new OperationWorker(cluster, Optional.empty(), Platform::runLater), Path.of("."));
    var language = new Language(Locale.ENGLISH);
    var view =
        new OperationsView(
            OperationsPages.context(SPEC),
            OperationsPages.opened(SPEC, "updates", "upgrade", "remove"),
            Optional.empty(),
            Optional.empty(),
            language);
    view.addUpkeep(new UpkeepViews(model, language));
    start.accept(model);
    return new Picturing.Shown(
        view, language, () -> ((ScrollPane) view.getChildren().getFirst()).setVvalue(scrolled));
  }
}
