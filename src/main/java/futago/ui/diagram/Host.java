package futago.ui.diagram;

import futago.cluster.model.Tone;
import futago.text.Message;
import java.util.List;

/// A node as the diagram draws it.
///
/// @param details its address, and its state in Pacemaker's and DRBD's terms
/// @param takesWrites whether clients' writes arrive here
/// @param rows the rows on its disk, or else facts about the disk
public record Host(
    String name,
    Message details,
    State state,
    Resource address,
    Resource database,
    boolean takesWrites,
    Disk disk,
    List<Row> rows) {
  public Host {
    rows = List.copyOf(rows);
  }

  /// What the node is doing.
  public enum State {
    ACTIVE("diagram.host.active", Tone.BUSY),
    STANDBY("diagram.host.standby", Tone.PLAIN),
    TAKING_OVER("diagram.host.taking-over", Tone.BUSY),
    CHANGING("diagram.host.changing", Tone.BUSY),
    JOINING("diagram.host.joining", Tone.BUSY),
    LEAVING("diagram.host.leaving", Tone.WARN),
    STANDBY_MODE("diagram.host.standby-mode", Tone.WARN),
    MAINTENANCE("diagram.host.maintenance", Tone.WARN),
    CUT_OFF("diagram.host.cut-off", Tone.WARN),
    OFFLINE("diagram.host.offline", Tone.WARN),
    SLOW("diagram.host.slow", Tone.WARN),
    SILENT("diagram.host.silent", Tone.WARN),
    OFF("diagram.host.off", Tone.WARN),
    BEING_FENCED("diagram.host.being-fenced", Tone.WARN),
    FENCED("diagram.host.fenced", Tone.WARN),
    UNKNOWN("diagram.host.unknown", Tone.PLAIN);

    final String label;
    final Tone tone;

    State(String label, Tone tone) {
      this.label = label;
      this.tone = tone;
    }
  }

  /// The state of the virtual IP or of PostgreSQL on the node.
  public enum Resource {
    ABSENT,
    CHANGING,
    RUNNING,
    FAILED
  }

  /// The state of the node's copy of the data.
  public enum Disk {
    IN_USE("diagram.disk.in-use", Tone.GOOD),
    MIRRORED("diagram.disk.mirrored", Tone.GOOD),
    CATCHING_UP("diagram.disk.catching-up", Tone.BUSY),
    NOT_MIRRORED("diagram.disk.not-mirrored", Tone.WARN),
    OUTDATED("diagram.disk.outdated", Tone.WARN),
    DIVERGED("diagram.disk.diverged", Tone.BAD),
    FAILED("diagram.disk.failed", Tone.BAD),
    FULL("diagram.disk.full", Tone.BAD),
    UNUSED("diagram.disk.unused", Tone.PLAIN),
    UNKNOWN("diagram.disk.unknown", Tone.PLAIN);

    final String label;
    final Tone tone;

    Disk(String label, Tone tone) {
      this.label = label;
      this.tone = tone;
    }
  }

  /// One line inside the disk.
  public record Row(Message text, Kind kind) {
    /// How the line is drawn.
    public enum Kind {
      STORED,
      /// A row that the other copy lacks.
      ONE_SIDED,
      /// A row that was committed here and no longer exists.
      LOST,
      FACT
    }
  }

  Host withRows(List<Row> other) {
    return new Host(name, details, state, address, database, takesWrites, disk, other);
  }
}
