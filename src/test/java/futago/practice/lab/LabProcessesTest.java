package futago.practice.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how the lab runs local programs and finds their processes.
class LabProcessesTest {
  private static final Path LAB = Path.of("/state/lab");

  @TempDir Path proc;

  @Test
  void givesStatusAndBothOutputs() throws Exception {
    var result =
        LocalCommand.run(
            LocalCommand.SHORT_TIMEOUT, List.of("sh", "-c", "echo out; echo err >&2; exit 3"));

    assertThat(result).isEqualTo(new LocalCommand.Result(3, "out\nerr"));
  }

  @Test
  void aFailureShowsTheLastLines(@TempDir Path directory) {
    Path log = directory.resolve("log");

    assertThatThrownBy(() ->
            LocalCommand.requireLogged(
                LocalCommand.SHORT_TIMEOUT, List.of("sh", "-c", "seq 100; exit 9"), log))
        .isInstanceOfSatisfying(
            LabException.class,
            e ->
                assertThat(e.userMessage().arguments())
                    .containsExactly("sh -c seq 100; exit 9", 9, numbers(71, 100)));
    assertThat(log).content().startsWith("1\n2\n");
  }

  @Test
  void aCommandThatTakesTooLongIsEndedWithItsChildren(@TempDir Path directory) throws Exception {
    Path pid = directory.resolve("pid");
    var result =
        LocalCommand.run(
            Duration.ofSeconds(2),
            List.of("sh", "-c", "sleep 600 & echo $! > '" + pid + "'; wait"));

    assertThat(result.status()).isEqualTo(124);
    long child = Long.parseLong(java.nio.file.Files.readString(pid).strip());
    long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    while (ProcessHandle.of(child).isPresent() && System.nanoTime() < end) {
      Thread.onSpinWait();
    }
    assertThat(ProcessHandle.of(child)).isEmpty();
  }

  @Test
  void aProgramThatIsNotThereIsNamed() {
    assertThatThrownBy(
            () -> LocalCommand.run(LocalCommand.SHORT_TIMEOUT, List.of("futago-no-such-program")))
        .isInstanceOfSatisfying(
            LabException.class,
            e ->
                assertThat(e.userMessage().arguments().getFirst())
                    .isEqualTo("futago-no-such-program"));
  }

  @Test
  void missingToolsAreNamedWithTheLineThatInstallsThem() {
    var missing = Map.of("ssh", 1, "ssh-keygen", 1, "mmdebstrap", 1);

    assertThatThrownBy(() ->
            Prerequisites.requireAll(
                Prerequisites.PACKAGES, "apt-get install ", tool -> !missing.containsKey(tool)))
        .isInstanceOfSatisfying(
            LabException.class,
            e -> {
              assertThat(e.userMessage().arguments())
                  .containsExactly("mmdebstrap, ssh, ssh-keygen");
              assertThat(e.remedy().arguments())
                  .containsExactly("apt-get install mmdebstrap openssh-client");
            });
  }

  private static String numbers(int first, int last) {
    return IntStream.rangeClosed(first, last)
        .mapToObj(String::valueOf)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void findsOnlyTheMachinesOfTheLab() throws Exception {
    process("100", "/usr/bin/qemu-system-x86_64", "-pidfile", "/state/lab/alice.pid", "-daemonize");
    process("101", "qemu-system-x86_64", "-pidfile", "/state/lab/bob.pid");
    process("102", "qemu-system-x86_64", "-pidfile", "/state/other/alice.pid");
    process("103", "vi", "-pidfile", "/state/lab/alice.pid");
    process("104", "qemu-system-x86_64", "-pidfile");
    process("105", "qemu-system-x86_64", "-name", "/state/lab/alice.pid");
    process("106", "");
    process("108", "/images/uml/start", "uml_dir=/state/lab/", "umid=carol");
    process("109", "/images/uml/start", "uml_dir=/state/other/", "umid=carol");
    process("self", "qemu-system-x86_64", "-pidfile", "/state/lab/alice.pid");
    Files.createDirectory(proc.resolve("107"));

    assertThat(new QemuProcesses(proc).find(LAB))
        .isEqualTo(
            Map.of(
                LAB.resolve("alice.pid"),
                100L,
                LAB.resolve("bob.pid"),
                101L,
                LAB.resolve("carol.pid"),
                108L));
  }

  @Test
  void endsAProcessAndWaitsUntilItIsGone() throws Exception {
    Process process = new ProcessBuilder("sleep", "600").start();

    QemuProcesses.kill(process.pid());

    assertThat(process.isAlive()).isFalse();
    QemuProcesses.kill(process.pid());
  }

  private void process(String pid, String... argv) throws Exception {
    Path directory = Files.createDirectory(proc.resolve(pid));
    Files.writeString(directory.resolve("cmdline"), String.join("\0", argv) + "\0");
  }
}
