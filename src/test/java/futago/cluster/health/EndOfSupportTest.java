package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.CapturedCluster;
import futago.platform.OsRelease;
import futago.platform.SupportPeriod;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The notices for a cluster with Debian 12 and PostgreSQL 15.
class EndOfSupportTest {

  @ParameterizedTest
  @CsvSource({
    "2026-01-10, ''",
    "2026-01-11, support.regular-ends",
    "2026-07-11, support.regular-ends",
    "2026-07-12, support.regular-ended",
    "2027-05-10, support.regular-ended",
    "2027-05-11, support.regular-ended support.ends",
    "2027-11-11, support.regular-ended support.ends",
    "2027-11-12, support.regular-ended support.ended",
    "2028-07-01, support.ended support.ended"
  })
  void aNoticeBeginsSixMonthsBeforeTheEnd(LocalDate day, String expected) {
    ClusterStatus status = new CapturedCluster("healthy").runsDebian12().status();

    assertThat(String.join(" ", notices(status, day))).isEqualTo(expected);
  }

  @Test
  void oneNodeIsEnoughToKnowTheSystem() {
    ClusterStatus status = new CapturedCluster("healthy").runsDebian12().dies("alice").status();

    assertThat(notices(status, LocalDate.parse("2026-12-01")))
        .containsExactly("support.regular-ended");
  }

  @ParameterizedTest
  @CsvSource({
    "debian, 12",
    "debian, 13",
    "ubuntu, 22.04",
    "ubuntu, 24.04",
    "ubuntu, 26.04",
    "rhel, 8.10",
    "rocky, 9.4",
    "almalinux, 10.0",
    "ol, 9"
  })
  void everyCurrentSystemHasADate(String id, String version) {
    assertThat(SupportPeriod.of(new OsRelease(id, version, id))).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"13", "14", "15", "16", "17", "18"})
  void everyCurrentPostgresqlHasADate(String version) {
    assertThat(SupportPeriod.ofPostgresql(version)).isPresent();
  }

  @Test
  void anUnknownSystemHasNoDate() {
    assertThat(SupportPeriod.of(new OsRelease("debian", "", "Debian testing"))).isEmpty();
  }

  private static List<String> notices(ClusterStatus status, LocalDate day) {
    return EndOfSupport.of(
            CapturedCluster.spec(), status, day.atStartOfDay(ZoneOffset.UTC).toInstant())
        .stream()
        .map(notice -> notice.what().key())
        .toList();
  }
}
