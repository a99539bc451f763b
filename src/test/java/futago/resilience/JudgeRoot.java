package futago.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.spec.NodeSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// A Debian chroot with the real programs that validate Futago's output. No services start
/// automatically. Each command has its own mount namespace.
///
/// @param directory the chroot's location, from `-Dfutago.judges.root`
/// @param node the node that the commands run on, if that matters
record JudgeRoot(Path directory, Optional<NodeSpec> node) {
  private static final String BECOME_NODE =
      """
      hostname "$1" && ip link set lo up && ip address replace "$2" dev lo && shift 2 && exec "$@"
      """;

  /// `initdb` runs only if the data directory is on a mounted file system.
  private static final String ENTER =
      """
      set -e
      root=$1
      shift
      mount --rbind /dev "$root/dev"
      mount -t proc proc "$root/proc"
      mkdir -p "$root/mnt/pgsql-data"
      mount --bind "$root/mnt/pgsql-data" "$root/mnt/pgsql-data"
      exec chroot "$root" "$@"
      """;

  /// A program's exit status and output.
  record Verdict(int status, String out, String error) {}

  static JudgeRoot given() {
    String root = System.getProperty("futago.judges.root", "");
    assertThat(Path.of(root, "usr/sbin/corosync")).as("-Dfutago.judges.root").exists();
    return new JudgeRoot(Path.of(root).toAbsolutePath(), Optional.empty());
  }

  /// Returns the chroot with that node's host name and address, in a network namespace of its own.
  JudgeRoot on(NodeSpec host) {
    return new JudgeRoot(directory, Optional.of(host));
  }

  /// Wraps a command so that it runs as root in the chroot.
  private List<String> inside(List<String> argv) {
    var words = new ArrayList<String>();
    node.ifPresent(host ->
        words.addAll(
            List.of(
                "unshare",
                "--uts",
                "--net",
                "sh",
                "-c",
                BECOME_NODE,
                "sh",
                host.name(),
                host.address())));
    words.addAll(List.of("unshare", "--mount", "sh", "-c", ENTER, "sh", directory.toString()));
    words.addAll(argv);
    return words;
  }

  Verdict run(List<String> argv, Map<String, String> environment, byte[] input) throws Exception {
    Path out = Files.createTempFile("judge", ".out");
    Path error = Files.createTempFile("judge", ".err");
    try {
      var builder =
          new ProcessBuilder(inside(argv))
              .redirectOutput(out.toFile())
              .redirectError(error.toFile());
      builder.environment().clear();
      builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
      builder.environment().put("LC_ALL", "C");
      builder.environment().put("HOME", "/root");
      // Without a kernel module, drbdadm would expect the syntax of DRBD 9.
      builder.environment().put("DRBD_DRIVER_VERSION_OVERRIDE", "8.4.11");
      builder.environment().putAll(environment);
      Process process = builder.start();
      try (OutputStream in = process.getOutputStream()) {
        in.write(input);
      } catch (IOException e) {
        // The program exited without reading all of its input.
      }
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("it hangs: " + argv).isTrue();
      return new Verdict(
          process.exitValue(),
          Files.readString(out, StandardCharsets.UTF_8),
          Files.readString(error, StandardCharsets.UTF_8));
    } finally {
      Files.delete(out);
      Files.delete(error);
    }
  }

  Verdict run(String... argv) throws Exception {
    return run(List.of(argv), Map.of(), new byte[0]);
  }

  /// Performs an action as a run would on a node.
  void perform(Action action) throws Exception {
    Run run =
        switch (action) {
          case Run command -> command;
          case WriteFile file -> FileScripts.write(file);
          case EditFile file -> FileScripts.edit(file);
          case WaitFor _, OnlyIf _, Reboot _ ->
              throw new IllegalArgumentException(action.toString());
        };
    Verdict verdict = run(Shell.argvForRoot(run), Map.of(), run.input().bytes());
    assertThat(verdict.status())
        .as(run.argv() + "\n" + verdict.out() + verdict.error())
        .matches(status -> run.succeedsWith().contains(status));
  }

  /// Resolves an absolute path inside the chroot.
  Path file(String path) {
    return directory.resolve(path.substring(1));
  }
}
