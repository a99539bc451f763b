package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OffsiteLocationTest {
  private static final String RECOMMENDED =
      SpecWriter.write(ExampleSpec.recommended(PlatformName.DEBIAN_COROSYNC, ExampleSpec.WITNESS));

  private static String with(String offsite) {
    return RECOMMENDED.replace(
        "\"keepDays\"", "\"offsite\": \"%s\", \"keepDays\"".formatted(offsite));
  }

  @ParameterizedTest
  @CsvSource({
    "disk:FUTAGO, DISK, FUTAGO,",
    "DISK://My Disk, DISK, My Disk,",
    "s3://KEY@s3.example.com/bucket?region=gra, S3, '', gra",
    "u123@box.example.com:/home/pg, SFTP, '',"
  })
  void aDestinationIsReadAndWrittenBack(
      String text, OffsiteLocation.Kind kind, String label, String region) throws Exception {
    ClusterSpec spec = SpecReader.parse(with(text));

    OffsiteLocation place = spec.offsite().orElseThrow();
    assertThat(place.kind()).isEqualTo(kind);
    assertThat(place.label()).isEqualTo(label);
    assertThat(place.region().orElse(null)).isEqualTo(region);
    assertThat(SpecReader.parse(SpecWriter.write(spec))).isEqualTo(spec);
    assertThat(FieldAssembly.of(SpecFields.of(spec)).offsite()).contains(place);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/mnt/usb",
        "disk:",
        "disk:a'b",
        "sftp://me:canary@nas/pg",
        "s3://KEY:canary@host/b"
      })
  void anythingElseIsRefusedWithoutBeingRepeated(String text) {
    assertThatThrownBy(() -> SpecReader.parse(with(text)))
        .isInstanceOfSatisfying(
            InvalidSpecException.class,
            e ->
                assertThat(e.problems().toString())
                    .contains("backup.offsite")
                    .doesNotContain("canary"));
  }

  @Test
  void onlyAWitnessThatHoldsTheBackupsMakesACopy() {
    String elsewhere = with("disk:FUTAGO").replace("futago-backup@", "other@");

    assertThatThrownBy(() -> SpecReader.parse(elsewhere))
        .isInstanceOfSatisfying(
            InvalidSpecException.class,
            e -> assertThat(e.problems().toString()).contains("offsite.spec.witness"));
  }
}
