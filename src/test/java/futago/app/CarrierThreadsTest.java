package futago.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CarrierThreadsTest {
  @Test
  void aClassInitializerCanWaitForAnotherVirtualThreadOnOneCore() throws Exception {
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:ActiveProcessorCount=1",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName())
            .start();
    try {
      assertThat(java.waitFor(1, TimeUnit.MINUTES)).as("no deadlock").isTrue();
      assertThat(java.exitValue()).isZero();
    } finally {
      java.destroyForcibly();
    }
  }

  static final class Program {
    public static void main(String[] arguments) {
      CarrierThreads.provideEnough();
      System.exit(
          CompletableFuture.supplyAsync(() -> Waiting.STATUS, Thread::startVirtualThread).join());
    }
  }

  private static final class Waiting {
    static final int STATUS =
        CompletableFuture.supplyAsync(""::length, Thread::startVirtualThread).join();
  }
}
