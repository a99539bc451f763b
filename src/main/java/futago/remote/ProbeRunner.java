package futago.remote;

import futago.command.Facts;
import futago.command.Facts.Answer;
import futago.command.Probe;
import futago.command.ProbeScript;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs probes on a node in a single round trip.
///
/// A probe with an inconclusive answer is run a second time, with tracing. This hides transient
/// failures, and otherwise shows which program failed.
public final class ProbeRunner {
  /// Timeout for rerunning a probe that hung. The rerun only traces where the probe hangs.
  private static final Duration TRACE_TIMEOUT = Duration.ofSeconds(20);

  private final RemoteNode node;
  private final Map<String, Answer> answers = new LinkedHashMap<>();

  private ProbeRunner(RemoteNode node) {
    this.node = node;
  }

  /// Thrown if the node's output cannot be parsed as probe answers, which means that its shell is
  /// broken.
  public static final class NotAnsweredException extends Exception {
    private final transient CommandResult result;

    NotAnsweredException(String node, CommandResult result) {
      super(node + ": " + result.error());
      this.result = result;
    }

    /// The exit status and output of the probe script.
    public CommandResult result() {
      return result;
    }
  }

  /// Runs the probes and returns their answers.
  ///
  /// @param probes the probes, with unique names
  /// @throws RemoteException if the probe script could not be run
  /// @throws NotAnsweredException if the script ran, but its output cannot be parsed
  public static Facts run(List<Probe> probes, RemoteNode node)
      throws RemoteException, InterruptedException, NotAnsweredException {
    var runner = new ProbeRunner(node);
    if (!probes.isEmpty()) {
      runner.runScript(ProbeScript.of(probes));
      runner.retryUnanswered(probes);
    }
    return new Facts(node.name(), runner.answers);
  }

  /// Like {@link #run}, for callers that do not handle unparsable output separately.
  ///
  /// @throws RemoteException if the probe script could not be run, or its output cannot be parsed
  public static Facts runOrFail(List<Probe> probes, RemoteNode node)
      throws RemoteException, InterruptedException {
    try {
      return run(probes, node);
    } catch (NotAnsweredException e) {
      throw new RemoteException(
          node.name(),
          RemoteException.Kind.PROTOCOL,
          Message.of("remote.unreadable", node.name()),
          Message.of("remote.unreadable.cure", e.result().error().strip()),
          e);
    }
  }

  private void runScript(ProbeScript script)
      throws RemoteException, InterruptedException, NotAnsweredException {
    runScript(script, false);
  }

  private void runScript(ProbeScript script, boolean truncates)
      throws RemoteException, InterruptedException, NotAnsweredException {
    List<String> printed = Collections.synchronizedList(new ArrayList<>());
    CommandResult result;
    try {
      result =
          node.run(
              truncates ? script.truncating() : script.run(),
              (stream, line) -> {
                if (stream == OutputListener.Stream.OUT && script.isEnd(line)) {
                  printed.add(line);
                }
              });
    } catch (RemoteException e) {
      if (e.kind() != RemoteException.Kind.DEADLINE_PASSED) {
        throw e;
      }
      handleTimeout(script.probes(), printed.size());
      return;
    }
    Optional<Map<String, Answer>> all = script.answers(result.output(), result.error());
    if (all.isPresent()) {
      answers.putAll(all.get());
    } else if (result.succeeded() && !truncates) {
      runScript(script, true);
    } else if (result.succeeded() && script.probes().size() > 1) {
      // The combined answers exceeded the output limit, so split the script.
      for (ProbeScript half : script.halves()) {
        runScript(half, true);
      }
    } else {
      throw new NotAnsweredException(node.name(), result);
    }
  }

  /// Handles a timeout by marking every probe of the script as timed out, with a trace of the one
  /// that hung. Earlier answers are not trusted, and later probes never ran.
  private void handleTimeout(List<Probe> probes, int answered)
      throws RemoteException, InterruptedException {
    Probe hanging = probes.get(Math.min(answered, probes.size() - 1));
    List<String> trace = Collections.synchronizedList(new ArrayList<>());
    var again = ProbeScript.of(List.of(hanging.traced()));
    try {
      node.run(again.run().within(TRACE_TIMEOUT), (_, line) -> trace.add(line));
    } catch (RemoteException e) {
      if (e.kind() != RemoteException.Kind.DEADLINE_PASSED) {
        throw e;
      }
    }
    Answer none = new Answer(Answer.TIMED_OUT, hanging.name(), String.join("\n", trace));
    probes.forEach(probe -> answers.put(probe.name(), none));
  }

  private void retryUnanswered(List<Probe> probes)
      throws RemoteException, InterruptedException, NotAnsweredException {
    var facts = new Facts(node.name(), answers);
    List<Probe> unanswered =
        probes.stream()
            .filter(probe -> !facts.isAnswered(probe))
            .filter(probe -> facts.of(probe).status() != Answer.TIMED_OUT)
            .map(Probe::traced)
            .toList();
    if (!unanswered.isEmpty()) {
      runScript(ProbeScript.of(unanswered));
    }
  }
}
