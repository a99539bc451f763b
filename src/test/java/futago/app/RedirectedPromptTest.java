package futago.app;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.context.CliContext;
import futago.cli.context.Prompter;
import futago.command.Secret;
import futago.command.Shell;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Prompts of a real process in a pseudoterminal, which script(1) provides.
@Tag("slow")
class RedirectedPromptTest {
  private static final String PASSWORD = "合言葉 Kanari8";
  private static final String CTRL_C = "\3";
  private static final List<String> QUESTIONS = List.of("Password:", "Continue?");

  @TempDir private Path directory;

  /// The program in the terminal.
  static final class Dialog {
    private Dialog() {}

    public static void main(String[] arguments) {
      CliContext context = Futago.context();
      context.out().println("announcement");
      context.out().println(context.prompter().map(Dialog::ask).orElse("unattended"));
    }

    private static String ask(Prompter prompter) {
      boolean matches =
          prompter.secret(QUESTIONS.getFirst()).orElseThrow().equals(Secret.of(PASSWORD));
      return matches + " " + prompter.line(QUESTIONS.getLast()).orElseThrow();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"| tee log", "> log", "> log 2>&1"})
  void questionsReachTheTerminalAndNotTheOutput(String redirection) throws Exception {
    assertThat(screenAfter(redirection, PASSWORD, "no"))
        .containsOnlyOnce("announcement")
        .contains("Continue?no")
        .doesNotContain("Kanari8");
    assertThat(directory.resolve("log")).hasContent("announcement\ntrue no");
  }

  @ParameterizedTest
  @ValueSource(strings = {"< /dev/null", "< /dev/null | cat", "> log & wait; cat log"})
  void aScriptIsNotPrompted(String redirection) throws Exception {
    assertThat(screenAfter(redirection)).contains("unattended");
  }

  @Test
  void ctrlCAtAPasswordRestoresTheEcho() throws Exception {
    assertThat(screenAfter("> log; stty -a", CTRL_C)).containsPattern("\\secho\\s");
  }

  private String screenAfter(String redirection, String... answers) throws Exception {
    String java =
        Shell.quote(List.of(System.getProperty("java.home") + "/bin/java", Dialog.class.getName()));
    Path screen = directory.resolve("screen");
    var builder =
        new ProcessBuilder(
            "script",
            "-qec",
            (redirection.contains("& wait") ? "set -m; " : "")
                + "trap : INT; env --default-signal=INT "
                + java
                + " "
                + redirection,
            "/dev/null");
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    builder.environment().put("SHELL", "/bin/sh");
    Process terminal =
        builder.directory(directory.toFile()).redirectOutput(screen.toFile()).start();
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    try (Writer keyboard = terminal.outputWriter(StandardCharsets.UTF_8)) {
      for (int index = 0; index < answers.length; index++) {
        while (!Files.readString(screen).contains(QUESTIONS.get(index))) {
          assertThat(System.nanoTime()).as(Files.readString(screen)).isLessThan(deadline);
          Thread.sleep(50);
        }
        keyboard.write(answers[index].equals(CTRL_C) ? CTRL_C : answers[index] + "\n");
        keyboard.flush();
      }
      assertThat(terminal.waitFor(1, TimeUnit.MINUTES)).as("the program has exited").isTrue();
      return Files.readString(screen);
    } finally {
      terminal.destroyForcibly();
    }
  }
}
