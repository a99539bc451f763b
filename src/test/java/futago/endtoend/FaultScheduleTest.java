package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.endtoend.FaultSchedule.NumberedRound;
import futago.endtoend.FaultSchedule.Overlap;
import futago.endtoend.FaultSchedule.Snapshot;
import futago.endtoend.FaultSchedule.Step;
import futago.endtoend.RandomFault.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FaultScheduleTest {
  private static final List<String> NODES = List.of("alice", "bob");
  private static final List<LabProtection> RECOMMENDED = List.of(LabProtection.WITNESS);
  private static final long SEED = 85;

  private static List<NumberedRound> share(long seed, int first, int count) {
    return FaultSchedule.share(seed, NODES, RECOMMENDED, first, count);
  }

  private static List<Step> stepsOf(NumberedRound numbered) {
    return numbered.round() instanceof Overlap overlap ? overlap.steps() : List.of();
  }

  private static List<RandomFault> faultsOf(List<NumberedRound> rounds) {
    return rounds.stream().flatMap(round -> stepsOf(round).stream()).map(Step::fault).toList();
  }

  @Test
  void theSharesTogetherAreTheWholeSequence() {
    List<NumberedRound> whole = share(SEED, 1, 150);

    assertThat(IntStream.range(0, 10).boxed().flatMap(n -> share(SEED, n * 15 + 1, 15).stream()))
        .containsExactlyElementsOf(whole);
    assertThat(whole.stream().mapToInt(each -> each.round().faults()).sum()).isBetween(150, 152);
    assertThat(share(SEED + 1, 1, 150)).isNotEqualTo(whole);
  }

  @Test
  void theReleaseSuiteHasEveryKindOfFault() {
    assertThat(faultsOf(share(SEED, 1, 150)).stream().map(RandomFault::kind))
        .containsAll(
            RandomFault.allOf(NODES, RECOMMENDED).stream().map(RandomFault::kind).toList());
  }

  @Test
  void theFirstSevenFaultsAreATripleTwoStallsABlackoutAndASnapshot() {
    List<NumberedRound> rounds = share(SEED, 1, 7);

    assertThat(rounds).extracting(NumberedRound::number).containsExactly(1, 4, 6, 7);
    assertThat(faultsOf(rounds.subList(1, 2)))
        .extracting(RandomFault::kind)
        .containsOnly(Kind.RECORD_STALL, Kind.SSHD_STALL);
    assertThat(stepsOf(rounds.get(2)))
        .allMatch(step -> step.fault().kind() == Kind.POWER_CUT)
        .extracting(Step::checked)
        .containsExactly(false, false, false, false, true, false);
    assertThat(rounds.getLast().round()).isInstanceOf(Snapshot.class);
  }

  @Test
  void everyFaultEndsAndNoSubjectHasTwoAtOnce() {
    for (int seed = 0; seed < 20; seed++) {
      for (NumberedRound round : share(seed, 1, 150)) {
        var subjects = new HashSet<String>();
        for (Step step : stepsOf(round)) {
          String subject = step.fault().subject();
          assertThat(step.begins() ? subjects.add(subject) : subjects.remove(subject))
              .as("%s", round)
              .isTrue();
        }
        assertThat(subjects).as("%s", round).isEmpty();
      }
    }
  }

  @Test
  void aClusterWithoutAWitnessGetsOnlyFaultsOfItsNodesAndTheirLink() {
    List<NumberedRound> rounds = FaultSchedule.share(SEED, NODES, List.of(), 1, 60);

    assertThat(rounds).allMatch(each -> each.round() instanceof Overlap);
    assertThat(faultsOf(rounds))
        .extracting(RandomFault::subject)
        .containsOnly("alice", "bob", RandomFault.LINKS);
  }
}
