package futago.endtoend;

import static futago.endtoend.LabCluster.await;

import futago.practice.lab.Lab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Records every packet on the lab's main network, as an eavesdropper in the office could.
final class NetworkCapture implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Path packets = LabCluster.KEPT.resolve("capture.pcap");
  private final Path report = LabCluster.KEPT.resolve("capture.log");
  private final Process tcpdump;

  NetworkCapture(Lab lab) throws Exception {
    List<String> command = List.of("tcpdump", "-i", "br0", "-B", "262144", "-U", "-w", "-");
    tcpdump =
        new ProcessBuilder(lab.insideCommand(command))
            .redirectOutput(packets.toFile())
            .redirectError(report.toFile())
            .start();
    await("tcpdump listens", TIMEOUT, () -> Files.readString(report).contains("listening on"));
  }

  /// Waits until a packet with this ASCII text has been recorded, and so has every earlier one.
  void awaitText(String text) throws Exception {
    await("the capture contains " + text, TIMEOUT, () -> contains(text));
  }

  boolean contains(String text) throws IOException {
    return Files.readString(packets, StandardCharsets.ISO_8859_1).contains(text);
  }

  long bytes() throws IOException {
    return Files.size(packets);
  }

  @Override
  public void close() {
    tcpdump.destroy();
  }
}
