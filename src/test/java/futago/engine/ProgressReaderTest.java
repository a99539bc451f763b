package futago.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressReaderTest {
  private static Optional<String> position(int remainingMiB, String finish) {
    return ProgressReader.position(
        "[>....] sync'ed:  0.1%% (%d/1907290)M\n\tfinish: %s speed: 40,960 (40,960) K/sec"
            .formatted(remainingMiB, finish));
  }

  @Test
  void aLargeDiskAdvancesWhileItsPercentageStaysTheSame() {
    assertThat(position(1_907_000, "13:14:00")).isNotEqualTo(position(1_906_000, "13:14:00"));
  }

  @Test
  void aGrowingEstimateIsNoProgress() {
    assertThat(position(1_907_000, "13:14:00"))
        .isPresent()
        .isEqualTo(position(1_907_000, "99:00:00"));
  }
}
