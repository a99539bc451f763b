package futago.ui.home;

import futago.spec.ClusterSpec;
import futago.ui.look.Value;
import java.nio.file.Path;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/// A cluster that has a card at Home.
///
/// @param name what it is called
/// @param hosts the names of both, as far as they are typed
/// @param file its file or draft; a simulation has none
/// @param state how it fares
/// @param last how its last run ended
public record KnownCluster(
    Kind kind,
    String name,
    String hosts,
    Optional<Path> file,
    ObservableValue<Glimpse> state,
    Value<Optional<LastRun>> last) {

  /// What a click on it leads to.
  public enum Kind {
    /// The one that is open.
    OPEN,
    /// One that has to be connected to.
    SAVED,
    /// The form.
    DRAFT,
    /// What is wrong with its file.
    BROKEN
  }

  KnownCluster(Kind kind, String name, String hosts, Path file, Glimpse state) {
    this(kind, name, hosts, Optional.of(file), new Value<>(state), new Value<>(Optional.empty()));
  }

  /// One that is whole.
  public static KnownCluster of(
      Kind kind, ClusterSpec spec, Optional<Path> file, ObservableValue<Glimpse> state) {
    return new KnownCluster(
        kind,
        spec.name(),
        spec.act().name() + " / " + spec.sby().name() + " · " + spec.virtualIp().address(),
        file,
        state,
        new Value<>(Optional.empty()));
  }
}
