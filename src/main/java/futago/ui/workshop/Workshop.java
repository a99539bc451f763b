package futago.ui.workshop;

import futago.cluster.model.ClusterStatus;
import futago.practice.workshop.Attempt;
import futago.practice.workshop.Exercise;
import futago.practice.workshop.PracticeHosts;
import futago.practice.workshop.Protection;
import futago.practice.workshop.Situation;
import futago.spec.Advice;
import futago.spec.ClusterSpec;
import futago.text.Message;
import futago.ui.cluster.PracticeControls;
import futago.ui.cluster.UnattendedActions;
import futago.ui.theme.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;

/// An open practice cluster: its observed situation, the current exercise, and the protections that
/// can be added. Use on the JavaFX thread only.
public final class Workshop {
  private final ClusterSpec spec;
  private final PracticeHosts hosts;
  private final WorkshopState state;
  private final GuestBookModel guestBook;
  private final PracticeControls controls;
  private final Host host;
  private final Recovery recovery;
  private final Value<Optional<Situation>> situation = new Value<>(Optional.empty());
  private final Value<Boolean> built = new Value<>(true);
  private final Value<Boolean> canProtect = new Value<>(false);

  /// What the workshop needs from the window.
  public interface Host {
    /// Whether steps, an action or a drill are running.
    boolean isBusy();

    /// Whether all steps have run.
    boolean isBuilt();

    /// Runs the remaining steps.
    void build();

    /// Plans and runs the steps for a changed spec.
    ///
    /// @param failed runs if the steps could not be planned
    void rebuild(ClusterSpec changed, Runnable failed);

    UnattendedActions actions();

    /// Replaces this cluster with a simulation of today's stack, on which the exercises continue.
    void openOnTodaysStack(Exercise exercise, List<Attempt> finished);

    /// Saves a page about the finished exercises, and opens it.
    void saveHandout(List<Attempt> finished);

    /// Clears the events, the outages, the last measurement and the result of the last action.
    void forgetHistory();
  }

  public Workshop(
      ClusterSpec spec,
      PracticeHosts hosts,
      WorkshopState state,
      GuestBookModel guestBook,
      PracticeControls controls,
      Host host) {
    this.spec = spec;
    this.hosts = hosts;
    this.state = state;
    this.guestBook = guestBook;
    this.controls = controls;
    this.host = host;
    recovery = new Recovery(this, state, host);
  }

  /// Reads the guest book, and then evaluates the situation together with this status.
  public void update(ClusterStatus status) {
    controls.refresh();
    guestBook.refresh(status, () -> observe(status));
  }

  private void observe(ClusterStatus status) {
    if (!controls.isReflectedIn(status)) {
      return;
    }
    var now =
        new Situation(
            spec,
            status,
            guestBook.state().get(),
            controls.off().get(),
            controls.powerCuts(),
            controls.cut().get(),
            controls.kills().get(),
            host.isBuilt());
    built.set(now.built());
    canProtect.set(now.built() && now.isHealthy() && !isBusy());
    Optional<Attempt> attempt = state.attempt.get().map(each -> each.after(now));
    attempt
        .filter(each -> each.task().isEmpty())
        .ifPresent(each -> state.finished.put(each.exercise(), each));
    state.attempt.set(attempt);
    recovery.observe(now);
    situation.set(Optional.of(now));
  }

  /// The latest observation; empty before the first.
  public ReadOnlyObjectProperty<Optional<Situation>> situation() {
    return situation;
  }

  public GuestBookModel guestBook() {
    return guestBook;
  }

  public Recovery recovery() {
    return recovery;
  }

  public boolean isChangingProtection() {
    return state.change().get().isPresent();
  }

  private boolean isBusy() {
    return host.isBusy() || isChangingProtection();
  }

  public PracticeControls controls() {
    return controls;
  }

  public ClusterSpec spec() {
    return spec;
  }

  WorkshopState state() {
    return state;
  }

  Host host() {
    return host;
  }

  /// Continues the exercises of another cluster.
  public void resume(Exercise exercise, List<Attempt> finished) {
    finished.forEach(attempt -> state.finished.put(attempt.exercise(), attempt));
    select(exercise);
  }

  List<Attempt> finished() {
    return List.copyOf(state.finished.values());
  }

  void select(Exercise exercise) {
    state.showsRecap.set(false);
    guestBook.forgetLost();
    state.attempt.set(Optional.empty());
    state.exercise.set(exercise);
  }

  void predict(int choice) {
    Attempt attempt = Attempt.begin(state.exercise.get(), choice);
    state.attempt.set(Optional.of(situation.get().map(attempt::after).orElse(attempt)));
  }

  Optional<Message> obstacle() {
    return state
        .exercise
        .get()
        .obstacle(built.get() && Advice.of(spec).isSafe(), hosts.equippedSpec());
  }

  /// Whether all steps had run at the last observation.
  ReadOnlyObjectProperty<Boolean> built() {
    return built;
  }

  /// Whether the hosts could have a witness but lack fence devices, as a lab without `ipmi_sim`
  /// does.
  boolean lacksFenceDevices() {
    return hosts.equippedSpec().witness().isPresent() && !hosts.equippedSpec().hasFenceDevices();
  }

  /// The protections that the hosts are equipped for and the cluster does not use yet. The
  /// recommended one is first.
  List<Protection> missingProtections() {
    return Protection.in(hosts.equippedSpec()).stream()
        .filter(each -> !Protection.in(spec).contains(each))
        .sorted(Comparator.comparing(each -> each != Protection.WITNESS))
        .toList();
  }

  /// Whether the cluster is healthy and idle, so that a protection can be added.
  public ReadOnlyObjectProperty<Boolean> canProtect() {
    return canProtect;
  }

  /// The witness; empty if the hosts cannot have one.
  public Optional<Protection> recommendedProtection() {
    return hosts.equippedSpec().witness().map(_ -> Protection.WITNESS);
  }

  public void add(Protection protection) {
    Set<Protection> wanted = Protection.in(spec);
    wanted.add(protection);
    change(wanted, protection.addition());
  }

  /// Removes fencing and the witness.
  void removeProtection() {
    Set<Protection> wanted = Protection.in(spec);
    wanted.removeIf(Protection::preventsSplitBrain);
    change(wanted, Protection.Change.REMOVAL);
  }

  private void change(Set<Protection> wanted, Protection.Change change) {
    if (isBusy()) {
      return;
    }
    state.change().set(Optional.of(change));
    host.rebuild(
        Protection.only(hosts.equippedSpec(), wanted),
        () -> {
          state.change().set(Optional.empty());
          recovery.fail(Message.of("workshop.recovery.change-failed"));
        });
  }
}
