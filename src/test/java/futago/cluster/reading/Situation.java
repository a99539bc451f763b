package futago.cluster.reading;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.command.Facts.Answer;
import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.ScriptedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// A cluster described in a golden file: a captured state plus changes, one per line. Each change
/// starts with `alice:`, `bob:` or `both:`, followed by one of:
///
/// - `silent`: the node does not respond
/// - `shows STATE`: the node replays another captured state
/// - `mirrored`: the node replays its peer's output, with the node names swapped
/// - `QUESTION = TEXT`: sets the output of the named probe
/// - `TEXT -> TEXT`: replaces text, which must occur in the node's output
///
/// `@FILE` in place of a text reads that file, relative to `src/test/resources/cluster`.
///
/// @param stack the directory of the captures
/// @param state the name of the captured state
/// @param changes the change lines
public record Situation(String stack, String state, List<String> changes) {
  public static final String EL6 = "pacemaker-1.0.13";

  private static final Path FILES = Path.of("src/test/resources/cluster");

  /// Parses a description whose first line names the stack and state.
  public static Situation of(List<String> lines) {
    String[] first = lines.getFirst().split(" ", 2);
    return new Situation(first[0], first[1], lines.subList(1, lines.size()));
  }

  /// Returns the status that `ClusterReader` reads from these nodes.
  public ClusterStatus status() {
    CapturedNode alice = node("alice");
    CapturedNode bob = node("bob");
    return stack.equals(EL6) ? Example.el6(alice, bob) : Example.status(alice, bob);
  }

  /// Returns a node that answers probes as described. Other commands succeed without output.
  public CapturedNode node(String name) {
    return new CapturedNode(name, Map.of()).whenAsked(run -> answer(name, run));
  }

  private CommandResult answer(String name, Run run) throws RemoteException {
    Function<String, Answer> answers = captured(name, state);
    var said = new HashMap<String, String>();
    Function<String, String> edits = Function.identity();
    var replacements = new ArrayList<String>();
    var replacedTexts = new ArrayList<String>();
    for (String line : changes) {
      String change = line.replaceFirst("^(both|" + name + "): ", "");
      if (change.equals(line)) {
        continue;
      }
      if (change.equals("silent")) {
        throw CapturedNode.unreachable(name);
      } else if (change.startsWith("shows ")) {
        answers = captured(name, change.substring("shows ".length()));
      } else if (change.equals("mirrored")) {
        answers = captured(name.equals("bob") ? "alice" : "bob", state);
        edits = edits.andThen(Situation::mirrored);
      } else if (change.contains(" -> ")) {
        String[] parts = change.split(" -> ", -1);
        edits =
            edits.andThen(text -> {
              if (text.contains(text(parts[0]))) {
                replacedTexts.add(change);
              }
              return text.replace(text(parts[0]), text(parts[1]));
            });
        replacements.add(change);
      } else {
        String[] parts = change.split(" = ", 2);
        said.put(parts[0], text(parts[1]));
      }
    }
    Function<String, Answer> usual = answers;
    Function<String, Answer> given =
        question ->
            said.containsKey(question) ? new Answer(0, said.get(question)) : usual.apply(question);
    Function<String, String> edited = edits;
    if (!ScriptedNode.questions(run).contains("drbd.running")) {
      // Derive the results of the client check and the scheduler probe from the edited state.
      Function<String, Answer> changed =
          given.andThen(answer -> new Answer(answer.status(), edited.apply(answer.output())));
      return ScriptedNode.answer(run, CapturedEvidence.completing(name, changed));
    }
    String output = edited.apply(ScriptedNode.answer(run, given).output());
    assertThat(replacedTexts).as("changes that found their text").containsAll(replacements);
    return new CommandResult(0, output, "");
  }

  private Function<String, Answer> captured(String name, String shown) {
    return stack.equals(EL6)
        ? El6Answers.of(name, shown)::answer
        : question -> CapturedNode.captured(stack, shown, name, question);
  }

  private static String mirrored(String text) {
    return text.replace("alice", "ALICE").replace("bob", "alice").replace("ALICE", "bob");
  }

  private static String text(String given) {
    if (!given.startsWith("@")) {
      return given.translateEscapes();
    }
    try {
      return Files.readString(FILES.resolve(given.substring(1)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
