package futago.ui.frame;

import futago.cluster.client.ProbeException;
import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.engine.Plan;
import futago.operation.SecretResolver;
import futago.operation.build.Plans;
import futago.operation.drill.DrillEnvironment;
import futago.platform.Platforms;
import futago.spec.ExampleSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.stage.PlanInput;
import futago.text.Message;
import futago.ui.build.RunControl;
import futago.ui.build.RunModel;
import futago.ui.build.WorkModel;
import futago.ui.build.WorkView;
import futago.ui.settings.Assistants;
import futago.ui.settings.BackupAssistant;
import futago.ui.settings.ConnectModel;
import futago.ui.settings.ConnectView;
import futago.ui.settings.HostTester;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;

/// Creates throwaway views of the 2014 talk's example cluster for [ViewWarmUp]. They bind to their
/// own [Language], so that no listeners leak.
///
/// @param fxExecutor schedules a task on the JavaFX thread
record SampleViews(
    WindowContext context, Locale locale, BackupAssistant backups, Executor fxExecutor) {
  /// Returns the views in the order in which a user is likely to open them. Safe on any thread,
  /// because they are not in a scene yet.
  List<Node> views() {
    var language = new Language(locale);
    Plan plan = plan();
    ClusterController clusterController = controller(plan, language);
    return List.of(
        work(plan, language),
        form(language),
        clusterController.view(),
        clusterController.drillView());
  }

  private static Plan plan() {
    var spec = ExampleSpec.of(Optional.of(PlatformName.EL6_HEARTBEAT));
    return Plans.installation(
        new PlanInput(
            spec,
            spec.act(),
            Platforms.planned(PlatformName.EL6_HEARTBEAT, spec),
            PlanInput.Secrets.fresh(Secret.random(16))));
  }

  private Node work(Plan plan, Language language) {
    var run = new RunModel(plan);
    var control =
        new RunControl(
            run, (_, _, _, _) -> () -> {}, Runnable::run, language.texts()::has, Set.of());
    var model = new WorkModel(plan, language, run, control);
    return new WorkView(
        model,
        language,
        new WorkView.Context(
            context.files(),
            new SimpleBooleanProperty(),
            () -> {},
            Optional.empty(),
            context.clock(),
            Optional.empty()));
  }

  private Node form(Language language) {
    var callbacks =
        new ConnectView.Callbacks(
            List.of(),
            () -> {},
            _ -> {},
            _ -> {},
            _ -> {},
            () -> {},
            new Value<>(Message.of("ui.connect.kept")),
            _ -> {});
    var tester =
        new HostTester(
            (node, _) -> {
              throw sampled(node);
            },
            fxExecutor);
    return new ConnectView(
        new ConnectModel(),
        language,
        new Assistants(tester, (_, _) -> {}, backups, (_, _, _) -> {}),
        callbacks);
  }

  private ClusterController controller(Plan plan, Language language) {
    var nodes =
        new ClusterNodes(
            plan.spec(),
            node ->
                () -> {
                  throw sampled(node);
                });
    DrillEnvironment environment =
        DrillEnvironment.real(
            plan.spec(),
            nodes,
            () -> {
              throw new ProbeException("a sample has no database", null);
            },
            Optional.empty());
    return new ClusterController(
        environment,
        language,
        context,
        NodeTime.realTime(context),
        fxExecutor,
        () -> {},
        Optional.empty(),
        SecretResolver.withoutUser(Map.of()),
        (_, _) -> {});
  }

  private static IllegalStateException sampled(NodeSpec node) {
    return new IllegalStateException(node.name() + " is a sample: nobody can connect to it");
  }
}
