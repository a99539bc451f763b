package futago.simulator.tool;

import static java.util.Map.entry;

import futago.simulator.machine.Bytes;
import futago.simulator.machine.Call;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import futago.simulator.machine.Tool;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Text-processing tools, which operate on {@link Bytes}.
final class TextTools {
  static final Map<String, Tool> ALL =
      Map.ofEntries(
          entry("cat", TextTools::cat),
          entry("head", TextTools::head),
          entry("tail", TextTools::tail),
          entry("wc", TextTools::wc),
          entry("awk", Awk::run),
          entry("cut", TextTools::cut),
          entry("sort", TextTools::sort),
          entry("seq", TextTools::seq),
          entry("tr", TextTools::tr),
          entry("cmp", TextTools::cmp),
          entry("sha256sum", SumTools::sha256sum),
          entry("od", SumTools::od),
          entry("base64", SumTools::base64));

  private static final Pattern LINE = Pattern.compile("[^\n]*\n|[^\n]+");
  private static final Pattern FIELDS = Pattern.compile("([1-9])(-?)|1,2");

  private TextTools() {}

  /// Prints a string that holds one character per byte.
  static void print(Call call, String bytes) {
    byte[] all = Bytes.toBytes(bytes);
    call.out().write(all, 0, all.length);
  }

  /// Splits text into lines and keeps their newlines. The last line might have none.
  static List<String> lines(String text) {
    return LINE.matcher(text).results().map(MatchResult::group).toList();
  }

  private static int cat(Call call) {
    var disk = new Disk(call);
    return disk.eachInput(
        Options.of(call, "").words(),
        path -> {
          try (InputStream in = disk.open(path)) {
            in.transferTo(call.out());
          }
        });
  }

  private static int head(Call call) {
    Options options = Options.of(call, "n:c:");
    var disk = new Disk(call);
    return disk.eachInput(
        oneOf(options),
        path -> {
          try (InputStream in = disk.open(path)) {
            var some = new ByteArrayOutputStream();
            if (options.has('c')) {
              some.write(in.readNBytes(options.number('c', 0)));
            }
            int lines = options.has('c') ? 0 : options.number('n', 10);
            for (int c = 0; lines > 0 && (c = in.read()) >= 0; lines -= c == '\n' ? 1 : 0) {
              some.write(c);
            }
            call.out().write(some.toByteArray(), 0, some.size());
          }
        });
  }

  /// Allows at most one file operand, because the headers printed for several files are not
  /// modeled.
  private static List<String> oneOf(Options options) {
    if (options.words().size() > 1) {
      throw new NotModelledException();
    }
    return options.words();
  }

  private static int tail(Call call) {
    Options options = Options.of(call, "n:c:");
    var disk = new Disk(call);
    String wanted = options.value('n').orElse("10");
    if (!wanted.matches("\\+?\\d{1,9}")) {
      throw new NotModelledException();
    }
    int number = Integer.parseInt(wanted);
    return disk.eachInput(
        oneOf(options),
        path -> {
          String text = Bytes.of(disk.read(path));
          if (options.has('c')) {
            print(call, text.substring(Math.max(0, text.length() - options.number('c', 0))));
            return;
          }
          List<String> lines = lines(text);
          int start = wanted.startsWith("+") ? number - 1 : lines.size() - number;
          print(call, lines.stream().skip(Math.max(0, start)).collect(Collectors.joining()));
        });
  }

  private static int wc(Call call) throws IOException {
    Options options = Options.of(call, "lc");
    if (options.has('l') == options.has('c') || !options.words().isEmpty()) {
      throw new NotModelledException();
    }
    byte[] all = call.in().readAllBytes();
    long breaks = IntStream.range(0, all.length).filter(i -> all[i] == '\n').count();
    call.out().println(options.has('c') ? all.length : breaks);
    return 0;
  }

  private static int cut(Call call) {
    Options options = Options.of(call, "d:f:");
    var wanted = FIELDS.matcher(options.value('f').orElse(""));
    if (!wanted.matches()) {
      throw new NotModelledException();
    }
    boolean firstTwo = wanted.group(1) == null;
    int first = firstTwo ? 0 : Integer.parseInt(wanted.group(1)) - 1;
    long most = firstTwo ? 2 : wanted.group(2).isEmpty() ? 1 : Long.MAX_VALUE;
    String delimiter = options.value('d').orElse("\t");
    var disk = new Disk(call);
    return disk.eachInput(
        options.words(),
        path -> {
          for (String line : lines(Bytes.of(disk.read(path)))) {
            String[] fields = line.strip().split(Pattern.quote(delimiter), -1);
            print(
                call,
                fields.length == 1
                    ? line
                    : Arrays.stream(fields)
                        .skip(first)
                        .limit(most)
                        .collect(Collectors.joining(delimiter, "", "\n")));
          }
        });
  }

  private static int sort(Call call) {
    Options options = Options.of(call, "uV");
    var disk = new Disk(call);
    var lines = new ArrayList<String>();
    int status =
        disk.eachInput(
            options.words(), path -> lines.addAll(Bytes.of(disk.read(path)).lines().toList()));
    if (options.has('V') && lines.size() > 1) {
      throw new NotModelledException();
    }
    Stream<String> sorted = lines.stream().sorted();
    (options.has('u') ? sorted.distinct() : sorted).forEach(line -> print(call, line + "\n"));
    return status;
  }

  private static int seq(Call call) {
    int last = Integer.parseInt(String.join(" ", call.arguments()));
    var numbers = new StringBuilder();
    for (int i = 1; i <= last; i++) {
      numbers.append(i).append('\n');
    }
    print(call, numbers.toString());
    return 0;
  }

  /// `tr -d SET`, `tr -s ' '`, `tr SET SET`: sets without ranges and classes.
  private static int tr(Call call) throws IOException {
    Options options = Options.upToFirstWord(call, "ds");
    List<String> sets = options.words(1).stream().map(String::translateEscapes).toList();
    boolean replaces = !options.has('d') && !options.has('s');
    String from = sets.getFirst();
    String to = replaces ? sets.getLast() : "";
    if (sets.size() != (replaces ? 2 : 1) || String.join("", sets).matches("(?s).+-.+|.*\\[:.*")) {
      throw new NotModelledException();
    }
    var piece = new byte[65536];
    int last = -1;
    for (int count = call.in().read(piece); count >= 0; count = call.in().read(piece)) {
      var text = new StringBuilder();
      for (char c : Bytes.of(Arrays.copyOf(piece, count)).toCharArray()) {
        int index = from.indexOf(c);
        boolean gone = index >= 0 && (options.has('d') || (options.has('s') && c == last));
        if (!gone) {
          text.append(index >= 0 && replaces ? to.charAt(Math.min(index, to.length() - 1)) : c);
        }
        last = c;
      }
      print(call, text.toString());
    }
    return 0;
  }

  private static int cmp(Call call) throws IOException {
    Options options = Options.of(call, "s");
    List<String> words = options.words(2);
    var disk = new Disk(call);
    byte[][] both = new byte[2][];
    for (int i = 0; i < 2; i++) {
      try {
        both[i] = disk.read(words.get(i));
      } catch (IOException e) {
        return differs(options, 2);
      }
    }
    return Arrays.equals(both[0], both[1]) ? 0 : differs(options, 1);
  }

  /// Returns the status of a failed comparison. The message printed without `-s` is not modeled.
  private static int differs(Options options, int status) {
    if (!options.has('s')) {
      throw new NotModelledException();
    }
    return status;
  }
}
