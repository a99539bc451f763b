package futago.command;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs many {@link Probe}s on a node as one command. The probes are sent on standard input to
/// avoid command-line length limits. Each answer ends with a line that contains a random boundary,
/// so output cannot forge it.
///
/// @param probes the probes, with unique names
/// @param boundary the random boundary token
public record ProbeScript(List<Probe> probes, String boundary) {
  /// The size in bytes to which [#truncating] cuts an answer.
  public static final int LONGEST_ANSWER = 256 * 1024;

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final SecureRandom RANDOM = new SecureRandom();

  public ProbeScript {
    probes = List.copyOf(probes);
  }

  /// Creates a script with a new random boundary.
  public static ProbeScript of(List<Probe> probes) {
    byte[] random = new byte[16];
    RANDOM.nextBytes(random);
    return new ProbeScript(probes, "futago-" + HexFormat.of().formatHex(random));
  }

  /// Returns the command that runs all probes. An oversized answer makes its output incomplete.
  public Run run() {
    return evaluating(ScriptParts.ASK);
  }

  /// Returns a command that truncates oversized answers, at the cost of five processes per probe.
  public Run truncating() {
    return evaluating("futago_longest=" + LONGEST_ANSWER + "\n" + ScriptParts.ASK_TRUNCATING);
  }

  private Run evaluating(String ask) {
    return Run.script("eval \"$(cat)\"").withInput(text(ask)).within(TIMEOUT);
  }

  /// Returns a cheaper command for polling, which runs all probes in one shell. The probes must not
  /// alter that shell (no `exit`, `cd` or `exec`).
  public Run lean() {
    return Run.asRoot("sh", "-s").withInput(text(ScriptParts.ASK_LEAN)).within(TIMEOUT);
  }

  private Content text(String ask) {
    var text = new StringBuilder();
    text.append("futago_boundary=").append(boundary).append('\n');
    text.append(ask);
    for (Probe probe : probes) {
      text.append("futago_ask ").append(Shell.quote(List.of(probe.name(), probe.script())));
      text.append('\n');
    }
    return new Content.Text(text.toString());
  }

  /// Splits the command's output into answers.
  ///
  /// @param output the standard output, possibly only its tail
  /// @return the answers by probe name; empty if the output is incomplete
  public Optional<Map<String, Facts.Answer>> answers(String output) {
    return answers(output, "");
  }

  /// Splits the command's output into answers, each with its part of standard error.
  ///
  /// @param error the standard error, possibly only its tail
  public Optional<Map<String, Facts.Answer>> answers(String output, String error) {
    String opening = boundary + "\n";
    if (!output.startsWith(opening)) {
      return Optional.empty();
    }
    var answers = new LinkedHashMap<String, Facts.Answer>();
    int at = opening.length();
    for (Probe probe : probes) {
      int end = output.indexOf("\n" + boundary + " ", at);
      int lineEnd = end < 0 ? -1 : output.indexOf('\n', end + 1);
      if (lineEnd < 0) {
        return Optional.empty();
      }
      String[] words = output.substring(end + 1, lineEnd).split(" ", -1);
      if (words.length != 3 || !words[2].equals(probe.name()) || !words[1].matches("\\d+")) {
        return Optional.empty();
      }
      String text = output.substring(at, end);
      String withoutLastBreak = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
      answers.put(
          probe.name(),
          new Facts.Answer(
              Integer.parseInt(words[1]), withoutLastBreak, errorOutput(probe.name(), error)));
      at = lineEnd + 1;
    }
    return Optional.of(answers);
  }

  /// Whether an output line is the boundary that ends an answer.
  public boolean isEnd(String line) {
    return line.startsWith(boundary + " ");
  }

  /// Returns a probe's standard error, which precedes its boundary line.
  private String errorOutput(String name, String error) {
    int end = error.indexOf(boundary + " " + name + "\n");
    if (end < 0) {
      return "";
    }
    int before = error.lastIndexOf(boundary + " ", end - 1);
    int start = before < 0 ? 0 : error.indexOf('\n', before) + 1;
    return error.substring(start, end).strip();
  }

  /// Splits the probes into two scripts, for use when the combined output was too long.
  public List<ProbeScript> halves() {
    int middle = probes.size() / 2;
    return List.of(
        new ProbeScript(probes.subList(0, middle), boundary),
        new ProbeScript(probes.subList(middle, probes.size()), boundary));
  }
}
