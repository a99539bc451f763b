package futago.operation.drill;

import futago.cluster.client.Outage;
import futago.cluster.client.ProbeResult;
import futago.operation.drill.Expectation.Place;
import futago.operation.drill.Expectation.Service;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Compares the outcome of a drill with its expectations.
///
/// @param plan the drill's plan
/// @param ranOnAfter the active node after the cluster reacted to the fault
/// @param recoveryTime the time until the cluster was fully redundant again
/// @param measured the client's measurements; empty if it could not read its rows back
/// @param options the drill's options
/// @param finalState the final state of the cluster
/// @param tolerance the tolerance for measured outages
record DrillEvaluation(
    DrillPlan.Ready plan,
    Optional<String> ranOnAfter,
    Optional<Duration> recoveryTime,
    Optional<ProbeResult> measured,
    DrillOptions options,
    Recovery.FinalState finalState,
    Duration tolerance) {
  /// Adds a message for each unmet expectation.
  void addTo(List<Message> unmet) {
    place(unmet);
    measured.ifPresent(each -> service(each, unmet));
    if (recoveryTime.isEmpty()) {
      unmet.add(Message.of("drill.unmet.not-whole", options.timeout().toSeconds()));
    }
    if (recoveryTime.isPresent() && !finalState.healthy()) {
      unmet.add(Message.of("drill.unmet.left-broken"));
    }
    if (!options.stay() && !finalState.returned()) {
      unmet.add(Message.of("drill.unmet.not-returned", plan.active()));
    }
  }

  private void place(List<Message> unmet) {
    if (ranOnAfter.isEmpty()) {
      unmet.add(Message.of("drill.unmet.nowhere"));
      return;
    }
    boolean moved = !ranOnAfter.get().equals(plan.active());
    Place expected = plan.drill().expectation().place();
    if (expected == Place.MOVES && !moved) {
      unmet.add(Message.of("drill.unmet.stayed", plan.active()));
    }
    if (expected == Place.STAYS && moved) {
      unmet.add(Message.of("drill.unmet.moved", plan.active(), ranOnAfter.get()));
    }
  }

  private void service(ProbeResult result, List<Message> unmet) {
    Service expected = plan.drill().expectation().service();
    long longest = result.longestOutageMillis();
    if (longest > expected.longest().plus(tolerance).toMillis()) {
      unmet.add(Message.of("drill.unmet.too-long", longest, expected.longest().toSeconds()));
    }
    if (expected.compareTo(Service.BREAKS) >= 0
        && longest == 0
        && plan.drill() != Drill.SWITCHOVER) {
      unmet.add(Message.of("drill.unmet.no-outage"));
    }
    outages(result, unmet);
    if (result.lost() > 0) {
      unmet.add(Message.of("drill.unmet.lost", result.lost()));
    }
  }

  /// Checks the number of outages. An extra outage, for example during recovery, fails the drill
  /// however short it is.
  private void outages(ProbeResult result, List<Message> unmet) {
    Duration slow = Service.GOES_ON.longest().plus(tolerance);
    List<Outage> counted = result.outages().stream().filter(each -> each.counts(slow)).toList();
    int expected = plan.drill().expectation().outages();
    if (counted.size() > expected) {
      unmet.add(Message.of("drill.unmet.outages", counted.size(), expected, list(counted)));
    }
  }

  private static String list(List<Outage> outages) {
    return outages.stream()
        .map(each -> "%.1f s + %d ms".formatted(each.fromMillis() / 1000.0, each.millis()))
        .collect(Collectors.joining(", "));
  }
}
