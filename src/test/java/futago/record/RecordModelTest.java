package futago.record;

import static futago.record.Fault.BLANK_WITNESS;
import static futago.record.Fault.CUT_DURING_STATE_CHANGE;
import static futago.record.Fault.DISK_FAILURE;
import static futago.record.Fault.DISK_ROLLBACK;
import static futago.record.Fault.FORCED_CLAIM;
import static futago.record.Fault.LINK_CUT;
import static futago.record.Fault.MEMORY_ROLLBACK;
import static futago.record.Fault.POWER_LOSS;
import static futago.record.Fault.REPLACED_NODE;
import static futago.record.Fault.SLOW_REPORT;
import static futago.record.Fault.STALLED_HANDLER;
import static futago.record.Fault.STANDBY_STOP;
import static futago.record.Fault.WITNESS_AWAY;
import static futago.record.Fault.WITNESS_ROLLBACK;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import futago.record.Search.Result;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks the protocol of `installer-resources/record` in every order of steps and faults. The
/// model has no clock, so it includes pauses of any length. A change to those scripts needs the
/// same change in the `…Steps` classes. [Loss] and [Outage] list the exceptions.
///
/// The model leaves out fencing, the failure of a Primary's disk, and `futago-rollback is-older`.
@Tag("medium")
class RecordModelTest {
  private static final Set<Fault> ORDINARY =
      Set.of(POWER_LOSS, LINK_CUT, STANDBY_STOP, WITNESS_AWAY);

  /// All faults together have too many states.
  enum Case {
    RACES(ordinaryAnd(SLOW_REPORT)),
    STALL(once(STALLED_HANDLER, 0)),
    PROMISE(new Scenario(ORDINARY, Set.of(), 0, 1)),
    REPEATED_PROMISE(new Scenario(Set.of(WITNESS_AWAY, LINK_CUT), Set.of(), 0, 2)),
    RACE_WITH_PROMISE(new Scenario(Set.of(WITNESS_AWAY, LINK_CUT), Set.of(SLOW_REPORT), 1, 1)),
    BLANK(ordinaryAnd(BLANK_WITNESS)),
    REPLACEMENT(once(REPLACED_NODE, 1)),
    FORCED(once(FORCED_CLAIM, 0)),
    FORCED_WITH_PROMISE(new Scenario(Set.of(POWER_LOSS, WITNESS_AWAY), Set.of(FORCED_CLAIM), 1, 1)),
    FAILED_DISK(once(DISK_FAILURE, 0)),
    ONE_SIDED_MARK(once(CUT_DURING_STATE_CHANGE, 0)),
    RESTORED_DISK(once(DISK_ROLLBACK, 0)),
    RESTORED_MEMORY(once(MEMORY_ROLLBACK, 0)),
    RESTORED_WITNESS(once(WITNESS_ROLLBACK, 0)),
    SINGLE_FAILURE(failures(1)),
    DOUBLE_FAILURE(failures(2));

    @SuppressWarnings("ImmutableEnumChecker") // Its sets are unmodifiable.
    private final Scenario scenario;

    Case(Scenario scenario) {
      this.scenario = scenario;
    }

    private static Scenario once(Fault fault, int promises) {
      return new Scenario(ORDINARY, Set.of(fault), 1, promises);
    }

    private static Scenario ordinaryAnd(Fault fault) {
      var unlimited = EnumSet.copyOf(ORDINARY);
      unlimited.add(fault);
      return new Scenario(Set.copyOf(unlimited), Set.of(), 0, 0);
    }

    private static Scenario failures(int count) {
      var others = EnumSet.of(FORCED_CLAIM, SLOW_REPORT, STALLED_HANDLER);
      return new Scenario(Set.of(), Set.copyOf(EnumSet.complementOf(others)), count, 1);
    }
  }

  private static final Map<Case, Result> RESULTS = new ConcurrentHashMap<>();

  private static Result resultOf(Case example) {
    return RESULTS.computeIfAbsent(example, _ -> Search.run(example.scenario, Mutation.NONE));
  }

  @ParameterizedTest
  @EnumSource
  void isSafeAndRecoversApartFromTheListedExceptions(Case example) {
    assertThat(resultOf(example).violation()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "RACES",
        "STALL",
        "PROMISE",
        "REPEATED_PROMISE",
        "RACE_WITH_PROMISE",
        "BLANK",
        "REPLACEMENT"
      })
  void losesNoRowWithoutAFailedDiskARollbackOrAForcedClaim(Case example) {
    assertThat(resultOf(example).losses()).isEmpty();
  }

  @Test
  void needsEveryExceptionToSafety() {
    assertThat(
            Arrays.stream(Case.values())
                .flatMap(example -> resultOf(example).losses().keySet().stream())
                .collect(toSet()))
        .containsExactlyInAnyOrder(Loss.values());
  }

  @Test
  void needsEveryExceptionToLiveness() {
    assertThat(
            Arrays.stream(Case.values())
                .flatMap(example -> resultOf(example).outages().keySet().stream())
                .collect(toSet()))
        .containsExactlyInAnyOrder(Outage.values());
  }

  @Test
  void oneFailureLosesRowsOnlyBeforeTheNextReport() {
    assertThat(resultOf(Case.SINGLE_FAILURE).losses())
        .containsOnlyKeys(Loss.SNAPSHOT_SINCE_LAST_REPORT, Loss.ONE_SIDED_MARK);
  }

  @Test
  void twoFailuresLoseRowsOnlyAfterARollbackOrBeforeTheNextReport() {
    assertThat(resultOf(Case.DOUBLE_FAILURE).losses())
        .containsOnlyKeys(
            Loss.UNRECORDED_DISK_FAILURE,
            Loss.ONE_SIDED_MARK,
            Loss.DISKLESS_PEER,
            Loss.SNAPSHOT_SINCE_LAST_REPORT,
            Loss.RESUMED_WITH_PERMISSION,
            Loss.RESUMED_BESIDE_STALE_PEER,
            Loss.RESTORED_RECORD);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void failsWithoutAnyPartOfTheRule(Mutation mutation) {
    assertThat(Search.run(caseThatExposes(mutation).scenario, mutation).violation()).isPresent();
  }

  private static Case caseThatExposes(Mutation mutation) {
    return switch (mutation) {
      case CLAIM_IGNORES_STAMP, ADMISSION_IGNORES_STAMP, ADMISSION_WITHOUT_SECOND_MACHINE ->
          Case.RESTORED_DISK;
      case CLAIM_FROM_BLANK_RECORD -> Case.BLANK;
      case STALLED_HANDLER_CLAIMS_FROM_BEHIND -> Case.STALL;
      case TAKEOVER_DESPITE_PROMISE,
          PROMISE_IS_NOT_STORED,
          PROMISE_WITHOUT_SECOND_LOOK,
          LEAVE_WITHOUT_PROMISE,
          TOKEN_CHANGES_WITH_LEAVE,
          RELEASE_WITHOUT_NEW_TOKEN ->
          Case.PROMISE;
      case LEAVE_OUTLIVES_PEER -> Case.REPLACEMENT;
      case DISKLESS_PEER_CONFIRMS -> Case.FAILED_DISK;
      case FORCED_CLAIM_KEEPS_STAMP -> Case.FORCED;
      default -> Case.RACES;
    };
  }
}
