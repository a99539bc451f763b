package futago.ui.operations;

import futago.spec.ClusterSpec;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the Operations page without a window.
final class OperationsPages {
  private OperationsPages() {}

  static OperationsView.Context context(ClusterSpec spec) {
    return new OperationsView.Context(
        spec,
        Optional.of(Path.of("cluster.json")),
        false,
        () -> {},
        _ -> {},
        () -> {},
        Optional.empty());
  }

  /// Returns a checklist whose given rows are open.
  static ChecklistModel opened(ClusterSpec spec, String... rows) {
    var model = new ChecklistModel(spec);
    Stream.of(rows).forEach(model::open);
    return model;
  }
}
