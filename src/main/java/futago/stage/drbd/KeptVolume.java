package futago.stage.drbd;

import futago.engine.OutputReader;
import futago.remote.CommandResult;
import futago.text.Message;
import java.util.List;

/// Tells the user about each logical volume that `volume-delete.sh` has kept for its snapshots.
final class KeptVolume implements OutputReader {
  private static final String PREFIX = "futago-kept ";

  @Override
  public boolean hides(String line) {
    return line.startsWith(PREFIX);
  }

  @Override
  public List<Message> notices(CommandResult result) {
    return result
        .output()
        .lines()
        .filter(this::hides)
        .map(line -> line.split(" ", 3))
        .map(words -> Message.of("volume.kept", words[1], words[2].replace(" ", ", ")))
        .toList();
  }
}
