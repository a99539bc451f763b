package futago.simulator.drbd;

import futago.simulator.machine.Mounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Renders the output of the DRBD tools for a resource that is up. Templates use `{name}`
/// placeholders; the longer templates are resource files in `simulator/drbd`.
final class Shown {
  private static final Pattern FACT = Pattern.compile("\\{([a-z-]+)}");

  /// Matches a placeholder on its own line, whose value can have any number of lines.
  private static final Pattern LINES = Pattern.compile("(?m)^( *)\\{([a-z-]+)}\n");

  private final Replica replica;
  private final Instant now;
  private final Map<String, Object> facts = new HashMap<>();

  private Shown(Replica replica, Instant now) {
    this.replica = replica;
    this.now = now;
  }

  /// Fills in a template.
  static String of(Replica replica, Instant now, String form) {
    var shown = new Shown(replica, now);
    shown.hosts();
    shown.states();
    shown.numbers();
    shown.options();
    String lines =
        LINES
            .matcher(form)
            .replaceAll(name -> shown.fact(name.group(2)).indent(name.group(1).length()));
    return FACT.matcher(lines).replaceAll(name -> shown.fact(name.group(1)));
  }

  private String fact(String name) {
    return Matcher.quoteReplacement(facts.get(name).toString());
  }

  /// Loads a template from a resource file.
  static String form(String file) {
    try (var stream = Shown.class.getResourceAsStream("/simulator/drbd/" + file)) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void hosts() {
    facts.put("name", replica.config.name());
    facts.put("minor", replica.host.minor());
    facts.put("minor-column", "%2d".formatted(replica.host.minor()));
    facts.put("backing", replica.host.disk());
    for (String side : new String[] {"here", "there"}) {
      ResourceConfig.Host host = side.equals("here") ? replica.host : replica.remote;
      facts.put(side + "-name", host.name());
      facts.put(side + "-node", host.node());
      facts.put(side + "-address", host.socket());
    }
  }

  private void states() {
    facts.put("cs", replica.connection);
    facts.put("connection", replica.connection.connection());
    facts.put("replication", replica.connection.replication());
    facts.put("role", replica.role);
    facts.put("peer-role", replica.peerRole());
    facts.put("disk", replica.disk);
    facts.put("peer-disk", replica.peerDisk());
    facts.put(
        "mounted",
        replica.machine.part(Mounts.class).all().stream()
            .filter(each -> each.device().equals(replica.host.device()))
            .map(each -> each.directory() + " " + each.type() + " " + used())
            .findFirst()
            .orElse(""));
  }

  /// The `df -h` columns of an almost empty ext4 file system of this size.
  private String used() {
    long mebibytes = replica.kibibytes() / 1024;
    return "%dM %dM %dM 4%% ".formatted(mebibytes * 98 / 100, 34, mebibytes * 92 / 100 - 34);
  }

  private void numbers() {
    boolean alone = replica.connection == Cstate.STAND_ALONE;
    boolean behind = replica.connection.synchronising();
    long sent = replica.sent(now);
    long received = replica.received(now);
    facts.put("size", replica.kibibytes());
    facts.put("sent", sent);
    facts.put("received", received);
    facts.put("oos", replica.outOfSync(now));
    facts.put(
        "counters",
        "ns:%d nr:%d dw:%d dr:%d al:%d"
            .formatted(alone ? 0 : sent, received, sent + received, sent, sent / 1024));
    facts.put("protocol", alone ? " " : "C");
    facts.put("synchronising", behind);
    facts.put(
        "in-sync",
        percent(100 - 100.0 * replica.outOfSync(now) / Math.max(1, replica.kibibytes())));
    String done = behind ? " done:" + percent(permille() / 10.0) : "";
    facts.put("done", done);
    facts.put(
        "peer-status",
        replica.connection.established()
            ? "role:%s\n    %speer-disk:%s%s"
                .formatted(
                    replica.peerRole(),
                    behind ? "replication:" + replica.connection + " " : "",
                    replica.peerDisk(),
                    done)
            : "connection:" + replica.connection.connection());
    facts.put("bar", behind ? "\t" + bar() + "\n" : "");
    facts.put("speed", behind ? speed() : "");
    facts.put("progress", behind ? progress() : "");
  }

  private static String percent(double percent) {
    return String.format(Locale.ROOT, "%.2f", percent);
  }

  private long permille() {
    return (replica.whole - replica.left) * 1000 / replica.whole;
  }

  /// `[=====>..............] sync'ed: 31.4% (145120/204892)K`.
  private String bar() {
    int done = (int) (permille() / 50);
    String bar = "=".repeat(Math.max(0, done - 1)) + ">" + ".".repeat(20 - done);
    return "[%s] sync'ed:%3d.%d%% (%d/%d)K"
        .formatted(bar, permille() / 10, permille() % 10, replica.left, replica.whole);
  }

  /// The resync rate of the sync source.
  private long rate() {
    Replica source = replica.connection == Cstate.SYNC_SOURCE ? replica : replica.peer;
    return Math.max(1, source.rate());
  }

  private String speed() {
    double seconds = Duration.between(replica.syncStarted, now).toMillis() / 1000.0;
    long speed = (long) ((replica.whole - replica.left) / Math.max(1, seconds));
    long finish = replica.left / Math.max(1, speed == 0 ? rate() : speed);
    return String.format(
        Locale.ROOT,
        "\tfinish: %d:%02d:%02d speed: %,d (%,d)%s K/sec\n",
        finish / 3600,
        finish / 60 % 60,
        finish % 60,
        speed,
        speed,
        replica.connection == Cstate.SYNC_TARGET
            ? String.format(Locale.ROOT, " want: %,d", rate())
            : "");
  }

  private String progress() {
    return """
    ,
              "rs-total": %d,
              "estimated-seconds-to-finish": %d,
              "percent-resync-done": %s\
    """
        .formatted(replica.whole, replica.left / rate(), percent(permille() / 10.0));
  }

  private void options() {
    String disk = options(replica.options(ResourceSection.DISK));
    String attached =
        "disk\t\t\t\"%s\";\nmeta-disk\t\t\tinternal;\n".formatted(replica.host.disk());
    facts.put("options", options(replica.config.options(ResourceSection.OPTIONS)));
    facts.put("net", options(replica.options(ResourceSection.NET)));
    facts.put("disk-options", disk);
    facts.put("disk-line", replica.disk == Dstate.DISKLESS ? "" : attached);
    facts.put(
        "disk-section",
        replica.disk == Dstate.DISKLESS ? "" : attached + "disk {\n" + disk.indent(4) + "}\n");
  }

  private static String options(Map<String, String> options) {
    return options.entrySet().stream()
        .map(option ->
            "%-16s\t%s\n"
                .formatted(
                    option.getKey(),
                    option.getKey().equals("resync-rate")
                        ? ResourceConfig.rate(option.getValue()) + "k; # bytes/second"
                        : option.getValue() + ";"))
        .collect(Collectors.joining());
  }
}
