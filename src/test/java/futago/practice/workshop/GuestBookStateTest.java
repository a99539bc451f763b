package futago.practice.workshop;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.CapturedCluster;
import futago.practice.workshop.GuestBook.Entry;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GuestBookStateTest {
  private static final Entry SHARED = new Entry(1, "alice", "shared");
  private static final Entry ON_ALICE = new Entry(2, "alice", "on alice");
  private static final Entry ON_BOB = new Entry(3, "bob", "on bob");
  private static final ClusterStatus HEALTHY = CapturedCluster.status("healthy");
  private static final ClusterStatus DEGRADED = CapturedCluster.status("offline-bob");
  private static final ClusterStatus SPLIT = CapturedCluster.status("split-brain-detected");

  private static final GuestBookState DIVERGED =
      GuestBookState.UNREAD.after(
          Map.of("alice", List.of(SHARED, ON_ALICE), "bob", List.of(SHARED, ON_BOB)), DEGRADED);

  @Test
  void aCommittedRowThatTheOnlyCopyLacksIsLost() {
    GuestBookState book = GuestBookState.UNREAD.committed(SHARED);
    assertThat(book.after(Map.of("alice", List.of(SHARED)), DEGRADED).lost()).isEmpty();
    assertThat(book.after(Map.of("alice", List.of()), DEGRADED).lost()).containsExactly(SHARED);
  }

  @Test
  void aFailedReadLosesNothingAndIsNotAnAnswer() {
    GuestBookState book =
        GuestBookState.UNREAD
            .after(Map.of("alice", List.of(SHARED)), HEALTHY)
            .after(Map.of(), HEALTHY);
    assertThat(book.lost()).isEmpty();
    assertThat(book.answering()).isEmpty();
    assertThat(book.tables()).containsEntry("alice", List.of(SHARED));
  }

  @Test
  void theRowsOfAStoppedSideAreLostOnlyByTheRepair() {
    assertThat(DIVERGED.hasDiverged()).isTrue();
    assertThat(DIVERGED.isOnOneSide(SHARED)).isFalse();
    Map<String, List<Entry>> onlyAlice = Map.of("alice", List.of(SHARED, ON_ALICE));

    GuestBookState reconnected =
        DIVERGED.forgetting().after(onlyAlice, DEGRADED).after(onlyAlice, SPLIT);
    assertThat(reconnected.lost()).isEmpty();
    assertThat(reconnected.hasDiverged()).isTrue();

    GuestBookState repaired = reconnected.after(onlyAlice, HEALTHY);
    assertThat(repaired.lost()).containsExactly(ON_BOB);
    assertThat(repaired.isSplit()).isFalse();
  }

  @Test
  void rowsThatTheUserDeletedAreNotLost() {
    GuestBookState book =
        GuestBookState.UNREAD.after(Map.of("alice", List.of(SHARED)), HEALTHY).forgetting();
    assertThat(book.after(Map.of("alice", List.of()), HEALTHY).lost()).isEmpty();
  }
}
