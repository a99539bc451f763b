package futago.stage.alert;

import futago.command.FileMode;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WriteFile;
import futago.platform.program.AlertProgram;
import futago.platform.program.NodeLibrary;
import futago.platform.program.VersionRecord;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.spec.WitnessSpec;
import futago.text.Message;
import futago.text.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The files of `futago-alert`. The program contains no message texts: it refers to them by key,
/// and shares them with `status`.
public record AlertFiles(ClusterSpec spec) {
  public static final String SECRETS = "/etc/futago-alert";
  static final String PARTS = "/usr/local/lib/futago-alert";
  static final String STATE_DIRECTORY = "/var/lib/futago-alert";
  static final String RUN = "/run/futago-alert";
  static final String SERVICE = "futago-alert.service";

  /// All files, each generated from the template of the same name. The main program is written
  /// after its parts.
  static final List<String> ALL =
      Stream.concat(
              parts(
                  "settings",
                  "tables",
                  "words",
                  "common",
                  "load",
                  "check-pacemaker",
                  "check-replication",
                  "check-witness",
                  "check-survivor",
                  "check-database",
                  "check-disks",
                  "check-backups",
                  "support",
                  "check-system",
                  "check-others",
                  "ledger",
                  "problems",
                  "causes",
                  "story",
                  "news",
                  "events",
                  "message",
                  "peer",
                  "round",
                  "schedule",
                  "formats",
                  "replies",
                  "transport",
                  "outbox",
                  "channels",
                  "migration")
                  .stream(),
              Stream.of("/etc/systemd/system/" + SERVICE, AlertProgram.PATH))
          .toList();

  /// The parts that Futago 0.1.0 installed.
  static final List<String> OBSOLETE = parts("cluster", "upkeep", "weigh", "send");

  /// The parts that deliver messages, and check nothing.
  private static final List<String> SENDING =
      parts("settings", "words", "common", "formats", "replies", "transport", "outbox", "channels");

  private static final Pattern KEY =
      Pattern.compile(
          "[\"' ]((?:alerts|backups|cluster|health|history|slide|storage)\\.[a-z.-]+)(?=[\"' ])");

  private static List<String> parts(String... names) {
    return Stream.of(names).map(name -> PARTS + "/" + name + ".sh").toList();
  }

  List<WriteFile> files() {
    Map<String, Object> values = new AlertSettings(spec).values();
    addWords(ALL, values);
    return ALL.stream()
        .map(path ->
            WriteFile.text(path, VersionRecord.stamped(path, filled(path, values)))
                .with(path.equals(AlertProgram.PATH) ? FileMode.EXECUTABLE : FileMode.PUBLIC))
        .toList();
  }

  /// Returns the parts that send alerts as one script, which keeps all of its files in the current
  /// directory.
  String sendingParts() {
    Map<String, Object> values = new AlertSettings(spec).values();
    values.putAll(Map.of("run", ".", "state", ".", "secrets", "secrets"));
    addWords(SENDING, values);
    return joined(SENDING, values);
  }

  /// Returns the program of [WitnessAlerts] as one script.
  ///
  /// @param own the values of its template, and its directories
  String witnessProgram(List<AlertChannel> channels, Map<String, String> own) {
    Map<String, Object> values = new AlertSettings(spec, channels).values();
    values.putAll(own);
    values.put("library", NodeLibrary.text("clock") + "NODE=" + WitnessSpec.NAME);
    values.put("parts", "");
    List<String> main = parts("witness");
    List<String> shared = Stream.concat(SENDING.stream(), parts("support").stream()).toList();
    addWords(Stream.concat(shared.stream(), main.stream()).toList(), values);
    values.put("parts", joined(shared, values).strip());
    return joined(main, values);
  }

  private void addWords(List<String> paths, Map<String, Object> values) {
    values.put("words", List.of());
    values.put("words", messages(joined(paths, values)));
  }

  private static String joined(List<String> paths, Map<String, Object> values) {
    return paths.stream().map(path -> filled(path, values)).collect(Collectors.joining());
  }

  private static String filled(String path, Map<String, Object> values) {
    String name = path.replaceFirst(".*/", "alert/");
    return Template.render(name.contains(".") ? name : name + ".sh", values);
  }

  /// Returns the messages that the program refers to, and their remedies, with the placeholders
  /// unfilled. A remedy names the GUI's buttons, because not every recipient has a terminal.
  private List<Map<String, String>> messages(String program) {
    Texts texts = Texts.forWindow(Locale.of(spec.alerts().language()));
    Object[] placeholders = IntStream.range(0, 10).mapToObj(at -> "{" + at + "}").toArray();
    return KEY.matcher(program)
        .results()
        .flatMap(key -> Stream.of(key.group(1), key.group(1) + ".cure"))
        .filter(texts::has)
        .distinct()
        .sorted()
        .map(key ->
            Map.of("key", key, "text", Shell.quote(texts.format(Message.of(key, placeholders)))))
        .toList();
  }
}
