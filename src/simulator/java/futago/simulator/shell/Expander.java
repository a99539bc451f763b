package futago.simulator.shell;

import futago.simulator.machine.NotModelledException;
import futago.simulator.shell.Word.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Performs word expansion: parameters, command substitution, arithmetic, field splitting, globbing
/// and quote removal.
final class Expander {
  private final Environment environment;
  private final Interpreter interpreter;

  Expander(Environment environment, Interpreter interpreter) {
    this.environment = environment;
    this.interpreter = interpreter;
  }

  /// Expands words into a command's arguments.
  List<String> fields(List<Word> words) throws InterruptedException {
    var all = new ArrayList<String>();
    var paths = new PathNames(environment);
    for (Word word : words) {
      for (String pattern : expand(word, environment.separators())) {
        List<String> found =
            Glob.isPattern(pattern) && !environment.has('f') ? paths.matching(pattern) : List.of();
        all.addAll(found.isEmpty() ? List.of(Glob.unquote(pattern)) : found);
      }
    }
    return all;
  }

  /// Expands a word to one string, without field splitting or globbing.
  String text(Word word) throws InterruptedException {
    return Glob.unquote(pattern(word));
  }

  /// Expands a word to a glob pattern.
  String pattern(Word word) throws InterruptedException {
    return String.join(" ", expand(word, ""));
  }

  private List<String> expand(Word word, String separators) throws InterruptedException {
    var to = new FieldBuilder(separators);
    for (Part part : word.parts()) {
      expand(part, to, false);
    }
    return to.fields();
  }

  private void expand(Part part, FieldBuilder to, boolean quoted) throws InterruptedException {
    switch (part) {
      case Word.Literal(String text) -> {
        boolean home = text.startsWith("~/");
        if (text.startsWith("~") && !home) {
          throw new NotModelledException(text);
        }
        to.pattern(home ? environment.get("HOME").orElse("") + text.substring(1) : text);
      }
      case Word.Quoted(String text) -> to.quoted(text);
      case Word.DoubleQuoted(List<Part> parts) -> {
        if (!isEmptyAll(parts)) {
          to.quoted("");
        }
        for (Part each : parts) {
          expand(each, to, true);
        }
      }
      case Word.Parameter parameter -> parameter(parameter, to, quoted);
      case Word.Substitution(Command command) -> to.add(interpreter.substitute(command), quoted);
      case Word.Arithmetic(Word expression) ->
          to.add("" + new Calculation(text(expression), environment).value(), quoted);
    }
  }

  /// Whether this is `"$@"` with no positional parameters, which expands to no field.
  private boolean isEmptyAll(List<Part> quoted) {
    return environment.positional.isEmpty()
        && quoted.equals(List.of(new Word.Parameter("@", "", Word.NOTHING)));
  }

  private void parameter(Word.Parameter parameter, FieldBuilder to, boolean quoted)
      throws InterruptedException {
    List<String> values = values(parameter.name(), quoted);
    String operator = parameter.operator();
    boolean usable =
        !values.isEmpty() && !(operator.startsWith(":") && String.join("", values).isEmpty());
    String what = operator.replace(":", "");
    if (what.equals("+") ? usable : what.equals("-") && !usable) {
      for (Part each : parameter.operand().parts()) {
        if (each instanceof Word.Literal(String text)) {
          to.add(text, false);
        } else {
          expand(each, to, quoted);
        }
      }
      return;
    }
    if (what.equals("+")) {
      return;
    }
    boolean mustBeSet = environment.has('u') && !"@*".contains(parameter.name());
    if (!usable && (what.equals("?") || mustBeSet)) {
      String said = text(parameter.operand());
      throw new ShellException(
          parameter.name() + ": " + (said.isEmpty() ? "parameter not set" : said));
    }
    boolean cuts = what.startsWith("#") || what.startsWith("%");
    String pattern = cuts ? pattern(parameter.operand()) : "";
    for (int i = 0; i < values.size(); i++) {
      if (i > 0) {
        to.finish();
      }
      to.add(cuts ? cut(values.get(i), pattern, operator) : values.get(i), quoted);
    }
  }

  /// The values of a parameter: none if it is unset, and possibly several for `@`.
  private List<String> values(String name, boolean quoted) {
    List<String> arguments = environment.positional;
    return switch (name) {
      case "@" -> arguments;
      case "*" -> {
        String separators = environment.separators();
        String between = separators.substring(0, Math.min(1, separators.length()));
        yield quoted ? List.of(String.join(between, arguments)) : arguments;
      }
      case "#" -> List.of("" + arguments.size());
      case "?" -> List.of("" + environment.status);
      case "$" -> List.of("" + environment.pid);
      case "!" -> List.of("" + environment.backgroundPid);
      case "0" -> List.of(environment.name);
      default -> {
        int number = Character.isDigit(name.charAt(0)) ? Integer.parseInt(name) : 0;
        yield number == 0
            ? environment.get(name).stream().toList()
            : arguments.stream().skip(number - 1L).limit(1).toList();
      }
    };
  }

  /// Removes the shortest or longest matching prefix or suffix, for `#`, `##`, `%` and `%%`.
  private static String cut(String value, String pattern, String operator) {
    Pattern regex = Glob.regex(pattern);
    boolean prefix = operator.startsWith("#");
    for (int i = 0; i <= value.length(); i++) {
      int length = operator.length() == 1 ? i : value.length() - i;
      int at = prefix ? length : value.length() - length;
      String before = value.substring(0, at);
      String after = value.substring(at);
      if (regex.matcher(prefix ? before : after).matches()) {
        return prefix ? after : before;
      }
    }
    return value;
  }
}
