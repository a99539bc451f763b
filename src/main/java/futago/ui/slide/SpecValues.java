package futago.ui.slide;

import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The spec values to highlight in commands and files: names, addresses, devices, paths and ports.
/// Short values are excluded, because they match by coincidence.
record SpecValues(Set<String> values) {
  private static final int SHORTEST = 3;

  static SpecValues of(ClusterSpec spec) {
    var values = new LinkedHashSet<String>();
    values.add(spec.name());
    for (NodeSpec node : spec.nodes()) {
      values.add(node.name());
      values.add(node.address());
      values.add(node.interfaceName());
      node.replication()
          .ifPresent(link -> values.addAll(List.of(link.address(), link.interfaceName())));
      values.add(spec.diskOf(node).path());
    }
    values.add(spec.virtualIp().address());
    values.add(spec.drbd().resource());
    values.add(spec.drbd().device());
    values.add(Integer.toString(spec.drbd().port()));
    values.add(spec.drbd().mount());
    spec.drbd().resyncRate().ifPresent(values::add);
    values.add(Integer.toString(spec.postgresql().port()));
    values.addAll(spec.postgresql().clients());
    values.removeIf(value -> value.length() < SHORTEST);
    return new SpecValues(values);
  }

  /// Returns a regular expression that matches any value as a whole word, longest first.
  Optional<String> pattern() {
    return values.isEmpty()
        ? Optional.empty()
        : Optional.of(
            values.stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w.])(?:", ")(?![\\w])")));
  }
}
