package futago.simulator.tool;

import futago.simulator.machine.Bytes;
import futago.simulator.machine.Call;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import futago.simulator.tool.SedScript.Address;
import futago.simulator.tool.SedScript.Command;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `sed`: one run of a script over a text.
final class Sed {
  private static final Pattern REFERENCE = Pattern.compile("&|\\\\(.)", Pattern.DOTALL);

  private final List<Command> commands;
  private final boolean quiet;
  private final Disk disk;
  private final StringBuilder out = new StringBuilder();

  /// For each command, whether the current line is inside its address range.
  private final boolean[] begun;

  private int number;
  private boolean last;
  private boolean quit;
  private String space = "";
  private String hold = "";

  private Sed(List<Command> commands, boolean quiet, Disk disk) {
    this.commands = commands;
    this.quiet = quiet;
    this.disk = disk;
    this.begun = new boolean[commands.size()];
  }

  static int run(Call call) throws IOException {
    Options options = Options.of(call, "niEe:");
    List<String> files = new ArrayList<>(options.words());
    String script = options.has('e') ? String.join("\n", options.values('e')) : files.removeFirst();
    List<Command> commands = SedScript.read(Bytes.of(script), options.has('E'));
    var disk = new Disk(call);
    var all = new StringBuilder();
    int status =
        disk.eachInput(
            files,
            path -> {
              String text = Bytes.of(disk.read(path));
              if (options.has('i')) {
                String edited = new Sed(commands, options.has('n'), disk).edit(text);
                disk.write(path, Bytes.toBytes(edited));
              } else {
                all.append(text);
              }
            });
    TextTools.print(call, new Sed(commands, options.has('n'), disk).edit(all.toString()));
    return status == 0 ? 0 : 2;
  }

  private String edit(String text) throws IOException {
    List<String> lines = TextTools.lines(text);
    while (number < lines.size() && !quit) {
      int before = out.length();
      space = lines.get(number).replace("\n", "");
      number++;
      last = number == lines.size();
      editLine();
      if (last && !text.endsWith("\n") && out.length() > before) {
        // Preserve a missing final newline.
        out.setLength(out.length() - 1);
      }
    }
    return out.toString();
  }

  private void editLine() throws IOException {
    var after = new StringBuilder();
    boolean deleted = false;
    for (int i = 0; i < commands.size() && !deleted && !quit; i++) {
      Command command = commands.get(i);
      if (!isFor(i)) {
        while (command.name() == '{' && commands.get(i).name() != '}') {
          i++;
        }
        continue;
      }
      switch (command.name()) {
        case 'a' -> after.append(command.text()).append('\n');
        case 'r' -> after.append(Bytes.of(disk.read(command.text())));
        case 'i' -> out.append(command.text()).append('\n');
        case 'd' -> deleted = true;
        case 'h' -> hold = space;
        case 'H' -> hold = hold + "\n" + space;
        case 'x' -> {
          String other = hold;
          hold = space;
          space = other;
        }
        case 'p' -> out.append(space).append('\n');
        case 'q' -> quit = true;
        case 's' -> substitute(command);
        default -> {} // A brace.
      }
    }
    out.append(deleted || quiet ? "" : space + "\n").append(after);
  }

  /// Whether a command's addresses select the current line.
  private boolean isFor(int command) {
    List<Address> addresses = commands.get(command).addresses();
    if (begun[command]) {
      begun[command] = !is(addresses.getLast());
      return true;
    }
    boolean begins = addresses.isEmpty() || is(addresses.getFirst());
    begun[command] = begins && addresses.size() == 2 && addresses.getLast().isAfter(number);
    return begins;
  }

  private boolean is(Address address) {
    return address
        .text()
        .map(pattern -> pattern.matcher(space).find())
        .orElse(number == address.line() || (last && address.line() == Address.LAST));
  }

  private void substitute(Command command) {
    var result = new StringBuilder();
    Matcher matcher = command.pattern().matcher(space);
    int copied = 0;
    int from = 0;
    boolean any = false;
    while (from <= space.length()
        && (!any || command.flags().contains("g"))
        && matcher.find(from)) {
      MatchResult match = Posix.longest(matcher, space);
      boolean empty = match.end() == match.start();
      // An empty match right after another does not count.
      if (!empty || !any || match.start() > copied) {
        result.append(space, copied, match.start()).append(replacement(command.text(), match));
        copied = match.end();
        any = true;
      }
      from = match.end() + (empty ? 1 : 0);
    }
    space = result.append(space.substring(copied)).toString();
    if (any && command.flags().contains("p")) {
      out.append(space).append('\n');
    }
  }

  private static String replacement(String text, MatchResult match) {
    return REFERENCE
        .matcher(text)
        .replaceAll(found -> {
          char c = found.group(1) == null ? '0' : found.group(1).charAt(0);
          if (Character.isLetter(c) && c != 'n') {
            throw new NotModelledException();
          }
          String said = Character.isDigit(c) ? match.group(c - '0') : c == 'n' ? "\n" : "" + c;
          return said == null ? "" : Matcher.quoteReplacement(said);
        });
  }
}
