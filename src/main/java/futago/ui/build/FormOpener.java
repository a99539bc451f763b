package futago.ui.build;

import futago.text.Message;
import java.util.List;

/// Opens a cluster's form from its installation page.
@FunctionalInterface
public interface FormOpener {

  /// Opens the form at the field that one of the messages refers to.
  ///
  /// @param node the name of the node that the messages are about; empty for none
  void open(String node, List<Message> messages);
}
