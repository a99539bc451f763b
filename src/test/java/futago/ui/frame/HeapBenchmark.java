package futago.ui.frame;

import futago.spec.PlatformName;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Measures the heap that is retained after each of several demos: `mvn test
/// -Dfutago.groups=benchmark -Dtest=HeapBenchmark`.
///
/// The result includes the drawing buffers that JavaFX holds by soft references. To exclude them,
/// use `-XX:SoftRefLRUPolicyMSPerMB=0`.
@Tag("benchmark")
@Timeout(300)
class HeapBenchmark {
  private static final Duration DEMO = Duration.ofMinutes(2);
  private static final double SPEED = 60;
  private static final int DEMOS = 6;
  private static final int SHOWN = 5;

  @TempDir private Path home;

  @Test
  void grow() throws Exception {
    try (var window = TestWindow.open(home)) {
      Map<String, Long> first = bytes(window);
      Map<String, Long> before = first;
      System.out.println("before: " + kib(sum(before)) + " KiB");
      for (int demo = 1; demo <= DEMOS; demo++) {
        run(window);
        Map<String, Long> after = bytes(window);
        System.out.printf(
            "after demo %d: %d KiB, %+d%n", demo, kib(sum(after)), kib(sum(after) - sum(before)));
        grown(before, after);
        before = after;
      }
    }
  }

  private static void run(TestWindow window) throws Exception {
    SimulatedPair.open(window, PlatformName.EL6_HEARTBEAT, SPEED);
    window.runAll();
    window.await(DEMO, () -> !window.work().isBusy() && window.has("#node-alice"));
    window.on(() -> {
      window.frame().closeCluster();
      window.frame().home();
    });
    window.settle();
  }

  private static void grown(Map<String, Long> before, Map<String, Long> after) {
    after.entrySet().stream()
        .map(each ->
            Map.entry(each.getKey(), each.getValue() - before.getOrDefault(each.getKey(), 0L)))
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(SHOWN)
        .forEach(each -> System.out.printf("  %+6d KiB %s%n", kib(each.getValue()), each.getKey()));
  }

  /// Returns the bytes per class from the JVM's class histogram, after a full garbage collection.
  private static Map<String, Long> bytes(TestWindow window) throws Exception {
    String histogram = "";
    for (int i = 0; i < 3; i++) {
      window.settle();
      histogram =
          (String)
              ManagementFactory.getPlatformMBeanServer()
                  .invoke(
                      new ObjectName("com.sun.management:type=DiagnosticCommand"),
                      "gcClassHistogram",
                      new Object[] {new String[0]},
                      new String[] {String[].class.getName()});
    }
    var bytes = new HashMap<String, Long>();
    for (String line : histogram.lines().toList()) {
      String[] cells = line.strip().split("\\s+", -1);
      // Skip the filler objects that the garbage collector puts into gaps.
      if (cells.length >= 4 && cells[0].endsWith(":") && !cells[3].contains("Filler")) {
        bytes.merge(cells[3], Long.parseLong(cells[2]), Long::sum);
      }
    }
    return bytes;
  }

  private static long sum(Map<String, Long> bytes) {
    return bytes.values().stream().mapToLong(Long::longValue).sum();
  }

  private static long kib(long bytes) {
    return bytes >> 10;
  }
}
