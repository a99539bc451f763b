package futago.ui.settings;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.BackupRepository;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.OffsiteLocation;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import javafx.beans.property.SimpleStringProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The wizard's question about the off-site copy.
class OffsiteAnswerTest {
  private final ConnectModel model = new ConnectModel();

  private void load(String offsite) throws Exception {
    String json =
        SpecWriter.write(
            ExampleSpec.recommended(PlatformName.DEBIAN_COROSYNC, ExampleSpec.WITNESS));
    model.load(
        SpecReader.parse(
            json.replace("example.com", "office.test")
                .replace("\"keepDays\"", "\"offsite\": \"%s\", \"keepDays\"".formatted(offsite))));
  }

  private String saved() {
    ClusterSpec spec = model.spec().get().orElseThrow();
    return spec.offsite().map(OffsiteLocation::text).orElse("none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk:OFFICE", "s3://KEY@s3.test/pg?region=gra", "sftp://me@box.test/pg"})
  void aLoadedDestinationIsKeptUntilItIsDeclined(String offsite) throws Exception {
    load(offsite);
    assertThat(saved()).isEqualTo(offsite);

    model.safeguards().offsite.set(Safeguards.Offsite.NONE);

    assertThat(saved()).isEqualTo("none");
  }

  @Test
  void aServerNeedsItsLocationAndADiskNothing() throws Exception {
    load("disk:OFFICE");

    model.safeguards().offsite.set(Safeguards.Offsite.SERVER);
    assertThat(model.safeguards().problems()).containsOnlyKeys("backup.offsite");

    model.safeguards().offsite.set(Safeguards.Offsite.DISK);
    assertThat(saved()).isEqualTo("disk:OFFICE");
  }

  @Test
  void editingAPartKeepsTheRegion() {
    var location = new SimpleStringProperty("s3://KEY@s3.test/pg?region=gra");

    new RepositoryInput(location, BackupRepository.Kind.S3).path().set("other");

    assertThat(location.get()).isEqualTo("s3://KEY@s3.test/other?region=gra");
  }
}
