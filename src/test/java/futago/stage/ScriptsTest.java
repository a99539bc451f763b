package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Action;
import futago.command.Content.Confidential;
import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.LocalShell;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.Shell;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.engine.Plan;
import futago.engine.Step;
import futago.operation.build.Plans;
import futago.spec.NodeSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the shell fragments in the plans of both cluster stacks.
class ScriptsTest {
  private static final LocalShell SHELL = new LocalShell("sh", Path.of("/nowhere"));

  /// Templates without the "Written by Futago" header: Heartbeat's key, which is checked by its
  /// size; lines inserted between Futago's markers in a host's file; and scripts that are never
  /// written to disk.
  private static final Set<String> WITHOUT =
      Set.of(
          "el6-heartbeat/authkeys",
          "el6-heartbeat/ha-log.rsyslog",
          "common/ask-switch.sh",
          "common/take-node-name.sh",
          "debian-corosync/keep-addresses.sh");

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"sh", LocalShell.SIMULATED})
  void everyPieceOfShellIsShell(String name) {
    var shell = new LocalShell(name, directory.resolve("kept"));
    Set<String> pieces = pieces();

    assertThat(pieces).hasSizeGreaterThan(100);
    assertThat(pieces)
        .allSatisfy(piece ->
            assertThat(shell.run(Run.asRoot("sh", "-n", "-c", piece)))
                .isEqualTo(new LocalShell.Result(0, "", "")));
  }

  /// The log shows commands on one line so that users can copy them.
  @Test
  void everyPieceStaysShellOnOneLine() {
    var pieces = new LinkedHashSet<String>();
    forEachStep((step, node) ->
        Stream.concat(step.actions(node).stream(), step.conflictCleanup(node).stream())
            .filter(action -> !(action instanceof WaitFor))
            .forEach(action -> collect(action, pieces)));
    pieces.removeIf(piece -> piece.lines().count() < 2);

    assertThat(pieces).hasSizeGreaterThan(15);
    assertThat(pieces)
        .allSatisfy(piece -> {
          String line = Shell.onOneLine(Shell.quote(Run.script(piece).argv()));
          assertThat(line.lines()).as(line).hasSize(1);
          assertThat(line).doesNotContain(" # ", "; do;", "then;", "<<");
          var outer = SHELL.run(Run.asRoot("sh", "-c", "sh() { printf %s \"$2\"; }; " + line));
          assertThat(outer.status()).as(line).isZero();
          assertThat(SHELL.run(Run.asRoot("sh", "-n", "-c", outer.output())))
              .as(line)
              .isEqualTo(new LocalShell.Result(0, "", ""));
        });
  }

  /// Backups of replaced secrets must not be kept. Root must not edit files in directories where
  /// the postgres user could plant symlinks.
  @Test
  void everySecretIsKnownAndTheDatabasesFilesAreItsOwn() {
    forEachStep((step, node) -> {
      for (Action action : step.actions(node)) {
        if (action instanceof WriteFile file && file.content() instanceof Confidential) {
          Path copy = Path.of("/var/lib/futago/backup" + file.path() + ".20261224T193416Z");
          assertThat(FileScripts.oldSecrets().split(" "))
              .anyMatch(each -> copy.getFileSystem().getPathMatcher("glob:" + each).matches(copy));
        }
        if (action instanceof EditFile file) {
          assertThat(file.user()).isEqualTo(file.path().startsWith("/mnt/") ? "postgres" : "root");
        }
      }
    });
  }

  private static Set<String> pieces() {
    var pieces = new LinkedHashSet<String>();
    forEachStep((step, node) -> collect(step, node, pieces));
    return pieces;
  }

  private static void forEachStep(BiConsumer<Step, NodeSpec> what) {
    for (PlanInput input : List.of(StageFixture.input(), TalkFixture.input())) {
      for (Plan plan : List.of(Plans.installation(input), Plans.removal(input, true))) {
        plan.steps().forEach(step -> what.accept(step, input.act()));
      }
    }
  }

  private static void collect(Step step, NodeSpec node, Set<String> pieces) {
    step.probes(node).stream().map(Probe::script).forEach(pieces::add);
    var actions = new ArrayList<>(step.actions(node));
    actions.addAll(step.conflictCleanup(node));
    actions.addAll(step.verification(node));
    actions.forEach(action -> collect(action, pieces));
  }

  private static void collect(Action action, Set<String> pieces) {
    switch (action) {
      case Run run -> add(run, pieces);
      case Reboot reboot -> add(reboot.command(), pieces);
      case WaitFor wait -> add(wait.probe(), pieces);
      case OnlyIf only -> {
        add(only.test(), pieces);
        only.then().forEach(each -> collect(each, pieces));
      }
      case WriteFile _, EditFile _ -> {}
    }
  }

  private static void add(Run run, Set<String> pieces) {
    if (run.isScript()) {
      pieces.add(run.argv().get(2));
    }
  }

  /// Tests the disk probe on each platform. `signature` is the signature found on the disk.
  @ParameterizedTest
  @CsvSource({
    "debian, '', '', blank",
    "debian, ext4 backup, '', holds ext4 backup",
    "debian, '', /home, mounted at /home",
    "debian, '', '\"/dev/sdb1\"', ours attached",
    "el6, '', '', blank",
    "el6, ext4, '', holds ext4",
    "el6, '', '\"/dev/sdb1\"', ours attached",
  })
  void aDiskIsLookedAt(String platform, String signature, String use, String found) {
    PlanInput input = platform.equals("debian") ? StageFixture.input() : TalkFixture.input();
    Step step = TalkFixture.step(input, "drbd.disk");
    String script =
        step.probes(input.act())
            .getFirst()
            .script()
            .replace("[ -b ", "[ -n ")
            .replace("[ -e /proc/drbd ]", ":");
    String stubs =
        """
        readlink() { echo "$2"; }
        drbdsetup() { case '%1$s' in *'"'*) echo 'resource pgsql { disk %1$s; }' ;; *) return 10 ;; esac; }
        lsblk() { echo 'sdb1 part %1$s'; }
        wipefs() { [ -z '%2$s' ] || echo '%2$s'; }
        blkid() { [ -n '%2$s' ] || return 2; echo '%2$s'; }
        """
            .formatted(use, signature);

    assertThat(SHELL.run(Run.script(stubs + script)).output().strip()).isEqualTo(found);
  }

  static Stream<Path> templates() throws Exception {
    Path resources = Path.of("installer-resources");
    Stream<Path> all = Stream.empty();
    for (String directory : List.of("common", "debian-corosync", "el6-heartbeat")) {
      try (Stream<Path> files = Files.list(resources.resolve(directory))) {
        all = Stream.concat(all, files.toList().stream());
      }
    }
    return all.filter(file -> !WITHOUT.contains(resources.relativize(file).toString()));
  }

  @ParameterizedTest
  @MethodSource("templates")
  void saysWhoWroteItAndHowToUndoIt(Path template) throws Exception {
    List<String> lines =
        Files.readAllLines(template).stream().filter(line -> !line.startsWith("#!")).toList();
    assertThat(lines.getFirst()).matches("(#|//) Written by Futago.*");
    assertThat(String.join("\n", lines.subList(0, 2))).contains("To undo: futago remove");
  }
}
