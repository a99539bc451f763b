package futago.ui.frame;

import futago.cluster.reading.ClusterNodes;
import futago.operation.build.KeyInstaller;
import futago.spec.ClusterSpec;
import futago.ui.databases.RestoredTablesView;
import futago.ui.operations.KeyOffer;
import futago.ui.operations.NextStepsView;
import futago.ui.operations.OperationsView;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import futago.ui.workshop.InboxView;
import futago.ui.workshop.ProtectionButtons;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;

/// Assembles the Operations page of an open cluster, and the next steps after its build.
record OperationsPage(
    OpenCluster.Context shared,
    OpenCluster cluster,
    OperationsView.Context context,
    ClusterNodes nodes) {
  OperationsView view(Language language) {
    ClusterController controller = cluster.controller();
    controller.poll();
    var view =
        new OperationsView(
            context,
            controller.checklist(),
            controller.backupView(),
            controller.alertView(),
            language);
    Widgets.everySecond(view, controller.diagram()::tick);
    view.addHistory(controller.historyView(language));
    keyOffer(language).ifPresent(offer -> view.addTo("settings", offer));
    cluster
        .workshop()
        .workshop()
        .ifPresent(workshop -> view.addTo("protection", new ProtectionButtons(workshop, language)));
    cluster
        .practice()
        .flatMap(practice -> practice.hosts().inbox())
        .ifPresent(inbox ->
            view.addTo(
                "alerts",
                new InboxView(
                    inbox, language, shared.context().clock().getZone(), shared.fxExecutor())));
    if (cluster.isSimulated()) {
      view.addOutlines(() -> labReferral(language));
    } else {
      view.addTo("backups", new RestoredTablesView(controller.databases(), language));
      view.addImport(controller.importView());
      view.addBundle(cluster::saveBundle);
      view.addUpkeep(controller.upkeepViews());
      sheetButton(language, "#backup-sheet")
          .ifPresent(
              sheet -> view.addTo("backups", new FlowPane(8, 6, sheet, rehearsalButton(language))));
    }
    return view;
  }

  Node nextSteps(Language language) {
    var steps =
        new NextStepsView(
            context,
            Optional.<Runnable>of(this::openImport).filter(_ -> !cluster.isSimulated()),
            language);
    sheetButton(language, "#use-sheet").ifPresent(sheet -> steps.getChildren().add(1, sheet));
    keyOffer(language).ifPresent(steps.getChildren()::add);
    return steps;
  }

  private Optional<Node> sheetButton(Language language, String id) {
    var saver = new SheetSaver(shared, context.spec(), nodes);
    return context
        .spec()
        .backup()
        .filter(_ -> !cluster.isSimulated())
        .map(_ ->
            Widgets.button(
                Icon.LOCK.of(16), language.bind("sheet.print"), saver::save, id, "small"));
  }

  private Node rehearsalButton(Language language) {
    Runnable rehearse =
        () -> new DisasterController(shared.frame(), shared.connectTask()).rehearse(context.spec());
    Button button =
        Widgets.button(
            language.bind("recover.rehearsal.title"), rehearse, "#backup-rehearse", "small");
    Widgets.setShown(button, !cluster.isLab());
    return button;
  }

  private void openImport() {
    cluster.controller().checklist().open("import");
    shared.frame().showPage(ClusterPage.OPERATIONS);
    cluster.controller().importView().reveal();
  }

  Node labReferral(Language language) {
    return Widgets.button(
        Icon.LAB.of(16),
        language.bind("ui.welcome.lab.button"),
        shared.home().lab()::start,
        "#operations-lab",
        "small");
  }

  /// Present if the user had to type a password to log in.
  private Optional<Node> keyOffer(Language language) {
    ClusterSpec spec = context.spec();
    var installer =
        new KeyInstaller(spec, nodes, shared.context().connector(), shared.context().home());
    return spec.nodes().stream()
        .filter(shared.connectTask().connector().logins()::usedPassword)
        .findFirst()
        .map(node ->
            new KeyOffer(
                installer.keyFor(node), installer::install, language, shared.fxExecutor()));
  }
}
