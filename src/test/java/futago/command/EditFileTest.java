package futago.command;

import static java.util.regex.Pattern.DOTALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import futago.command.EditFile.Block;
import futago.command.EditFile.Edit;
import futago.command.EditFile.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EditFileTest {
  @TempDir private Path directory;

  private static final String NASTY = "it's \"a\" \\n \\\\ $x `y` % %s & /e/ * 双子 \t| a=b";

  private static final Pattern BLOCK =
      Pattern.compile("block(?: before (\\S+))?(?: (.*))?", DOTALL);
  private static final Pattern SETTING = Pattern.compile("set (\\w+)([ =]+)(.*)");

  static Stream<Arguments> edits() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/command/edits.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> List.of(marked(line).split(" \\| ", -1)))
        .map(row ->
            argumentSet(
                row.getFirst(),
                row.get(1),
                row.get(2),
                row.stream().skip(3).map(EditFileTest::edit).toList()));
  }

  private static Edit edit(String text) {
    Matcher block = BLOCK.matcher(text);
    Matcher setting = SETTING.matcher(text);
    if (block.matches()) {
      return new Block(
          "hosts",
          Objects.requireNonNullElse(block.group(2), ""),
          Objects.requireNonNullElse(block.group(1), ""));
    }
    return setting.matches()
        ? new Setting(setting.group(1), setting.group(2), setting.group(3))
        : new EditFile.Words(text.replace("words ", ""), "exclude", List.of("p*", "q*"));
  }

  @ParameterizedTest
  @MethodSource("edits")
  void edits(String before, String after, List<Edit> edits) throws Exception {
    edits(List.of("dash"), before, after, edits);
  }

  /// Repeats the edits in bash, which is `/bin/sh` on Red Hat systems, and in the simulated shell.
  @Tag("slow")
  @ParameterizedTest
  @MethodSource("edits")
  void editsInOtherShells(String before, String after, List<Edit> edits) throws Exception {
    edits(List.of("bash", LocalShell.SIMULATED), before, after, edits);
  }

  private void edits(List<String> shells, String before, String after, List<Edit> edits)
      throws Exception {
    for (String name : shells) {
      Path path = Files.writeString(directory.resolve("a file " + name), before);
      EditFile edit = new EditFile(path.toString(), edits, false);
      boolean same = before.equals(after);

      assertThat(shell(name).ask(FileScripts.stateOf(edit))).isEqualTo(same ? "same" : "differs");
      LocalShell.Result first = shell(name).run(FileScripts.edit(edit));

      assertThat(first.error()).isEmpty();
      assertThat(path).content().isEqualTo(after);
      assertThat(first.output()).isEqualTo(same ? "unchanged\n" : "changed\n");
      assertThat(shell(name).ask(FileScripts.stateOf(edit))).isEqualTo("same");
      assertThat(shell(name).run(FileScripts.edit(edit)).output()).isEqualTo("unchanged\n");
      assertThat(path).content().isEqualTo(after);
    }
  }

  /// Draws lines from a small pool, so that keys and block markers occur in many combinations.
  @Tag("slow")
  @Test
  void anyFileEditedTwiceIsEditedOnceAndKeepsItsOtherLines() throws Exception {
    var random = new Random(20261123);
    String[] pool = {
      "a = 1", "#a = 1", "# a=2", " a = 7", "a", "ab = 1", "", "x y z", "host all", "#", "a = 7"
    };
    for (int round = 0; round < 20; round++) {
      var lines = new ArrayList<String>();
      for (int i = random.nextInt(8); i > 0; i--) {
        lines.add(pool[random.nextInt(pool.length)]);
      }
      if (random.nextBoolean()) {
        int at = random.nextInt(lines.size() + 1);
        lines.addAll(at, List.of("# futago hosts begin", "old", "# futago hosts end"));
      }
      String before = String.join("\n", lines) + (random.nextBoolean() ? "\n" : "");
      Path path = Files.writeString(directory.resolve("f" + round), before);
      EditFile edit =
          new EditFile(
              path.toString(),
              List.of(set("a", "7"), new Block("hosts", "new\nlines", "^host")),
              false);

      shell("sh").run(FileScripts.edit(edit));
      String once = Files.readString(path);
      assertThat(shell("sh").run(FileScripts.edit(edit)).output()).isEqualTo("unchanged\n");

      assertThat(once).isEqualTo(Files.readString(path));
      assertThat(others(once)).as(before).isEqualTo(others(before));
      assertThat(once.lines().filter("a = 7"::equals)).hasSize(1);
      assertThat(once).contains("# futago hosts begin\nnew\nlines\n# futago hosts end\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", LocalShell.SIMULATED})
  void keepsOwnerModeAndOriginal(String name) throws Exception {
    Path path = Files.writeString(directory.resolve("f"), "one\n");
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-x-w-"));

    shell(name).run(FileScripts.edit(EditFile.block(path.toString(), "hosts", "x")));

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rwxr-x-w-");
    assertThat(Path.of(directory + "/kept/original" + path)).content().isEqualTo("one\n");
  }

  /// A user with write access to the directory could plant a symlink that root would follow.
  @Tag("tools")
  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash"})
  void editsAnotherAccountsFileAsThatAccount(String name) throws Exception {
    assertThat(Path.of("/etc/shadow")).as("run this test as root").isWritable();
    Path path = directory.resolve("theirs/f");
    Path roots = Files.writeString(directory.resolve("roots"), "one\n");
    shell(name)
        .run(
            Run.script(
                """
                cd "$1" && chmod 755 . && mkdir theirs && echo one >theirs/f && chmod 600 theirs/f
                chown -R nobody theirs
                """,
                directory.toString()));
    EditFile edit = new EditFile(path.toString(), List.of(set("a", "7")), false, "nobody");

    assertThat(shell(name).ask(FileScripts.stateOf(edit))).isEqualTo("differs");
    assertThat(shell(name).run(FileScripts.edit(edit)).output()).isEqualTo("changed\n");
    assertThat(shell(name).ask(FileScripts.stateOf(edit))).isEqualTo("same");
    assertThat(shell(name).run(FileScripts.edit(edit)).output()).isEqualTo("unchanged\n");
    assertThat(path).content().isEqualTo("one\na = 7\n");
    assertThat(Files.getOwner(path).getName()).isEqualTo("nobody");
    assertThat(Path.of(directory + "/kept/original" + path)).content().isEqualTo("one\n");

    for (String mode : List.of("rw-------", "rw-r--r--")) {
      Files.setPosixFilePermissions(roots, PosixFilePermissions.fromString(mode));
      Files.delete(path);
      Files.createSymbolicLink(path, roots);
      assertThat(shell(name).run(FileScripts.edit(edit)).status()).isNotZero();
      assertThat(roots).content().isEqualTo("one\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", LocalShell.SIMULATED})
  void makesAMissingFileOnlyWhenToldSo(String name) {
    Path path = directory.resolve("new/f");
    EditFile edit = EditFile.block(path.toString(), "hosts", "x");

    LocalShell.Result refused = shell(name).run(FileScripts.edit(edit));
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.error()).isEqualTo(path + ": no such file\n");
    assertThat(path).doesNotExist();

    assertThat(shell(name).ask(FileScripts.stateOf(edit))).isEqualTo("absent");
    assertThat(shell(name).run(FileScripts.edit(edit.creating())).output()).isEqualTo("changed\n");
    assertThat(path).content().isEqualTo("# futago hosts begin\nx\n# futago hosts end\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", LocalShell.SIMULATED})
  void doesNotGuessWhereABrokenBlockEnds(String name) throws Exception {
    String broken = "a\n# futago hosts begin\nb\n";
    Path path = Files.writeString(directory.resolve("f"), broken);
    EditFile edit = EditFile.block(path.toString(), "hosts", "x");

    LocalShell.Result result = shell(name).run(FileScripts.edit(edit));

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.error()).contains("hosts", "line 2");
    assertThat(path).content().isEqualTo(broken);
    try (var files = Files.list(directory)) {
      assertThat(files).containsExactly(path);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", LocalShell.SIMULATED})
  void removesABlockAndForgetsAFileThatIsAsItWas(String name) throws Exception {
    Path path = Files.writeString(directory.resolve("f"), "one\ntwo");
    Path original = Path.of(directory + "/kept/original" + path);
    Run remove = FileScripts.removeBlock(path.toString(), "hosts");
    shell(name)
        .run(
            FileScripts.edit(
                new EditFile(path.toString(), List.of(new Block("hosts", "x", "^two")), false)));
    assertThat(original).exists();

    assertThat(shell(name).run(remove).output()).isEqualTo("changed\n");

    assertThat(path).content().isEqualTo("one\ntwo");
    assertThat(original).doesNotExist();
    assertThat(shell(name).run(remove).output()).isEqualTo("unchanged\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", LocalShell.SIMULATED})
  void removesABlockFromAFileThatOthersChangedSince(String name) throws Exception {
    Path path = Files.writeString(directory.resolve("f"), "one\n");
    shell(name).run(FileScripts.edit(EditFile.block(path.toString(), "hosts", "x")));
    Files.writeString(path, Files.readString(path) + "mine\n");

    shell(name).run(FileScripts.removeBlock(path.toString(), "hosts"));

    assertThat(path).content().isEqualTo("one\nmine\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", LocalShell.SIMULATED})
  void removesTheFileThatTheBlockMade(String name) {
    Path path = directory.resolve("f");
    shell(name).run(FileScripts.edit(EditFile.block(path.toString(), "hosts", "x").creating()));

    assertThat(shell(name).run(FileScripts.removeBlock(path.toString(), "hosts")).output())
        .isEqualTo("changed\n");
    assertThat(path).doesNotExist();
    assertThat(shell(name).run(FileScripts.removeBlock(path.toString(), "hosts")).output())
        .isEqualTo("unchanged\n");
  }

  private LocalShell shell(String name) {
    return new LocalShell(name, directory.resolve("kept"));
  }

  /// Returns the lines that no edit is allowed to change.
  private static List<String> others(String content) {
    return content
        .replaceAll("(?s)# futago hosts begin\n.*?# futago hosts end\n?", "")
        .lines()
        .filter(line -> !line.matches("[ #]*a *=.*"))
        .toList();
  }

  private static Setting set(String key, String value) {
    return new Setting(key, " = ", value);
  }

  private static String marked(String text) {
    return text.replace("\\n", "\n")
        .replace("\\r", "\r")
        .replace("<hosts>", "# futago hosts begin\n")
        .replace("</hosts>", "# futago hosts end\n")
        .replace("NASTY", NASTY);
  }
}
