package futago.practice.workshop;

import futago.text.Message;

/// Thrown if practice hosts cannot be started or controlled.
public final class PracticeException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Message userMessage;

  PracticeException(Message userMessage, Throwable cause) {
    super(userMessage.key(), cause);
    this.userMessage = userMessage;
  }

  /// What failed, and what to do.
  public Message userMessage() {
    return userMessage;
  }
}
