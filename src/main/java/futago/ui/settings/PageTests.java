package futago.ui.settings;

import futago.operation.build.HostReport;
import futago.platform.Platform;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Tests the answers of each page on the machines. Every result arrives on the JavaFX thread.
record PageTests(ConnectModel model, Assistants assistants) {
  private static final TestResult PASSED = new TestResult(true, List.of());

  CompletableFuture<TestResult> of(WizardPage page) {
    return switch (page) {
      case HOSTS -> hosts();
      case DISK -> withSpec(this::diskAndAddress);
      case PROTECTION -> protection();
      case BACKUPS -> withSpec(this::backupsAndAlerts);
      case REVIEW -> CompletableFuture.completedFuture(PASSED);
    };
  }

  private CompletableFuture<TestResult> hosts() {
    return inspect(0)
        .thenCombine(inspect(1), TestResult::and)
        .thenApply(both -> both.passed() ? compareSystems() : both);
  }

  /// The machine's own card shows the details.
  private CompletableFuture<TestResult> inspect(int host) {
    String address = model.text(FormField.hostAddress(host)).get();
    return assistants
        .hosts()
        .test(model, host)
        .thenApply(_ ->
            model
                    .report(host)
                    .filter(report ->
                        report.root() && (report.canBeNode() || host == ConnectModel.WITNESS))
                    .isPresent()
                ? PASSED
                : TestResult.failed(Message.of("wizard.test.host", address)));
  }

  private TestResult compareSystems() {
    List<String> systems =
        Stream.of(0, 1)
            .flatMap(node -> model.report(node).flatMap(HostReport::platform).stream())
            .map(Platform::title)
            .distinct()
            .toList();
    return systems.size() > 1
        ? TestResult.failed(
            Message.of("wizard.test.systems", systems.getFirst(), systems.getLast()))
        : PASSED;
  }

  /// A fault of the third machine belongs to the next page. A saved cluster keeps it, because the
  /// checks would take its absence for a change.
  private CompletableFuture<TestResult> diskAndAddress(ClusterSpec spec) {
    return preflight(model.isSavedCluster() ? spec : spec.withoutWitness());
  }

  private CompletableFuture<TestResult> protection() {
    if (!model.safeguards().setsUpWitness()) {
      return withSpec(this::preflight);
    }
    return inspect(ConnectModel.WITNESS)
        .thenCompose(third ->
            third.passed() ? withSpec(this::preflight) : CompletableFuture.completedFuture(third));
  }

  private CompletableFuture<TestResult> preflight(ClusterSpec spec) {
    return start(true, done -> assistants.preflight().accept(spec, done));
  }

  /// The tests run in turn, because each can prompt for a password.
  private CompletableFuture<TestResult> backupsAndAlerts(ClusterSpec spec) {
    List<AlertChannel> channels =
        spec.alerts().channels().stream().filter(AlertChannel::notifiesPeople).toList();
    return start(spec.backup().isPresent(), done -> assistants.backups().test(spec, done))
        .thenCompose(backups ->
            start(!channels.isEmpty(), done -> assistants.alerts().test(spec, channels, done))
                .thenApply(backups::and));
  }

  private CompletableFuture<TestResult> withSpec(
      Function<ClusterSpec, CompletableFuture<TestResult>> test) {
    var untested =
        new TestResult(TestResult.Verdict.CAUTION, List.of(Message.of("wizard.test.incomplete")));
    return model
        .spec()
        .get()
        .map(test)
        .orElseGet(() -> CompletableFuture.completedFuture(untested));
  }

  private static CompletableFuture<TestResult> start(
      boolean needed, Consumer<Consumer<TestResult>> test) {
    var result = new CompletableFuture<TestResult>();
    if (needed) {
      test.accept(result::complete);
    } else {
      result.complete(PASSED);
    }
    return result;
  }
}
