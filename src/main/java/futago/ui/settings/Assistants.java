package futago.ui.settings;

import futago.spec.ClusterSpec;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// What the wizard needs from outside to test its pages.
///
/// @param preflight runs the build's preflight checks in the background, and passes on the result
///   on the JavaFX thread
public record Assistants(
    HostTester hosts,
    BiConsumer<ClusterSpec, Consumer<TestResult>> preflight,
    BackupAssistant backups,
    AlertTester alerts) {}
