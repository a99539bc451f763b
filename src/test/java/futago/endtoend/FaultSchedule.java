package futago.endtoend;

import static futago.endtoend.WitnessRecord.WITNESS;

import futago.endtoend.RandomFault.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Draws rounds of faults from a seed. The faults are numbered from 1, so that a long sequence can
/// run in shares. With a witness, it opens with one round of each kind, for short runs.
final class FaultSchedule {
  /// Most steps take up to this long, which is about a failover in the lab.
  private static final Duration SHORT_STEP = Duration.ofSeconds(20);

  /// The faults of one round. The cluster is healthy before and after it.
  sealed interface Round {
    int faults();
  }

  /// @param faults how many it counts as
  record Overlap(int faults, List<Step> steps) implements Round {}

  /// See [LoneSnapshot].
  record Snapshot(String node) implements Round {
    @Override
    public int faults() {
      return 1;
    }
  }

  /// Begins or ends a fault.
  ///
  /// @param delay the time until the next step, or until the check
  /// @param checked whether the database must then serve, if [ServiceExpectation] says so
  record Step(boolean begins, RandomFault fault, Duration delay, boolean checked) {}

  /// @param number that of the round's first fault
  record NumberedRound(int number, Round round) {}

  private final Random random;
  private final List<String> nodes;
  private final List<RandomFault> faults;
  private final boolean hasWitness;

  private FaultSchedule(long seed, List<String> nodes, List<LabProtection> protections) {
    this.random = new Random(seed);
    this.nodes = nodes;
    this.faults = RandomFault.allOf(nodes, protections);
    this.hasWitness = protections.contains(LabProtection.WITNESS);
  }

  /// Returns the rounds that begin with one of `count` faults from the number `first` on.
  static List<NumberedRound> share(
      long seed, List<String> nodes, List<LabProtection> protections, int first, int count) {
    var schedule = new FaultSchedule(seed, nodes, protections);
    var opening = schedule.opening().iterator();
    var rounds = new ArrayList<NumberedRound>();
    int number = 1;
    while (number < first + count) {
      Round round = opening.hasNext() ? opening.next() : schedule.anyRound();
      if (number >= first) {
        rounds.add(new NumberedRound(number, round));
      }
      number += round.faults();
    }
    return List.copyOf(rounds);
  }

  private List<Round> opening() {
    if (!hasWitness) {
      return List.of();
    }
    List<RandomFault> stalls =
        List.of(
            new RandomFault(Kind.RECORD_STALL, oneOf(nodes)),
            new RandomFault(Kind.SSHD_STALL, WITNESS));
    return List.of(overlap(draw(3)), overlap(stalls), blackout(), new Snapshot(oneOf(nodes)));
  }

  private Round anyRound() {
    int percent = random.nextInt(100);
    if (hasWitness && percent < 5) {
      return new Snapshot(oneOf(nodes));
    } else if (hasWitness && percent < 20) {
      return blackout();
    } else if (percent < 55) {
      return overlap(draw(3));
    }
    return overlap(draw(percent < 92 ? 2 : 1));
  }

  /// A fault that stops a machine is three times as likely as any other.
  private List<RandomFault> draw(int count) {
    List<RandomFault> weighted =
        faults.stream()
            .flatMap(
                fault -> Collections.nCopies(fault.stops(fault.target()) ? 3 : 1, fault).stream())
            .toList();
    var drawn = new ArrayList<RandomFault>();
    while (drawn.size() < count) {
      RandomFault fault = oneOf(weighted);
      if (drawn.stream().noneMatch(other -> other.subject().equals(fault.subject()))) {
        drawn.add(fault);
      }
    }
    return drawn;
  }

  /// Half of the rounds are checked only at their worst, so that steps also fall into a failover.
  private Round overlap(List<RandomFault> chosen) {
    boolean checksEachStep = random.nextBoolean();
    var steps = new ArrayList<Step>();
    for (RandomFault fault : chosen) {
      steps.add(new Step(true, fault, delay(), checksEachStep || fault.equals(chosen.getLast())));
    }
    List<RandomFault> ending = shuffled(chosen);
    for (RandomFault fault : ending.subList(0, ending.size() - 1)) {
      steps.add(
          new Step(false, fault, Collections.min(List.of(delay(), SHORT_STEP)), checksEachStep));
    }
    steps.add(new Step(false, ending.getLast(), Duration.ZERO, false));
    return new Overlap(chosen.size(), List.copyOf(steps));
  }

  /// All machines lose power. One stays off until the other two serve.
  private Round blackout() {
    List<RandomFault> cuts =
        Stream.concat(nodes.stream(), Stream.of(WITNESS))
            .map(machine -> new RandomFault(Kind.POWER_CUT, machine))
            .toList();
    var steps = new ArrayList<Step>();
    shuffled(cuts).forEach(cut -> steps.add(new Step(true, cut, Duration.ZERO, false)));
    List<RandomFault> boots = shuffled(cuts);
    for (RandomFault cut : boots) {
      steps.add(new Step(false, cut, Duration.ZERO, cut.equals(boots.get(1))));
    }
    return new Overlap(1, List.copyOf(steps));
  }

  private Duration delay() {
    return random.nextInt(5) == 0
        ? ServiceExpectation.SETTLING_TIME
        : Duration.ofMillis(random.nextInt(Math.toIntExact(SHORT_STEP.toMillis())));
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private <T> List<T> shuffled(List<T> items) {
    var copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }
}
