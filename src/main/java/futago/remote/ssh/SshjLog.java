package futago.remote.ssh;

import futago.log.DebugLog;
import java.util.Set;
import net.schmizz.sshj.common.LoggerFactory;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;

/// Sends SSHJ's messages to the debug log. The global SLF4J binding discards everything, so no
/// other library can write there. SSHJ's trace level, which dumps packets, is always off.
final class SshjLog implements LoggerFactory {
  /// `Decoder` dumps a damaged packet at error level, and `SessionChannel` repeats each command in
  /// its escaped form. The others log only locking and flow control.
  private static final Set<String> SILENCED =
      Set.of("Decoder", "Encoder", "SessionChannel", "Promise", "Window$Local", "Window$Remote");

  @Override
  public Logger getLogger(Class<?> source) {
    return getLogger(source.getName());
  }

  @Override
  public Logger getLogger(String name) {
    String source = name.substring(name.lastIndexOf('.') + 1);
    return SILENCED.contains(source) ? NOPLogger.NOP_LOGGER : new Forwarder(source);
  }

  private static final class Forwarder extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    Forwarder(String source) {
      name = source;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level, Marker marker, String pattern, Object[] arguments, Throwable cause) {
      String message = MessageFormatter.basicArrayFormat(pattern, arguments);
      DebugLog.note("sshj " + name + ": " + message + (cause == null ? "" : " (" + cause + ")"));
    }

    @Override
    protected String getFullyQualifiedCallerName() {
      return null;
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return DebugLog.isVerbose();
    }

    @Override
    public boolean isInfoEnabled() {
      return true;
    }

    @Override
    public boolean isWarnEnabled() {
      return true;
    }

    @Override
    public boolean isErrorEnabled() {
      return true;
    }
  }
}
