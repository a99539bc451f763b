package futago.ui.home;

import futago.spec.ClusterSpec;
import futago.ui.theme.Value;
import java.nio.file.Path;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/// A cluster that has a card on the Home page.
///
/// @param hosts the names of both hosts, as far as they are known
/// @param file its spec file or draft; empty for a simulation
/// @param state its status summary
/// @param last the outcome of its last run
public record KnownCluster(
    Kind kind,
    String name,
    String hosts,
    Optional<Path> file,
    ObservableValue<ClusterSummary> state,
    Value<Optional<LastRun>> last) {

  /// The kind of entry, which determines what a click opens.
  public enum Kind {
    /// The open cluster.
    OPEN,
    /// The open cluster, if it is the practice lab.
    LAB,
    /// A valid spec file; a click connects to the cluster.
    SAVED,
    /// A draft; a click opens the form.
    DRAFT,
    /// An invalid file; a click shows its problems.
    BROKEN;

    public boolean isOpen() {
      return this == OPEN || this == LAB;
    }
  }

  KnownCluster(Kind kind, String name, String hosts, Path file, ClusterSummary state) {
    this(kind, name, hosts, Optional.of(file), new Value<>(state), new Value<>(Optional.empty()));
  }

  /// Creates an entry from a valid spec.
  public static KnownCluster of(
      Kind kind, ClusterSpec spec, Optional<Path> file, ObservableValue<ClusterSummary> state) {
    return new KnownCluster(
        kind,
        spec.name(),
        spec.firstNode().name()
            + " / "
            + spec.secondNode().name()
            + " · "
            + spec.virtualIp().address(),
        file,
        state,
        new Value<>(Optional.empty()));
  }
}
