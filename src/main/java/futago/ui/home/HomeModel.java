package futago.ui.home;

import futago.cluster.reading.ClusterNodes;
import futago.spec.ClusterSpec;
import futago.spec.InvalidSpecException;
import futago.spec.SpecReader;
import futago.ui.home.KnownCluster.Kind;
import futago.ui.theme.Value;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ChangeListener;

/// All known clusters and their status. Use on the JavaFX thread only.
public final class HomeModel {

  private final DraftStore draftStore;
  private final Path journals;
  private final Function<ClusterSpec, ClusterNodes> connect;
  private final Executor fxExecutor;
  private final Map<Path, Watched> watched = new HashMap<>();
  private final Value<List<KnownCluster>> all = new Value<>(List.of());
  private final Value<Integer> findingCount = new Value<>(0);
  private final ChangeListener<ClusterSummary> counting = (_, _, _) -> count();

  private record Watched(BackgroundPoller poller, Value<ClusterSummary> state) {}

  /// @param connect creates connections that never prompt the user
  /// @param fxExecutor schedules a task on the JavaFX thread
  public HomeModel(
      DraftStore draftStore,
      Path journals,
      Function<ClusterSpec, ClusterNodes> connect,
      Executor fxExecutor) {
    this.draftStore = draftStore;
    this.journals = journals;
    this.connect = connect;
    this.fxExecutor = fxExecutor;
  }

  /// The open cluster, the recent ones, and the other files in the [DraftStore].
  public ReadOnlyObjectProperty<List<KnownCluster>> all() {
    return all;
  }

  /// The total number of findings in all clusters.
  public ReadOnlyObjectProperty<Integer> findingCount() {
    return findingCount;
  }

  /// Reloads the clusters from their files.
  ///
  /// @param opened the recently opened files
  /// @param open the open cluster, which its own page polls
  public void reload(Stream<Path> opened, Optional<KnownCluster> open) {
    List<Path> files =
        Stream.concat(opened, draftStore.files().stream())
            .distinct()
            .filter(file -> !open.flatMap(KnownCluster::file).equals(Optional.of(file)))
            .toList();
    List.copyOf(watched.keySet()).stream()
        .filter(file -> !files.contains(file))
        .forEach(this::stopPolling);
    all.get().forEach(each -> each.state().removeListener(counting));
    all.set(
        Stream.concat(
                open.stream(),
                files.stream().map(file -> draftStore.isDraft(file) ? draft(file) : saved(file)))
            .toList());
    all.get().forEach(each -> each.state().addListener(counting));
    count();
  }

  /// Stops all polling.
  public void close() {
    List.copyOf(watched.keySet()).forEach(this::stopPolling);
  }

  private void stopPolling(Path file) {
    Optional.ofNullable(watched.remove(file)).ifPresent(each -> each.poller().close());
  }

  private void count() {
    findingCount.set(
        all.get().stream().mapToInt(each -> each.state().getValue().findings().size()).sum());
  }

  private KnownCluster draft(Path file) {
    return draftStore
        .read(file)
        .map(typed ->
            new KnownCluster(
                Kind.DRAFT,
                typed.cluster().path("name").asString("…"),
                typed.cluster().at("/nodes/0/name").asString("…")
                    + " / "
                    + typed.cluster().at("/nodes/1/name").asString("…"),
                file,
                ClusterSummary.plain(
                    typed.source().isPresent() ? "ui.home.changed" : "ui.home.draft")))
        .orElseGet(() -> broken(file));
  }

  private KnownCluster saved(Path file) {
    try {
      ClusterSpec spec = SpecReader.read(file);
      if (!watched.containsKey(file) || !watched.get(file).poller().isPolling(spec)) {
        stopPolling(file);
        var state = new Value<>(ClusterSummary.plain("ui.home.asking"));
        watched.put(
            file,
            new Watched(
                new BackgroundPoller(spec, connect.apply(spec), fxExecutor, state::set), state));
      }
      KnownCluster known =
          KnownCluster.of(Kind.SAVED, spec, Optional.of(file), watched.get(file).state());
      Thread.startVirtualThread(() -> {
        Optional<LastRun> last = LastRun.of(journals, spec.name());
        fxExecutor.execute(() -> known.last().set(last));
      });
      return known;
    } catch (InvalidSpecException e) {
      stopPolling(file);
      return broken(file);
    }
  }

  private static KnownCluster broken(Path file) {
    return new KnownCluster(
        Kind.BROKEN,
        file.getFileName().toString(),
        "",
        file,
        ClusterSummary.plain("ui.home.broken"));
  }
}
