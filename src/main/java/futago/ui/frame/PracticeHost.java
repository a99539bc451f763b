package futago.ui.frame;

import futago.local.PrivateFiles;
import futago.practice.workshop.Attempt;
import futago.practice.workshop.Exercise;
import futago.report.Handout;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.text.FileErrors;
import futago.text.Message;
import futago.ui.build.WorkModel;
import futago.ui.cluster.UnattendedActions;
import futago.ui.theme.FileDialogs;
import futago.ui.workshop.Workshop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Lets the workshop build and operate the open practice cluster.
///
/// @param actions runs cluster actions without confirmation
record PracticeHost(OpenCluster.Context shared, OpenCluster cluster, UnattendedActions actions)
    implements Workshop.Host {
  @Override
  public boolean isBusy() {
    return work().isBusy() || cluster.controller().isOperating();
  }

  @Override
  public boolean isBuilt() {
    return work().run().next().isEmpty();
  }

  @Override
  public void build() {
    work().runAll();
  }

  @Override
  public void rebuild(ClusterSpec changed, Runnable failed) {
    Frame frame = shared.frame();
    if (frame.shown().isPresent()
        && !frame.presentation().isTalking()
        && frame.currentPage() == ClusterPage.OPERATIONS) {
      frame.showPage(ClusterPage.CLUSTER);
    }
    shared.connectTask().rebuild(cluster.practice().orElseThrow(), changed, failed);
  }

  @Override
  public void forgetHistory() {
    actions.dismiss();
    cluster.controller().probe().forget();
    cluster.controller().model().forgetEvents();
  }

  @Override
  public void openOnTodaysStack(Exercise exercise, List<Attempt> finished) {
    Frame frame = shared.frame();
    shared
        .connectTask()
        .simulation(
            PlatformName.DEBIAN_COROSYNC,
            () -> {
              frame.showExercises();
              frame
                  .opened()
                  .get()
                  .flatMap(opened -> opened.workshop().workshop())
                  .ifPresent(workshop -> workshop.resume(exercise, finished));
            });
  }

  @Override
  public void saveHandout(List<Attempt> finished) {
    Frame frame = shared.frame();
    String title = "workshop.handout.save";
    var question =
        new FileDialogs.ChooserRequest(
            frame.language().format(title), "futago-workshop.html", Optional.empty(), List.of());
    Optional<Path> file =
        shared.context().files().save(question, frame.node().getScene().getWindow());
    if (file.isEmpty()) {
      return;
    }
    try {
      var handout = new Handout(work().slides().plan(), finished, frame.language().texts());
      // The file chooser has asked before replacing a file.
      PrivateFiles.replace(file.get(), handout.html(), false);
      shared.context().files().show(file.get());
    } catch (IOException e) {
      Message failure =
          Message.of("recover.not-written", file.get().toString(), FileErrors.reason(e));
      frame.dialogs().showMessage(title, frame.lines(List.of(failure)));
    }
  }

  private WorkModel work() {
    return cluster.work().orElseThrow();
  }
}
