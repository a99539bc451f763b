package futago.engine;

import futago.command.Action;
import futago.command.Content;
import futago.command.EditFile;
import futago.command.OnlyIf;
import futago.command.Reboot;
import futago.command.Run;
import futago.command.Secret;
import futago.command.WaitFor;
import futago.command.WriteFile;
import futago.remote.CommandResult;
import futago.spec.FenceSecretMask;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.text.TerminalText;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Sanitizes text from a remote host before it is displayed or stored. Removes terminal control
/// characters and masks every secret of the plan, in case a command prints one.
public final class Masker {
  /// Masking a shorter secret would garble ordinary text, and the gaps would reveal the secret.
  private static final int SHORTEST = 4;

  /// The minimum length for a line of a multiline secret. Shorter lines also occur in ordinary
  /// text.
  private static final int SHORTEST_LINE = 8;

  private static final int LONGEST_ARGUMENT = 4096;

  private final List<String> secrets;
  private final FenceSecretMask fenceOptions;

  Masker(Collection<Secret> secrets) {
    this(secrets, new FenceSecretMask(List.of()));
  }

  private Masker(Collection<Secret> secrets, FenceSecretMask fenceOptions) {
    this.fenceOptions = fenceOptions;
    this.secrets =
        secrets.stream()
            .flatMap(Masker::recognizable)
            .distinct()
            // Longest first, because one secret can contain another.
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
  }

  private static Stream<String> recognizable(Secret secret) {
    List<String> lines =
        new String(secret.reveal(), StandardCharsets.UTF_8).lines().map(String::strip).toList();
    int shortest = lines.size() == 1 ? SHORTEST : SHORTEST_LINE;
    return lines.stream().filter(line -> line.length() >= shortest);
  }

  /// Creates a masker for all secrets in the plan's actions, plus the given ones.
  public static Masker of(Plan plan, Set<Secret> others) {
    Set<Secret> secrets = new HashSet<>(others);
    for (Step step : plan.steps()) {
      for (NodeSpec node : plan.nodesOf(step)) {
        Stream.concat(step.conflictCleanup(node).stream(), step.actions(node).stream())
            .flatMap(Masker::secretsOf)
            .forEach(secrets::add);
      }
    }
    FenceSecretMask fenceOptions = FenceSecretMask.of(plan.spec());
    secrets.addAll(fenceOptions.secrets());
    return new Masker(secrets, fenceOptions);
  }

  private static Stream<Secret> secretsOf(Action action) {
    return switch (action) {
      case Run run -> secretOf(run.input());
      case WriteFile file -> secretOf(file.content());
      case EditFile _, Reboot _ -> Stream.empty();
      case WaitFor wait -> secretOf(wait.probe().input());
      case OnlyIf onlyIf ->
          Stream.concat(
              secretOf(onlyIf.test().input()), onlyIf.then().stream().flatMap(Masker::secretsOf));
    };
  }

  private static Stream<Secret> secretOf(Content content) {
    return switch (content) {
      case Content.Text _, Content.LocalFile _, Content.HostFile _ -> Stream.empty();
      case Content.Confidential confidential -> Stream.of(confidential.secret());
    };
  }

  /// Sanitizes a single line.
  public String line(String line) {
    // Remove escape sequences first, because one inside a secret would prevent a match.
    String masked = fenceOptions.text(TerminalText.clean(line));
    for (String secret : secrets) {
      masked = masked.replace(secret, Secret.MASK);
    }
    return masked;
  }

  /// Sanitizes multiline text and drops a trailing line break.
  String text(String text) {
    return text.lines().map(this::line).collect(Collectors.joining("\n"));
  }

  /// Sanitizes the output of a command.
  CommandResult result(CommandResult result) {
    return new CommandResult(result.status(), text(result.output()), text(result.error()));
  }

  /// Sanitizes the arguments of a message, which might come from a node.
  Message message(Message message) {
    return new Message(message.key(), message.arguments().stream().map(this::argument).toList());
  }

  private Object argument(Object argument) {
    return switch (argument) {
      // Truncate after masking, because half a secret would not be recognized.
      case String text -> truncate(text(text));
      case Message nested -> message(nested);
      default -> argument;
    };
  }

  /// Truncates a message argument, because output from a node can be arbitrarily long.
  private static String truncate(String text) {
    if (text.length() <= LONGEST_ARGUMENT) {
      return text;
    }
    return text.substring(0, LONGEST_ARGUMENT) + "…";
  }

  /// Sanitizes the text in the result of a step's check.
  StepState state(StepState state) {
    return switch (state) {
      case StepState.Satisfied satisfied ->
          new StepState.Satisfied(satisfied.found().map(this::message));
      case StepState.Missing missing -> new StepState.Missing(message(missing.why()));
      case StepState.Conflict conflict ->
          new StepState.Conflict(message(conflict.found()), line(conflict.subject()));
    };
  }

  /// Returns the sanitized display form of an action.
  ShownAction shown(Action action) {
    return switch (ShownAction.of(action)) {
      case ShownAction.Command command ->
          new ShownAction.Command(command.user(), text(command.line()), command.brief());
      case ShownAction.Write write -> write;
      case ShownAction.Edit edit -> edit;
      case ShownAction.Wait wait -> new ShownAction.Wait(message(wait.what()));
      case ShownAction.Condition condition ->
          new ShownAction.Condition(message(condition.condition()));
    };
  }
}
