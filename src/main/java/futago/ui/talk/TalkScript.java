package futago.ui.talk;

import futago.command.Inspection;
import futago.engine.Plan;
import futago.engine.Step;
import futago.engine.StepId;
import futago.ui.slide.Layer;
import futago.ui.talk.TalkPage.Build;
import futago.ui.talk.TalkPage.Concept;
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
    return plan.steps().stream()
        .map(step -> new Build(step.id(), step.id(), Layer.of(step.id()), false, resultOf(step)))
        .toList();
  }

  private Stream<StepId> ids() {
    return plan.steps().stream().map(Step::id);
  }

  /// A chapter ends with the state of its layer.
  private Optional<Inspection> inspection(Layer layer) {
    return plan.steps().stream()
        .filter(step -> Layer.of(step.id()) == layer)
        .flatMap(step -> resultOf(step).stream())
        .findFirst();
  }

  /// The steps of the hosts and of PostgreSQL show their own output.
  private Optional<Inspection> resultOf(Step step) {
    return step.inspections(plan.act()).stream()
        .findFirst()
        .filter(_ -> Layer.of(step.id()) != Layer.POSTGRESQL && Layer.of(step.id()) != Layer.HOSTS);
  }
}
