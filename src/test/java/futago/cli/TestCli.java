package futago.cli;

import futago.cli.context.CliContext;
import futago.cli.context.Interrupts;
import futago.cli.context.Prompter;
import futago.cli.context.Window;
import futago.command.Secret;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.ScriptedNode;
import futago.remote.ssh.NodeConnector;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.text.Message;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs CLI commands in the test's own process.
public final class TestCli {
  /// The exit status and output of a command.
  public record Result(int status, String out, String err) {}

  public final Map<String, String> environment = new HashMap<>();
  public final Map<String, ScriptedNode> hosts =
      new HashMap<>(Map.of("alice", host("alice"), "bob", host("bob")));
  public final List<String> questions = new ArrayList<>();
  public final List<List<String>> programs = new ArrayList<>();
  public NodeConnector connector = (node, _, _) -> hosts.get(node.name());
  Window window = (_, _) -> Optional.of(Message.of("cli.window.no-display"));
  public Interrupts interrupts = Interrupts.NONE;
  Locale locale = Locale.ENGLISH;
  public String input = "";

  /// Runs while a prompt is open.
  public Runnable duringPrompt = () -> {};

  public Clock clock = Clock.systemUTC();
  private final Path home;
  private Optional<Deque<String>> typed = Optional.empty();

  public TestCli(Path home) {
    this.home = home;
  }

  /// Writes the example of `init` as `cluster.json`, edited for only two nodes. Debian is 12.
  ///
  /// @return its path
  public String example(String... options) throws IOException {
    String[] words = Stream.concat(Stream.of("init"), Stream.of(options)).toArray(String[]::new);
    ClusterSpec pair = ExampleSpec.template(platformOf(run(words).out()));
    return Files.writeString(home.resolve("cluster.json"), SpecWriter.write(pair)).toString();
  }

  private static PlatformName platformOf(String json) throws IOException {
    try {
      return SpecReader.parse(json).platform().orElseThrow();
    } catch (InvalidSpecException e) {
      throw new IOException(e);
    }
  }

  /// Returns a host that is ready for installation and prints a line for every command.
  public static ScriptedNode host(String name) {
    return new ScriptedNode(name)
        .answers("disk:/dev/sdb1", 0, "blank")
        .answers("is-root", 0, "")
        .answers("wireguard-supported", 0, "")
        .answers("data-disk-bytes", 0, "1073741824")
        .answers("uname", 0, name)
        .answers("os-release", 0, "ID=debian\nVERSION_ID=\"12\"\nPRETTY_NAME=\"Debian 12\"")
        .on(
            "",
            (run, output) -> {
              output.line(OutputListener.Stream.OUT, "output of " + run.argv().getFirst());
              return new CommandResult(0, "", "");
            });
  }

  /// Makes the terminal interactive, and answers one prompt with each of these lines.
  public TestCli typing(String... lines) {
    typed = Optional.of(new ArrayDeque<>(List.of(lines)));
    return this;
  }

  public Result run(String... arguments) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    int status =
        FutagoCommand.run(
            context(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8)),
            arguments);
    return new Result(
        status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  public CliContext context(PrintStream out, PrintStream err) {
    return new CliContext(
        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
        out,
        err,
        environment,
        typed.map(this::prompter),
        Optional.empty(),
        locale,
        clock,
        home,
        connector,
        interrupts,
        (argv, _) -> {
          programs.add(argv);
          return 7;
        },
        window);
  }

  private Prompter prompter(Deque<String> lines) {
    return new Prompter() {
      @Override
      public Optional<Secret> secret(String question) {
        return line(question).map(Secret::of);
      }

      @Override
      public Optional<String> line(String question) {
        questions.add(question);
        duringPrompt.run();
        return Optional.ofNullable(lines.poll());
      }
    };
  }

  /// Creates a connection failure of the given kind.
  public static RemoteException trouble(String node, RemoteException.Kind kind) {
    return new RemoteException(
        node,
        kind,
        Message.of("remote.unknown-host", node, "h", "22"),
        Message.of("remote.unknown-host.cure", node),
        null);
  }

  /// Returns a connector that throws these failures for their nodes and connects to the others.
  public NodeConnector failing(RemoteException... failures) {
    return (node, _, _) -> {
      for (RemoteException failure : failures) {
        if (failure.node().equals(node.name())) {
          throw failure;
        }
      }
      return hosts.get(node.name());
    };
  }
}
