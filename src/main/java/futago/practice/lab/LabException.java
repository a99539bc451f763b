package futago.practice.lab;

import futago.text.FileErrors;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;

/// Thrown if a lab operation fails. It carries a message and a remedy for the user.
public final class LabException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Message userMessage;
  private final transient Message remedy;

  LabException(Message userMessage, Message remedy) {
    this(userMessage, remedy, null);
  }

  /// Creates an exception with a cause.
  ///
  /// @param userMessage what failed
  /// @param remedy what to do next
  /// @param cause the underlying exception, or null
  LabException(Message userMessage, Message remedy, Throwable cause) {
    super(userMessage.key() + " " + userMessage.arguments(), cause);
    this.userMessage = userMessage;
    this.remedy = remedy;
  }

  /// Reports a file or directory of the lab that cannot be read or written.
  static LabException ofFile(Path path, IOException cause) {
    return new LabException(
        Message.of("lab.notWritten", path.toString(), FileErrors.reason(cause)),
        Message.of("lab.notWritten.cure"),
        cause);
  }

  /// Returns what failed.
  public Message userMessage() {
    return userMessage;
  }

  /// Returns what to do next.
  public Message remedy() {
    return remedy;
  }
}
