package futago.report;

import futago.text.Message;
import java.util.Comparator;

/// A risk that this configuration is exposed to or protected from.
///
/// @param tone `DANGER` if data or the service can be lost, `GOOD` if the risk is prevented,
///   otherwise `WARNING`
/// @param what what can happen
/// @param remedy the remedy
record Risk(Emphasis tone, Message what, Message remedy) {
  /// Sorting is stable, so risks of equal severity keep their order.
  static final Comparator<Risk> MOST_SEVERE_FIRST = Comparator.comparing(Risk::tone).reversed();

  static Risk danger(String key, String remedy, Object... arguments) {
    return new Risk(Emphasis.DANGER, Message.of(key, arguments), Message.of(remedy, arguments));
  }

  static Risk warning(String key, String remedy, Object... arguments) {
    return new Risk(Emphasis.WARNING, Message.of(key, arguments), Message.of(remedy, arguments));
  }
}
