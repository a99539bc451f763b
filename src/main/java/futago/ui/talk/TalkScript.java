package futago.ui.talk;

import futago.command.Run;
import futago.engine.Plan;
import futago.engine.Step;
import futago.engine.StepId;
import futago.spec.PlatformName;
import futago.ui.slide.Layer;
import futago.ui.talk.TalkPage.Build;
import futago.ui.talk.TalkPage.Concept;
import futago.ui.talk.TalkPage.Inspection;
import futago.ui.talk.TalkPage.Live;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Lists the slides of a talk.
///
/// @param live whether faults can be injected, as in a simulation or the lab
/// @param protectable whether fencing or a witness can be added
record TalkScript(Plan plan, boolean live, boolean protectable) {
  /// The steps whose commands represent their layer in the ten-minute version.
  private static final Set<StepId> KEY_STEPS =
      Set.of(
          StepId.of("messaging.start"),
          StepId.of("heartbeat.start"),
          StepId.of("drbd.start"),
          StepId.of("postgresql.initdb"),
          StepId.of("pacemaker.load"));

  /// @param brief whether to list the ten-minute version instead of every step
  List<TalkPage> pages(boolean brief) {
    var pages =
        new ArrayList<TalkPage>(
            List.of(Concept.TITLE, Concept.AVAILABILITY, Concept.PACEMAKER, Concept.DRBD));
    pages.addAll(brief ? chapters() : steps());
    if (live) {
      pages.addAll(EnumSet.range(Live.WRITE, protectable ? Live.CUT_PROTECTED : Live.REPAIR));
    }
    if (!protectable) {
      pages.add(Concept.FENCING);
    }
    pages.add(Concept.CLOSING);
    return List.copyOf(pages);
  }

  /// Returns the slide that stands for one of another plan, which can have other steps.
  TalkPage equivalentOf(TalkPage page, boolean brief) {
    List<TalkPage> all = pages(brief);
    if (all.contains(page) || !(page instanceof Build old)) {
      return page;
    }
    List<Build> layer =
        (brief ? chapters() : steps())
            .stream().filter(each -> each.layer() == old.layer()).toList();
    return layer.stream()
        .filter(each -> each.shown().equals(old.shown()))
        .findFirst()
        .orElse(layer.getFirst());
  }

  private List<Build> chapters() {
    return ids().filter(KEY_STEPS::contains).map(this::chapter).toList();
  }

  private Build chapter(StepId key) {
    Layer layer = Layer.of(key);
    StepId last = ids().filter(step -> Layer.of(step) == layer).toList().getLast();
    return new Build(key, last, layer, true, inspection(layer));
  }

  private List<Build> steps() {
    Set<StepId> inspected =
        Set.of(
            StepId.of("messaging.start"),
            StepId.of("heartbeat.start"),
            StepId.of("drbd.initial-sync"),
            StepId.of("pacemaker.running"),
            StepId.of("verify.switchover"));
    return ids()
        .map(step ->
            new Build(
                step,
                step,
                Layer.of(step),
                false,
                inspection(Layer.of(step)).filter(_ -> inspected.contains(step))))
        .toList();
  }

  private Stream<StepId> ids() {
    return plan.steps().stream().map(Step::id);
  }

  /// The 2014 talk shows `crm_mon` after starting Heartbeat and after loading the configuration.
  private Optional<Inspection> inspection(Layer layer) {
    return switch (layer) {
      case HOSTS, POSTGRESQL -> Optional.empty();
      case MEMBERSHIP, PACEMAKER -> Optional.of(inspection("crm_mon", "-1", "-r"));
      case DRBD ->
          Optional.of(
              plan.spec().platform().equals(Optional.of(PlatformName.EL_COROSYNC))
                  ? inspection("drbdadm", "status", plan.spec().drbd().resource())
                  : inspection("cat", "/proc/drbd"));
    };
  }

  private static Inspection inspection(String... argv) {
    return new Inspection(String.join(" ", argv), Run.asRoot(argv));
  }
}
