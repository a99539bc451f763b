package futago.simulator.host.disk;

import futago.simulator.host.Request;
import futago.simulator.machine.BlockDevice;
import futago.simulator.machine.BlockDevices;
import futago.simulator.machine.NotModelledException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Simulates `lsblk -o`: lists block devices as a tree or, with `-r`, as raw lines.
final class Lsblk {
  private final Request request;
  private final List<BlockDevice> all;
  private final List<String> columns;
  private final List<List<String>> rows = new ArrayList<>();

  Lsblk(Request request) {
    this.request = request;
    this.all = request.part(BlockDevices.class).all();
    this.columns = List.of(request.value('o', "").split(",", -1));
  }

  int run() {
    if (request.words().isEmpty()) {
      all.stream().filter(device -> below(device).isEmpty()).forEach(each -> add(each, ""));
    } else {
      Optional<BlockDevice> device = DeviceProbes.find(request, request.word());
      if (device.isEmpty()) {
        return request.complain(32, "lsblk: %s: not a block device", request.word());
      }
      add(device.get(), "");
    }
    if (request.has('r')) {
      rows.forEach(row -> request.say(String.join(" ", row)));
    } else {
      rows.addFirst(columns);
      rows.forEach(row -> request.say(aligned(row)));
    }
    return 0;
  }

  /// Pads each column to its widest cell. Sizes are right-aligned, and the last column is not
  /// padded.
  private String aligned(List<String> row) {
    var line = new StringBuilder();
    for (int i = 0; i < columns.size(); i++) {
      int at = i;
      int width = rows.stream().mapToInt(each -> each.get(at).length()).max().orElse(1);
      String side = columns.get(i).equals("SIZE") ? "" : "-";
      String form = i == columns.size() - 1 ? "%s" : "%" + side + width + "s ";
      line.append(form.formatted(row.get(i)));
    }
    return line.toString();
  }

  /// Adds a device and the devices stacked on it. Trees with sibling devices are not modeled.
  private void add(BlockDevice device, String branch) {
    rows.add(columns.stream().map(column -> cell(column, device, branch)).toList());
    String fork = " ".repeat(branch.length()) + "`-";
    all.stream().filter(each -> below(each).equals(device.path())).forEach(each -> add(each, fork));
  }

  /// The path of a device's parent, or an empty string if it has none.
  private String below(BlockDevice device) {
    return switch (type(device)) {
      case "part" -> device.path().replaceFirst("\\d+$", "");
      case "lvm" -> "/dev/sda2";
      case "drbd" ->
          all.stream()
              .filter(each -> each.holder().equals("drbd"))
              .map(BlockDevice::path)
              .findFirst()
              .orElse("");
      default -> "";
    };
  }

  private static String type(BlockDevice device) {
    String driver = device.path().replaceFirst("/dev/([a-z]+).*", "$1");
    return switch (driver) {
      case "mapper" -> "lvm";
      case "loop", "drbd" -> driver;
      default -> device.path().matches(".*\\d") ? "part" : "disk";
    };
  }

  private String cell(String column, BlockDevice device, String branch) {
    return switch (column) {
      case "NAME" -> (request.has('r') ? "" : branch) + device.path().replaceFirst(".*/", "");
      case "KNAME" -> device.path().replaceFirst(".*/", "");
      case "PKNAME" -> below(device).replaceFirst(".*/", "");
      case "UUID" -> "";
      case "SIZE" -> request.has('b') ? Long.toString(device.bytes()) : size(device.bytes());
      case "TYPE" -> type(device);
      case "FSTYPE" ->
          (device.signature().isEmpty() ? device.trailer() : device.signature()).replace("dos", "");
      case "MOUNTPOINT", "MOUNTPOINTS" ->
          device.holder().equals("swap")
              ? "[SWAP]"
              : device.holder().startsWith("/") ? device.holder() : "";
      default -> throw new NotModelledException();
    };
  }

  /// A human-readable size.
  private static String size(long bytes) {
    long mebibytes = bytes >> 20;
    return mebibytes < 1024 ? mebibytes + "M" : mebibytes / 1024 + "G";
  }
}
