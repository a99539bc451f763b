package futago.cli;

import static org.assertj.core.api.Assertions.assertThat;

import futago.remote.RemoteException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Sets up the hosts, files and environment of a {@link CommandCase}.
///
/// - `alice answers PROBE = STATUS OUTPUT` and `alice runs COMMAND = STATUS ERROR` stub a host. A
///   substring of the command is enough, and `both` means both hosts. `<FILE` reads the output from
///   a test resource, with `NODE` replaced by the host name.
/// - `alice is UNREACHABLE`, or any other {@link RemoteException.Kind}, makes connecting fail.
/// - `Futago contacts nobody` fails the test on any connection attempt.
/// - `Futago ages DAYS` advances the clock.
/// - `~/cluster.json describes two nodes` writes a spec without a third machine.
/// - `NAME = VALUE` sets an environment variable.
/// - `~/FILE holds TEXT` writes a file, and `~/FILE changes TEXT => TEXT` edits it.
final class CommandPlace {
  private final Path home;
  private final TestCli cli;
  private final Map<String, RemoteException> away = new HashMap<>();

  CommandPlace(Path home, TestCli cli) {
    this.home = home;
    this.cli = cli;
  }

  /// Applies a setup line, given as its first two words and the remainder.
  void prepare(String... words) throws IOException {
    String text = words[2].replace("\\n", "\n");
    String[] sides = text.split(" =>?(?: |$)", 2);
    switch (words[1]) {
      case "=" -> cli.environment.put(words[0], text.replace("~", home.toString()));
      case "holds" -> Files.writeString(file(words[0]), text);
      case "describes" -> cli.example();
      case "changes" -> {
        String before = Files.readString(file(words[0]));
        assertThat(before).contains(sides[0]);
        Files.writeString(file(words[0]), before.replace(sides[0], sides[1]));
      }
      case "is" -> {
        away.put(words[0], TestCli.trouble(words[0], RemoteException.Kind.valueOf(words[2])));
        cli.connector = cli.failing(away.values().toArray(RemoteException[]::new));
      }
      case "ages" ->
          cli.clock = Clock.offset(cli.clock, Duration.ofDays(Integer.parseInt(words[2])));
      case "contacts" ->
          cli.connector =
              (node, _, _) -> {
                throw new AssertionError("contacted " + node.name());
              };
      case "answers", "runs" -> {
        String[] answer = (sides[1] + " ").split(" ", 2);
        int status = Integer.parseInt(answer[0]);
        for (String host : words[0].equals("both") ? cli.hosts.keySet() : List.of(words[0])) {
          if (words[1].equals("answers")) {
            cli.hosts.get(host).answers(sides[0], status, answered(host, answer[1].strip()));
          } else {
            cli.hosts.get(host).on(sides[0], status, answer[1].strip());
          }
        }
      }
      default -> throw new IllegalArgumentException(String.join(" ", words));
    }
  }

  private static String answered(String host, String text) throws IOException {
    return text.startsWith("<")
        ? Files.readString(Path.of("src/test/resources", text.substring(1).replace("NODE", host)))
        : text;
  }

  /// Resolves a name that starts with `~/` against the test's home directory.
  Path file(String name) {
    assertThat(name).startsWith("~/");
    return home.resolve(name.substring(2));
  }
}
