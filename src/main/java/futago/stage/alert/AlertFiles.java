package futago.stage.alert;

import futago.command.FileMode;
import futago.command.Shell;
import futago.command.Template;
import futago.command.WriteFile;
import futago.platform.AlertProgram;
import futago.platform.BackupCause;
import futago.platform.BackupProgram;
import futago.platform.ManualCommands;
import futago.platform.StorageProgram;
import futago.spec.AlertWay;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.text.Message;
import futago.text.Texts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The files that alerts take on a node. The program has no sentence of its own: it names texts,
/// and gets those that `status` says, too.
public record AlertFiles(ClusterSpec spec) {
  public static final String SECRETS = "/etc/futago-alert";
  static final String PARTS = "/usr/local/lib/futago-alert";
  static final String OWN = "/var/lib/futago-alert";
  static final String SERVICE = "futago-alert.service";

  /// Each is filled in from the template of its name. The program comes when all that it reads is
  /// there.
  static final List<String> ALL =
      Stream.concat(
              Stream.of("settings", "words", "cluster", "upkeep", "weigh", "send")
                  .map(part -> PARTS + "/" + part + ".sh"),
              Stream.of("/etc/systemd/system/" + SERVICE, AlertProgram.PATH))
          .toList();

  private static final Pattern KEY =
      Pattern.compile("[\"' ](?=[abcs])((?:alerts|backups|cluster|storage)\\.[a-z.-]+)[\"' ]");

  List<WriteFile> written() {
    Map<String, Object> values = values();
    values.put("words", List.of());
    String named = ALL.stream().map(path -> filled(path, values)).collect(Collectors.joining());
    values.put("words", words(named + " " + BackupCause.OTHER + " "));
    return ALL.stream()
        .map(
            path ->
                WriteFile.text(path, filled(path, values))
                    .with(path.equals(AlertProgram.PATH) ? FileMode.EXECUTABLE : FileMode.PUBLIC))
        .toList();
  }

  private static String filled(String path, Map<String, Object> values) {
    String name = path.replaceFirst(".*/", "alert/");
    return Template.fill(name.contains(".") ? name : name + ".sh", values);
  }

  /// The texts that the program names, each with its cure, and with its holes left open.
  private List<Map<String, String>> words(String program) {
    Texts texts = Texts.in(Locale.of(spec.alerts().language()));
    Object[] holes = IntStream.range(0, 10).mapToObj(at -> "{" + at + "}").toArray();
    return KEY.matcher(program)
        .results()
        .flatMap(key -> Stream.of(key.group(1), key.group(1) + ".cure"))
        .filter(texts::has)
        .distinct()
        .sorted()
        .map(key -> Map.of("key", key, "text", Shell.quote(texts.say(Message.of(key, holes)))))
        .toList();
  }

  private Map<String, Object> values() {
    List<AlertWay> ways = spec.alerts().ways();
    var values = new HashMap<String, Object>();
    values.putAll(
        Map.of(
            "self",
            AlertProgram.PATH,
            "parts",
            PARTS,
            "own",
            OWN,
            "secrets",
            SECRETS,
            "backup",
            BackupProgram.PATH,
            "old",
            BackupProgram.OLD.toSeconds(),
            "slow",
            BackupProgram.SLOW.toSeconds(),
            "port",
            spec.postgresql().port(),
            "ids",
            ways.stream().map(AlertWay::id).collect(Collectors.joining(" ")),
            "ways",
            ways.stream().map(way -> Map.of("id", way.id(), "values", of(way))).toList()));
    Map.of(
            "cluster", spec.name(),
            "address", spec.virtualIp().address(),
            "mount", spec.drbd().mount(),
            "resource", spec.drbd().resource(),
            "witness", spec.witness().map(WitnessSpec::address).orElse(""),
            "start", ManualCommands.of(Optional.empty()).start())
        .forEach((name, text) -> values.put(name, Shell.quote(text)));
    values.put("storage", StorageProgram.PATH);
    values.put("full", StorageProgram.FULL_BYTES);
    values.put("nodes", Shell.quote(spec.nodes().stream().map(NodeSpec::name).toList()));
    values.put("networks", spec.hasSecondNetwork() ? Shell.quote(networks()) : "");
    values.put(
        "signs",
        spec.backup().stream().flatMap(_ -> BackupCause.ofRepository()).map(Shell::quote).toList());
    return values;
  }

  private List<String> networks() {
    return IntStream.range(0, 2)
        .mapToObj(
            at ->
                spec.nodes().stream()
                    .map(node -> node.addresses().toList().get(at))
                    .collect(Collectors.joining(" – ")))
        .toList();
  }

  private static String of(AlertWay way) {
    var values =
        new ArrayList<>(List.of("kind=" + way.kind().word(), "shown=" + Shell.quote(way.shown())));
    if (way.kind() == AlertWay.Kind.WATCH) {
      values.add("to=" + Shell.quote(way.to().replaceAll("[\\[\\]]", "")));
    }
    way.mail()
        .ifPresent(
            mail -> {
              // Servers that ask for a login mostly take no other sender.
              String from =
                  mail.from()
                      .or(() -> mail.user().filter(user -> user.matches("[\\w.+-]+@[\\w.-]+")))
                      .orElse(way.recipients().getFirst());
              values.add("to=" + Shell.quote(String.join(" ", way.recipients())));
              values.add("by=" + Shell.quote(mail.by()));
              values.add("user=" + Shell.quote(mail.user().orElse("")));
              values.add("from=" + Shell.quote(from));
            });
    return String.join(" ", values);
  }
}
