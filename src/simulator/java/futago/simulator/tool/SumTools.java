package futago.simulator.tool;

import futago.simulator.machine.Bytes;
import futago.simulator.machine.Call;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;

/// Checksum and encoding tools: `base64`, `sha256sum` and `od`.
final class SumTools {
  private SumTools() {}

  static int base64(Call call) throws IOException {
    Options options = Options.of(call, "");
    String file = options.words().isEmpty() ? "-" : String.join(" ", options.words(1));
    byte[] content = new Disk(call).read(file);
    call.out().println(Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(content));
    return 0;
  }

  static int sha256sum(Call call) {
    Options options = Options.of(call, "c");
    var disk = new Disk(call);
    return disk.eachInput(
        options.words(),
        path -> {
          if (!options.has('c')) {
            call.out().println(digest(disk.read(path)) + "  " + path);
            return;
          }
          for (String line : Bytes.of(disk.read(path)).lines().toList()) {
            String[] sumAndFile = line.split("  ", 2);
            boolean right = digest(disk.read(sumAndFile[1])).equals(sumAndFile[0]);
            call.out().println(sumAndFile[1] + (right ? ": OK" : ": FAILED"));
            if (!right) {
              throw new IOException("WARNING: 1 computed checksum did NOT match");
            }
          }
        });
  }

  private static String digest(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /// `od -An -t u1 -j SKIPPED -N NUMBER`, limited to one line of output.
  static int od(Call call) throws IOException {
    Options options = Options.of(call, "A:t:N:j:");
    int number = options.number('N', 0);
    boolean modelled =
        options.value('t').orElse("").equals("u1") && options.value('A').orElse("").equals("n");
    if (!modelled || number < 1 || number > 16 || !options.words().isEmpty()) {
      throw new NotModelledException();
    }
    call.in().skipNBytes(options.number('j', 0));
    for (byte each : call.in().readNBytes(number)) {
      call.out().print(" %3d".formatted(each & 0xff));
    }
    call.out().println();
    return 0;
  }
}
