package futago.stage;

import futago.spec.ClusterSpec;
import futago.spec.SpecFields;
import futago.stage.Change.Impact;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Compares `cluster.json` with the running cluster and determines the impact of each difference.
public record Changes(AppliedSpec applied, ClusterSpec spec) {
  /// The prefix of the fields that are compared with PostgreSQL's own settings instead.
  public static final String SETTINGS = "postgresql.settings.";

  /// Returns every field that differs, sorted by path.
  public List<Change> all() {
    Map<String, String> wanted = SpecFields.of(spec);
    var paths = new TreeSet<>(applied.fields().keySet());
    if (applied.complete()) {
      paths.addAll(wanted.keySet());
    }
    return paths.stream()
        .filter(path -> !path.startsWith(SETTINGS) && differs(path, wanted))
        .map(path -> change(path, Optional.ofNullable(wanted.get(path))))
        .toList();
  }

  /// Returns the value of a field on the cluster, if it differs from the file.
  public Optional<String> formerValue(String path) {
    return applied.value(path).filter(_ -> differs(path, SpecFields.of(spec)));
  }

  private boolean differs(String path, Map<String, String> wanted) {
    return !Objects.equals(applied.fields().get(path), wanted.get(path));
  }

  private Change change(String path, Optional<String> after) {
    Optional<String> obstacle = obstacle(path);
    return new Change(
        path,
        applied.value(path).map(value -> SpecFields.masked(path, value)),
        after.map(value -> SpecFields.masked(path, value)),
        obstacle.isPresent() ? Impact.IMPOSSIBLE : impact(path, after),
        obstacle.or(() -> note(path)).map(Message::of));
  }

  /// Returns the message key that explains why a field cannot be changed, if it cannot.
  private Optional<String> obstacle(String path) {
    return switch (withoutIndex(path)) {
      case "postgresql.version" -> Optional.of("change.impossible.version");
      case "nodes.name" -> Optional.of("change.impossible.node");
      case "drbd.resource", "drbd.device", "drbd.mount" -> Optional.of("change.impossible.drbd");
      case "nodes.disk" -> Optional.of("change.impossible.disk").filter(_ -> !replacesOneDisk());
      case "name" -> Optional.of("change.impossible.name").filter(_ -> isKnownByNameElsewhere());
      default -> Optional.empty();
    };
  }

  /// Whether exactly one block device is replaced, so that the peer still has the data. A disk
  /// image cannot be moved or resized.
  private boolean replacesOneDisk() {
    List<String> changed =
        Stream.of("nodes[0].disk", "nodes[1].disk")
            .filter(path -> formerValue(path).isPresent())
            .toList();
    return changed.size() == 1
        && applied.fields().get(changed.getFirst()).startsWith("/dev/")
        && SpecFields.of(spec).get(changed.getFirst()).startsWith("/dev/");
  }

  private boolean isKnownByNameElsewhere() {
    return applied.complete()
        ? applied.value("backup.to").or(() -> applied.value("witness.address")).isPresent()
        : spec.backup().isPresent() || spec.witness().isPresent();
  }

  private Impact impact(String path, Optional<String> after) {
    return switch (withoutIndex(path)) {
      case "virtualIp.address", "virtualIp.prefix", "postgresql.port", "nodes.interface" ->
          Impact.RESTART;
      case "nodes.address" -> Impact.OUTAGE;
      // Heartbeat does not use the cluster name.
      case "name" -> spec.postgresql().version().equals("9.3") ? Impact.NONE : Impact.OUTAGE;
      // Corosync can add or remove a link at runtime, but cannot change its address.
      case "nodes.replication.address" ->
          applied.value(path).isPresent() && after.isPresent() ? Impact.OUTAGE : Impact.NONE;
      default -> path.startsWith("heartbeat.") ? Impact.OUTAGE : Impact.NONE;
    };
  }

  private Optional<String> note(String path) {
    boolean hadOne = applied.value(path).isPresent();
    return switch (withoutIndex(path)) {
      case "virtualIp.address" -> Optional.of("change.note.virtual-ip");
      case "postgresql.port" -> Optional.of("change.note.port");
      case "postgresql.database" -> Optional.of("change.note.database").filter(_ -> hadOne);
      case "postgresql.owner" -> Optional.of("change.note.owner").filter(_ -> hadOne);
      case "postgresql.sortLanguage", "postgresql.locale", "postgresql.encoding" ->
          Optional.of("change.note.locale");
      case "postgresql.otherSuperusers" ->
          Optional.of("superusers.change")
              .filter(_ -> spec.postgresql().access().allSuperusersAreLocal());
      case "nodes.disk" -> Optional.of("change.note.disk");
      case "nodes.disk.volumeGiB" -> Optional.of("volume.note.size").filter(_ -> hadOne);
      default -> Optional.empty();
    };
  }

  private static String withoutIndex(String path) {
    return path.replaceFirst("\\[\\d]", "");
  }
}
