package futago.operation.action;

import futago.text.Message;
import java.util.List;

/// Reads the output of `futago-storage make-room`, and keeps it for the final report.
final class FreeSpaceOutput extends StorageReader {
  /// Reports what occupies the disk after a failure. After a success, the conclusion does that.
  @Override
  protected List<Message> noticesAfter(boolean success) {
    return success ? List.of() : report();
  }

  List<Message> report() {
    return new FreeSpaceReport(codes()).lines();
  }
}
