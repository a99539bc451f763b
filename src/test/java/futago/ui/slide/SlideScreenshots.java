package futago.ui.slide;

import futago.slide.Slide;
import futago.spec.PlatformName;
import futago.ui.Picturing;
import futago.ui.PngFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import javafx.scene.control.Button;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Saves a screenshot of every slide to `target/screenshots/slides`.
class SlideScreenshots {
  @ParameterizedTest
  @CsvSource({
    "EL6_HEARTBEAT, en, light",
    "DEBIAN_COROSYNC, en, light",
    "EL6_HEARTBEAT, ja, dark present",
    "EL_COROSYNC, ja, dark",
    "DEBIAN_COROSYNC, en, light unfolded"
  })
  void everySlide(PlatformName platform, String language, String looks) throws Exception {
    var shown = ShownSlides.of(platform, Locale.of(language), looks);
    String name = String.join("-", platform.id(), language, looks.replace(' ', '-'));
    Path out = Files.createDirectories(Path.of("target/screenshots/slides", name));
    if (looks.contains("unfolded")) {
      shown.on(() -> ((Button) shown.root().lookup("#slide-fold")).fire());
    }
    for (Slide slide : shown.model().slides()) {
      shown.on(() -> shown.model().show(slide.id()));
      PngFile.save(
          ShownSlides.ask(() -> Picturing.snapshot(shown.root())),
          out.resolve("%d-%02d-%s.png".formatted(slide.stageNumber(), slide.number(), slide.id())));
    }
    shown.close();
  }
}
