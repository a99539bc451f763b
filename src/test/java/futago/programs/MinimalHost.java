package futago.programs;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.command.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A copy of the minimal Debian 13 that CI installs. It has no kernel, and starts no service.
record MinimalHost(Path root) implements AutoCloseable {
  private static final Path ORIGINAL = Path.of("/var/cache/futago/minimal");
  private static final List<String> PATH = List.of("/usr/local/sbin", "/usr/sbin", "/usr/bin");

  /// Scripts call these programs through a variable with the directory.
  private static final String POSTGRESQL = "/usr/lib/postgresql/17/bin";

  /// The mounts end with the private mount namespace.
  private static final String ENTER =
      """
      mount -t proc proc "$0/proc" && mount -t sysfs -o ro sysfs "$0/sys" &&
        exec chroot "$0" env -i PATH=%s LC_ALL=C "$@"
      """
          .formatted(String.join(":", PATH));

  static MinimalHost in(Path root) throws Exception {
    assertThat(ORIGINAL.resolve("complete")).as("run .ci/run programs").exists();
    var host = new MinimalHost(root);
    assertThat(host.execute(List.of("cp", "-a", ORIGINAL.toString(), root.toString())).status())
        .isZero();
    Path policy = Files.writeString(root.resolve("usr/sbin/policy-rc.d"), "#!/bin/sh\nexit 101\n");
    assertThat(policy.toFile().setExecutable(true)).isTrue();
    Files.writeString(root.resolve("etc/dpkg/dpkg.cfg.d/unsafe-io"), "force-unsafe-io\n");
    return host;
  }

  /// @param program a name, or an absolute path
  boolean has(String program) {
    Stream<String> paths =
        program.startsWith("/")
            ? Stream.of(program)
            : Stream.concat(PATH.stream(), Stream.of(POSTGRESQL)).map(each -> each + "/" + program);
    return paths.anyMatch(path -> Files.exists(file(path), LinkOption.NOFOLLOW_LINKS));
  }

  Path file(String path) {
    return root.resolve(path.substring(1));
  }

  /// Runs a command of the package manager, with this machine's network.
  void install(Run command) throws Exception {
    Facts.Answer result = enter(List.of(), command.argv());
    assertThat(result.status()).as(result.output() + result.error()).isZero();
  }

  /// Runs a command without any network.
  Facts.Answer run(String... argv) throws Exception {
    return enter(List.of("--net"), List.of(argv));
  }

  /// JUnit would warn about each absolute symbolic link.
  @Override
  public void close() throws IOException {
    new ProcessBuilder("rm", "-rf", "--one-file-system", root.toString()).start().onExit().join();
  }

  private Facts.Answer enter(List<String> namespaces, List<String> argv) throws Exception {
    var command =
        new ArrayList<>(List.of("unshare", "--mount", "--uts", "--ipc", "--pid", "--kill-child"));
    command.addAll(namespaces);
    command.addAll(List.of("sh", "-c", ENTER, root.toString()));
    command.addAll(argv);
    return execute(command);
  }

  private Facts.Answer execute(List<String> argv) throws IOException, InterruptedException {
    Path error = Path.of(root + ".error");
    Process process = new ProcessBuilder(argv).redirectError(error.toFile()).start();
    process.getOutputStream().close();
    String output = process.inputReader().readAllAsString();
    return new Facts.Answer(process.waitFor(), output.strip(), Files.readString(error));
  }
}
