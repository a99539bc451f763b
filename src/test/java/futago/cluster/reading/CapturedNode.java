package futago.cluster.reading;

import futago.command.Facts;
import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteException;
import futago.remote.ScriptedNode;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/// A node that replays output captured from a real node. A stubbed command can change its state.
public final class CapturedNode extends PassingNode {
  private static final Facts.Answer UNKNOWN = new Facts.Answer(1, "");

  private static final Map<String, String> FILES =
      Map.of(
          "crm_mon.xml", "crm_mon.xml",
          "crm_mon.text", "crm_mon.txt",
          "constraints", "constraints.xml",
          "proc.drbd", "proc-drbd.txt",
          "drbd.generations", "generations.txt",
          "parted", "parted.txt",
          "drbd.running", "drbd-settings.txt");

  /// The stubbed behavior of a probe batch or command.
  public interface Behaviour {
    CommandResult run(Run run) throws RemoteException, InterruptedException;
  }

  private final ScriptedNode script;
  private final Map<String, String> said = new ConcurrentHashMap<>();

  private CapturedNode(ScriptedNode script) {
    super(script);
    this.script = script;
  }

  public CapturedNode(String name, String stack, String state) {
    this(new ScriptedNode(name));
    shows(stack, state);
  }

  /// Creates a node with the given results by probe name. Other probes fail.
  public CapturedNode(String name, Map<String, Facts.Answer> answers) {
    this(new ScriptedNode(name));
    shows(answers);
  }

  /// Switches to another captured state.
  public CapturedNode shows(String stack, String state) {
    return whenAsked(run -> answer(run, stack, state));
  }

  /// Replaces the probe results.
  public CapturedNode shows(Map<String, Facts.Answer> answers) {
    return whenAsked(run ->
        ScriptedNode.answer(
            run,
            CapturedEvidence.completing(
                name(), question -> answers.getOrDefault(question, UNKNOWN))));
  }

  /// Overrides a probe's output in every captured state.
  public CapturedNode says(String question, String answer) {
    said.put(question, answer);
    return this;
  }

  /// Lets the node report its operating system, which the captures lack.
  public CapturedNode runsDebian12() {
    return says("os-release", "ID=debian\nVERSION_ID=\"12\"").says("machine", "x86_64");
  }

  /// Replaces the handling of all probe batches.
  public CapturedNode whenAsked(Behaviour behaviour) {
    script.whenAsked((run, _) -> behaviour.run(run));
    return this;
  }

  /// Prints this many lines of an answer, one every 50 ms, and then hangs.
  CapturedNode printsAndHangs(int lines) {
    script.whenAsked((_, output) -> {
      for (int line = 0; line < lines; line++) {
        output.line(OutputListener.Stream.OUT, "part of the answer");
        Thread.sleep(50);
      }
      new CountDownLatch(1).await();
      throw unreachable(name());
    });
    return this;
  }

  /// Makes the node unreachable.
  public CapturedNode dies() {
    return whenAsked(_ -> {
      throw unreachable(name());
    });
  }

  /// Blocks probes until the latch is released, then reports the healthy state.
  CapturedNode answersAfter(CountDownLatch release) {
    return whenAsked(run -> {
      release.await();
      return answer(run, Captures.DEBIAN_12, "healthy");
    });
  }

  /// Sets the result of commands that contain this text. Other commands succeed without output.
  public CapturedNode gives(String part, CommandResult result) {
    return does(part, _ -> result);
  }

  /// Like `gives`, but also sends the output to the listener line by line.
  public CapturedNode prints(String part, CommandResult result) {
    script.on(
        part,
        (_, output) -> {
          result.output().lines().forEach(line -> output.line(OutputListener.Stream.OUT, line));
          return result;
        });
    return this;
  }

  /// Makes commands that contain this text run the callback and succeed.
  public CapturedNode takes(String part, Runnable meanwhile) {
    return does(
        part,
        _ -> {
          meanwhile.run();
          return new CommandResult(0, "", "");
        });
  }

  /// Stubs commands that contain this text.
  public CapturedNode does(String part, Behaviour behaviour) {
    script.on(part, (run, _) -> behaviour.run(run));
    return this;
  }

  void lockedByCarol(long idleSeconds) {
    script.lockedByCarol(idleSeconds);
  }

  /// Stubs all commands, including probes.
  public CapturedNode whenRun(Behaviour behaviour) {
    return whenAsked(behaviour).does("", behaviour);
  }

  /// Returns all commands that ran, including probes.
  public List<Run> commands() {
    return script.runs();
  }

  /// Returns the status polls, excluding the client check and the scheduler probe.
  List<Run> polls() {
    return commands().stream()
        .filter(run ->
            ScriptedNode.questions(run).stream()
                .noneMatch(name -> name.matches("takeover|client\\..*")))
        .toList();
  }

  /// Returns the first line of each command that ran, excluding probes.
  public List<String> did() {
    return script.commands().stream().map(line -> line.lines().findFirst().orElse("")).toList();
  }

  /// Returns the command line of every command that ran.
  public List<String> ran() {
    return commands().stream().map(run -> String.join(" ", run.argv())).toList();
  }

  public boolean isClosed() {
    return script.isClosed();
  }

  @Override
  public CommandResult run(Run run, OutputListener output)
      throws RemoteException, InterruptedException {
    return script.run(run, output);
  }

  public CommandResult answer(Run run, String stack, String state) {
    return ScriptedNode.answer(
        run,
        CapturedEvidence.completing(
            name(),
            question ->
                said.containsKey(question)
                    ? new Facts.Answer(0, said.get(question))
                    : captured(stack, state, name(), question)));
  }

  /// Returns a node's probe result in a captured state.
  static Facts.Answer captured(String stack, String state, String node, String question) {
    return Captures.find(stack, state, node + "." + FILES.get(question))
        .filter(text -> !text.isEmpty())
        .map(text -> new Facts.Answer(0, text))
        .orElse(UNKNOWN);
  }

  /// Returns the output of the healthy state with one string replaced.
  public CommandResult answerWith(Run run, String original, String other) {
    String healthy = answer(run, Captures.DEBIAN_12, "healthy").output();
    if (!healthy.contains(original) && ScriptedNode.questions(run).contains("proc.drbd")) {
      throw new AssertionError("nothing to replace");
    }
    return new CommandResult(0, healthy.replace(original, other), "");
  }

  public static RemoteException unreachable(String node) {
    return new RemoteException(
        node,
        RemoteException.Kind.UNREACHABLE,
        Message.of("remote.timed-out", node, node, "22"),
        Message.of("remote.timed-out.cure", node, node, "22"),
        null);
  }
}
