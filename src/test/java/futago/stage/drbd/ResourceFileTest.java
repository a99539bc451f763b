package futago.stage.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceFileTest {
  @ParameterizedTest
  @CsvSource({"1, 8000", "110, 8000", "200, 10240", "1024, 52429", "4096, 131072"})
  void theBuffersAllowTheRateWithinTheLimitOfDrbd(long mibPerSecond, int buffers) {
    assertThat(ResourceFile.maxBuffers(mibPerSecond << 20)).isEqualTo(buffers);
  }
}
