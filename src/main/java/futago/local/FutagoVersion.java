package futago.local;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;

/// A version of Futago.
public record FutagoVersion(int major, int minor, int patch) {
  /// The version of this build. A test keeps it equal to the one in `pom.xml`.
  public static final FutagoVersion CURRENT = new FutagoVersion(1, 1, 0);

  public static final Comparator<FutagoVersion> ORDER =
      Comparator.comparingInt(FutagoVersion::major)
          .thenComparingInt(FutagoVersion::minor)
          .thenComparingInt(FutagoVersion::patch);

  /// Returns the name and version of this build.
  public static String text() {
    return "Futago " + CURRENT;
  }

  public boolean isNewerThan(FutagoVersion other) {
    return ORDER.compare(this, other) > 0;
  }

  @Override
  public String toString() {
    return major + "." + minor + "." + patch;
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
