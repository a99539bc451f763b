package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The nightly verification and the log stay within their limits.
@Tag("lifecycle")
class PeriodicWorkLabTest {
  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();
  private static final String OVERRIDES = "/usr/local/lib/futago-storage/z.sh";
  private static final String RESULT = "/mnt/pgsql-data/futago-verification";

  private String onActive(String script) throws Exception {
    return CLUSTER.machines().run(CLUSTER.client().servingHost(), script).strip();
  }

  @Test
  void aVerificationPausesAndContinues() throws Exception {
    String position = "cut -d ' ' -f 1 " + RESULT + ".position";
    onActive("flock /run/futago-storage-verify.lock rm -f " + RESULT + "*");
    try {
      onActive("echo SLICE_SECTORS=65536 NIGHTLY_SECONDS=0 >" + OVERRIDES);
      onActive("futago-storage verify-if-due");
      assertThat(onActive(position)).as("the night has ended").isEqualTo("65536");

      onActive("echo SLICE_SECTORS=65536 >" + OVERRIDES);
      onActive("flock /run/futago-storage-yield.lock futago-storage verify-if-due");
      assertThat(onActive(position)).as("another command waits").isEqualTo("131072");
    } finally {
      onActive("rm " + OVERRIDES);
    }

    assertThat(onActive("futago-storage verify-if-due")).matches("verified\t\\d+\t0");
    assertThat(onActive("ls " + RESULT + "*")).isEqualTo(RESULT);
  }

  @Test
  void onlyALargeLogIsRotatedEarly() throws Exception {
    onActive(
        "truncate -s 100M /var/log/ha-log && futago-storage tidy && systemctl start logrotate");
    assertThat(logBytes()).isGreaterThanOrEqualTo(100L << 20);

    onActive("truncate -s 201M /var/log/ha-log");

    LabCluster.await("the log is rotated", Duration.ofMinutes(5), () -> logBytes() < 1 << 20);
  }

  private long logBytes() throws Exception {
    return Long.parseLong(onActive("stat -c %s /var/log/ha-log 2>/dev/null || echo 0"));
  }
}
