package futago.simulator;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the behavior of simulated hosts with the tables in `src/test/resources/simulator/world`.
/// {@link WorldCase} documents their format, and {@link World} the events.
@Timeout(120)
@Tag("medium")
class WorldsTest {
  static Stream<Arguments> cases() throws IOException {
    return Cases.in(World.FILES);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void comesToWhatTheTableSays(String lines) throws Exception {
    new WorldCase(new World()).follow(lines);
  }
}
