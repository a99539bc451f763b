package futago.simulator;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Builds, uses, breaks, repairs and removes simulated clusters with the same steps and actions as
/// on real hosts. Any command that the simulator does not model fails the test.
///
/// The tables are in `src/test/resources/simulator/life`. {@link WorldCase} documents their format,
/// and {@link ClusterLife} the events.
@Timeout(240)
class ClusterLivesTest {
  private static final Path TABLES = Path.of("src/test/resources/simulator/life");

  @RegisterExtension private static final BuiltClusters CLUSTERS = new BuiltClusters();

  /// Returns the quick cases and the first case of `life.txt`, which is the life cycle on Debian.
  static Stream<Arguments> quick() throws IOException {
    return Stream.concat(
        Cases.in(TABLES.resolve("quick")), Cases.of(TABLES.resolve("life.txt")).limit(1));
  }

  static Stream<Arguments> all() throws IOException {
    return Cases.in(TABLES);
  }

  @Tag("medium")
  @ParameterizedTest
  @MethodSource("quick")
  void comeToWhatTheTablesSay(String lines) throws Exception {
    try (var life = new ClusterLife(CLUSTERS)) {
      new WorldCase(life).follow(lines);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("all")
  void comeToWhatTheLongTablesSay(String lines) throws Exception {
    comeToWhatTheTablesSay(lines);
  }
}
