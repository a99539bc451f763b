package futago.local;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;

/// The version and age of this Futago build.
public final class FutagoVersion {
  private FutagoVersion() {}

  /// Returns the name and version from the JAR manifest. A run from a build directory has no
  /// version.
  public static String text() {
    return "Futago "
        + Optional.ofNullable(FutagoVersion.class.getPackage().getImplementationVersion())
            .orElse("(development)");
  }

  /// Whether this build, and therefore its bundled Java runtime, is more than a year old. Uses the
  /// modification time of the JAR file, because its entries have a fixed timestamp for reproducible
  /// builds.
  public static boolean isOld(Instant now) {
    // Avoid the code source, which is not available for a class loaded from the package's class
    // cache.
    URL own = Objects.requireNonNull(FutagoVersion.class.getResource("FutagoVersion.class"));
    try {
      URL place = own.openConnection() instanceof JarURLConnection jar ? jar.getJarFileURL() : own;
      Instant built = Files.getLastModifiedTime(Path.of(place.toURI())).toInstant();
      return built.plus(365, ChronoUnit.DAYS).isBefore(now);
    } catch (IOException | URISyntaxException unknown) {
      return false;
    }
  }
}
