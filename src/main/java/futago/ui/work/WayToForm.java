package futago.ui.work;

import futago.text.Message;
import java.util.List;

/// Leads from the slides to the form of their cluster.
@FunctionalInterface
public interface WayToForm {

  /// Opens the form, at the field that one of these messages is about.
  ///
  /// @param node of which they were said; empty for none
  void open(String node, List<Message> said);
}
