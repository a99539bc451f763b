package futago.ui.settings;

import futago.spec.Problem;
import futago.text.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Maps each validation problem to the form field where the user expects it, and adapts its
/// message.
///
/// @param model the form's input
/// @param fenceDevices the input for each node's fence device
record FieldProblems(ConnectModel model, List<FenceDeviceInput> fenceDevices) {
  private static final Set<String> MISSING = Set.of("spec.field.missing", "spec.text.empty");
  private static final Set<String> MAIL_SERVER = Set.of("spec.alert.by", "spec.alert.login");

  /// Returns the messages by field path.
  Map<String, List<Message>> of(List<Problem> problems) {
    var found = new LinkedHashMap<String, List<Message>>();
    for (Problem problem : problems) {
      for (String path : fieldsOf(problem.path())) {
        found.computeIfAbsent(path, _ -> new ArrayList<>()).add(messageFor(problem, path));
      }
    }
    return found;
  }

  /// Adapts a message to the form. The parser's message for a missing value quotes JSON, which
  /// would be confusing here.
  private static Message messageFor(Problem problem, String path) {
    String options = path + ".";
    if (path.endsWith(".options") && problem.path().startsWith(options)) {
      // Several options share this field, so name the option.
      String option = problem.path().substring(options.length());
      return Message.of("spec.located", option, problem.message());
    }
    if (MAIL_SERVER.contains(problem.message().key())) {
      // The parser describes the URL, which the form composes.
      return Message.of("ui.alert.by.invalid");
    }
    return MISSING.contains(problem.message().key())
        ? Message.of("ui.connect.missing")
        : problem.message();
  }

  private List<String> fieldsOf(String specPath) {
    if (specPath.equals("drbd.disk")) {
      return disks();
    }
    if (specPath.equals("witness")) {
      return List.of(FormField.WITNESS.path());
    }
    for (int node = 0; node < 2; node++) {
      String path = "nodes[" + node + "].";
      if (specPath.equals(path + "disk")) {
        return List.of(FormField.nodeDisk(node).path());
      }
      if (specPath.equals(path + "replication")) {
        return List.of(FormField.linkInterface(node).path());
      }
      if (specPath.startsWith(path + "fencing")) {
        return List.of(fenceDevices.get(node).fieldOf(specPath));
      }
    }
    return List.of(specPath);
  }

  /// Returns the fields to flag for a missing disk: the image, or each node's blank disk field.
  private List<String> disks() {
    return model.diskKind().get() == ConnectModel.DiskKind.IMAGE
        ? List.of(FormField.IMAGE.path())
        : Stream.of(FormField.nodeDisk(0), FormField.nodeDisk(1))
            .filter(field -> model.text(field).get().isBlank())
            .map(FormField::path)
            .toList();
  }
}
