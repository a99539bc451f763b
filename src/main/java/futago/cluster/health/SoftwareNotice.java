package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.cluster.model.Requirement;
import futago.spec.ClusterSpec;
import futago.spec.SystemLocale;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds software that works now, but might keep a node from joining later. Like [VersionNotice],
/// the result does not affect the cluster's health.
public final class SoftwareNotice {
  private SoftwareNotice() {}

  /// Returns a notice if the nodes have different versions of Pacemaker.
  public static Optional<Finding> ofPacemaker(ClusterStatus status) {
    NodeReport first = status.nodes().getFirst();
    NodeReport second = status.nodes().getLast();
    Optional<String> one = first.software().pacemaker();
    Optional<String> other = second.software().pacemaker();
    if (one.isEmpty() || other.isEmpty() || one.equals(other)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
            "cluster.software.pacemaker", first.node(), one.get(), second.node(), other.get()));
  }

  /// Returns a notice for each locale that the databases need, but that a replaced or restored node
  /// would not get.
  public static List<Finding> ofLocales(ClusterSpec spec, ClusterStatus status) {
    Set<String> covered =
        spec.postgresql().content().locales().stream()
            .map(SoftwareNotice::identity)
            .collect(Collectors.toCollection(HashSet::new));
    List<Requirement> needs =
        status
            .groupOn()
            .flatMap(status::report)
            .map(active -> active.software().locales())
            .orElse(List.of());
    var notices = new ArrayList<Finding>();
    for (Requirement need : needs) {
      Optional<SystemLocale> locale =
          SystemLocale.parse(need.name()).filter(each -> !each.isBuiltIn());
      if (locale.isPresent() && covered.add(identity(locale.get()))) {
        notices.add(Finding.of("cluster.software.locale", need.name(), need.value()));
      }
    }
    return notices;
  }

  /// `ja_JP.utf8` and `ja_JP.UTF-8` are the same locale.
  private static String identity(SystemLocale locale) {
    return locale.definition() + "." + locale.encoding().orElse("");
  }
}
