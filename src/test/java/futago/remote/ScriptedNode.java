package futago.remote;

import futago.command.Content;
import futago.command.Facts;
import futago.command.Run;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An in-memory node with responses that the test configures. By default, probes answer no,
/// commands succeed without output, and the lock is available.
public final class ScriptedNode implements RemoteNode {
  /// The stubbed behavior of a command.
  public interface Behaviour {
    CommandResult run(Run run, OutputListener output) throws RemoteException, InterruptedException;
  }

  private record Line(String part, Behaviour behaviour) {}

  private static final Pattern QUESTION = Pattern.compile("(?m)^futago_ask (\\S+) ");
  private static final Pattern BOUNDARY = Pattern.compile("(?m)^futago_boundary=(\\S+)$");

  private final String name;
  private final Map<String, Facts.Answer> answers = new ConcurrentHashMap<>();
  private final Map<String, Facts.Answer> once = new ConcurrentHashMap<>();
  private final List<Line> lines = new CopyOnWriteArrayList<>();
  private final List<Run> runs = new CopyOnWriteArrayList<>();

  /// Default output, as on a fresh host, for probes that do not signal "no" through their exit
  /// status.
  private static final Map<String, String> NO =
      Map.ofEntries(
          Map.entry("file", "absent"),
          Map.entry("application", ""),
          Map.entry("packages", ""),
          Map.entry("cib-resources", "."),
          Map.entry("corosync-unread", ""),
          Map.entry("database-cluster", ""),
          Map.entry("debian-database-clusters", ""),
          Map.entry("disk-identity", "1073741824"),
          Map.entry("drbd-adjusted", ""),
          Map.entry("drbd.generations", ""),
          Map.entry("file-system", "none"),
          Map.entry("firewall", ""),
          Map.entry("image-room", ""),
          Map.entry("known-witness", ""),
          Map.entry("link-packets", ""),
          Map.entry("link-port", ""),
          Map.entry("other-addresses", ""),
          Map.entry("other-interfaces", ""),
          Map.entry("second-link", ""),
          Map.entry("services", ""),
          Map.entry("machine", "x86_64"),
          Map.entry("memory-total", ""),
          Map.entry("postgresql-configuration", "end"),
          Map.entry("postgresql-encryption", "unset"),
          Map.entry("full-names", ""),
          Map.entry("applied-spec", "end"),
          Map.entry("futago-version", "end"),
          Map.entry("postgresql-configured", "differs"),
          Map.entry("time-now", "1798116446"));

  private volatile Function<String, Facts.Answer> otherwise = _ -> new Facts.Answer(1, "");
  private volatile Behaviour asked = (run, _) -> answer(run, this::answer);
  private volatile boolean closed;

  /// What the lock script prints about another run's lock, until it is told to break that lock.
  private volatile Optional<String> otherLock = Optional.empty();

  public ScriptedNode(String name) {
    this.name = name;
    on("", 0, "");
  }

  /// Sets the result of a probe.
  public ScriptedNode answers(String question, int status, String output) {
    answers.put(question, new Facts.Answer(status, output));
    return this;
  }

  /// Overrides the result of a probe for its next run only.
  public ScriptedNode answersOnce(String question, int status, String output) {
    once.put(question, new Facts.Answer(status, output));
    return this;
  }

  /// Sets the default result for probes that are not configured.
  public ScriptedNode answersOthers(int status, String output) {
    return answersOthers(_ -> new Facts.Answer(status, output));
  }

  /// Computes the results of the probes that are not configured.
  public ScriptedNode answersOthers(Function<String, Facts.Answer> answers) {
    otherwise = answers;
    return this;
  }

  /// Replaces the handling of all probe batches.
  public ScriptedNode whenAsked(Behaviour behaviour) {
    asked = behaviour;
    return this;
  }

  /// Stubs commands that contain this text. The most recently added match wins.
  public ScriptedNode on(String part, Behaviour behaviour) {
    lines.addFirst(new Line(part, behaviour));
    return this;
  }

  /// Makes commands that contain this text run the callback and succeed.
  public ScriptedNode does(String part, Runnable event) {
    return on(
        part,
        (_, _) -> {
          event.run();
          return new CommandResult(0, "", "");
        });
  }

  /// Sets the exit status and standard error of commands that contain this text.
  public ScriptedNode on(String part, int status, String error) {
    return on(part, (_, _) -> new CommandResult(status, "", error));
  }

  /// Gives the lock to a run on another machine, which has been idle for that long.
  public void lockedByCarol(long idleSeconds) {
    otherLock =
        Optional.of(
            idleSeconds + "\n1-2-3\ncarol\nfar-away\n4711@1\napply\n2026-01-02T03:04:05Z\n");
  }

  /// Returns all commands that ran, including probes.
  public List<Run> runs() {
    return List.copyOf(runs);
  }

  /// Returns the command lines that ran, excluding probes.
  public List<String> commands() {
    return runs.stream().filter(run -> !isQuestion(run)).map(ScriptedNode::line).toList();
  }

  /// Returns the probe names of each batch.
  public List<List<String>> asked() {
    return runs.stream().filter(ScriptedNode::isQuestion).map(ScriptedNode::questions).toList();
  }

  public boolean isClosed() {
    return closed;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public CommandResult run(Run run, OutputListener output)
      throws RemoteException, InterruptedException {
    Optional<CommandResult> lock = FreeLock.answer(run);
    if (lock.isPresent()) {
      return otherLock
          .filter(_ -> run.argv().getLast().isEmpty())
          .map(held -> new CommandResult(0, held, ""))
          .orElse(lock.get());
    }
    runs.add(run);
    if (isQuestion(run)) {
      return asked.run(run, output);
    }
    String command = line(run);
    Line first = lines.stream().filter(line -> command.contains(line.part())).findFirst().get();
    return first.behaviour().run(run, output);
  }

  private Facts.Answer answer(String question) {
    Facts.Answer usual =
        answers.getOrDefault(
            question,
            Optional.ofNullable(NO.get(question.replaceFirst("(?<=^(file|packages)):.*", "")))
                .map(word -> new Facts.Answer(0, word))
                .orElseGet(() -> otherwise.apply(question)));
    return Optional.ofNullable(once.remove(question)).orElse(usual);
  }

  /// Builds the output of a probe batch from the given results.
  public static CommandResult answer(Run run, Function<String, Facts.Answer> answers) {
    Matcher boundary = BOUNDARY.matcher(script(run));
    boundary.find();
    var text = new StringBuilder(boundary.group(1)).append('\n');
    for (String question : questions(run)) {
      Facts.Answer answer = answers.apply(question);
      text.append(answer.output()).append('\n').append(boundary.group(1));
      text.append(' ').append(answer.status()).append(' ').append(question).append('\n');
    }
    return new CommandResult(0, text.toString(), "");
  }

  private static boolean isQuestion(Run run) {
    return BOUNDARY.matcher(script(run)).find();
  }

  /// Returns the names of the probes in a command.
  public static List<String> questions(Run run) {
    return QUESTION.matcher(script(run)).results().map(found -> found.group(1)).toList();
  }

  private static String script(Run run) {
    return run.input() instanceof Content.Text text ? text.text() : "";
  }

  private static String line(Run run) {
    return String.join(" ", run.argv());
  }

  @Override
  public void close() {
    closed = true;
  }
}
