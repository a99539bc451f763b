package futago.ui.build;

import futago.cluster.reading.ClusterNodes;
import futago.engine.Masker;
import java.util.concurrent.Executor;

/// The nodes of a practice cluster, on which an attendee may type.
///
/// @param simulated whether they run only what the simulator models
/// @param masker hides the cluster's secrets in what they print
/// @param fxExecutor schedules a task on the JavaFX thread
public record Shells(ClusterNodes nodes, boolean simulated, Masker masker, Executor fxExecutor) {}
