package futago.operation.action;

import futago.cluster.health.StorageMessages;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;

/// Turns the output of `futago-storage make-room` into a report: what was released, what occupies
/// the disk, and what to do next.
record FreeSpaceReport(StorageOutput output) {
  private static final String BYTES = "\\d{1,18}";

  /// Empty if the program failed before PostgreSQL was running.
  List<Message> lines() {
    var lines = new ArrayList<Message>();
    if (output.first("available", BYTES).isEmpty()) {
      return lines;
    }
    space(lines);
    tables(lines);
    wal(lines);
    output
        .all("kept-data", BYTES + "\t.+")
        .forEach(kept -> lines.add(Message.of("storage.room.kept", size(kept), kept.get(1))));
    output
        .all("unreadable", ".+")
        .forEach(name -> lines.add(Message.of("storage.room.unreadable", name.getFirst())));
    lines.add(Message.of("storage.room.next"));
    output
        .first("restores-at", BYTES)
        .ifPresent(bytes -> lines.add(Message.of("storage.room.restores-at", size(bytes))));
    return lines;
  }

  private void space(List<Message> lines) {
    List<List<String>> released = output.all("released", "(file|root-blocks)\t" + BYTES);
    if (released.isEmpty()) {
      lines.add(Message.of("storage.room.released-nothing"));
    }
    for (List<String> each : released) {
      Message size = StorageMessages.size(Long.parseLong(each.get(1)));
      lines.add(
          each.getFirst().equals("file")
              ? Message.of("storage.room.released-file", size)
              : Message.of("storage.room.released-root-blocks", size));
    }
    output
        .first("available", BYTES)
        .ifPresent(bytes -> lines.add(Message.of("storage.room.available", size(bytes))));
  }

  private void tables(List<Message> lines) {
    List<List<String>> tables = output.all("table", BYTES + "\t[^\t]+\t[^\t]+");
    if (!tables.isEmpty()) {
      lines.add(Message.of("storage.room.tables"));
    } else if (output.first("unreadable", ".+").isEmpty()) {
      lines.add(Message.of("storage.room.no-tables"));
    }
    for (List<String> table : tables) {
      lines.add(Message.of("storage.room.table", size(table), table.get(1), table.get(2)));
    }
  }

  private void wal(List<Message> lines) {
    String named = BYTES + "\t.+";
    var holders = new ArrayList<Message>();
    for (List<String> slot : output.all("slot", named)) {
      holders.add(Message.of("storage.room.slot", size(slot), slot.get(1)));
    }
    for (List<String> archive : output.all("archive", named)) {
      holders.add(Message.of("storage.room.archive", size(archive)));
    }
    for (List<String> setting : output.all("keep", named)) {
      holders.add(Message.of("storage.room.keep", size(setting), setting.get(1)));
    }
    String key = holders.isEmpty() ? "storage.room.wal-free" : "storage.room.wal-held";
    output.first("wal", named).ifPresent(wal -> lines.add(Message.of(key, size(wal))));
    lines.addAll(holders);
  }

  private static Message size(List<String> values) {
    return StorageMessages.size(Long.parseLong(values.getFirst()));
  }
}
