package futago.endtoend;

import futago.practice.lab.Lab;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Gives a test class a lab of its own, with blank nodes or a healthy cluster. Each [ClusterKind]
/// is built once, and later classes start from its [LabSnapshot].
///
/// `-Dfutago.lab.reuse=NAME` uses that lab as it is if it runs, and leaves it up.
class LabFixture implements BeforeAllCallback, AfterAllCallback {
  private static final Optional<String> REUSED =
      Optional.ofNullable(System.getProperty("futago.lab.reuse"));
  private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(10);

  private final ClusterKind kind;
  private LabCluster cluster;

  LabFixture(ClusterKind kind) {
    this.kind = kind;
  }

  LabCluster cluster() {
    return cluster;
  }

  Lab lab() {
    return cluster.lab();
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    cluster = new LabCluster(REUSED.orElse("test"));
    boolean startsLab = REUSED.isEmpty() || !lab().status().ready();
    if (startsLab) {
      lab().down(false);
      start(kind);
    }
    cluster.protect(kind.protection());
    startClients();
    if (startsLab) {
      awaitHealthy(kind);
    }
  }

  private void start(ClusterKind wanted) throws Exception {
    if (wanted == ClusterKind.BLANK) {
      lab().up();
      return;
    }
    String snapshot = LabSnapshot.nameOf(wanted);
    if (lab().hasSnapshot(snapshot)) {
      lab().upFrom(snapshot);
    } else {
      LabSnapshot.deleteOutdated();
      start(wanted.base());
      awaitHealthy(wanted.base());
      cluster.protect(wanted.protection());
      wanted.build(cluster);
      lab().saveSnapshot(snapshot);
    }
  }

  private void awaitHealthy(ClusterKind started) throws Exception {
    if (started != ClusterKind.BLANK) {
      new LabInspector(cluster).awaitHealthy(BOOT_TIMEOUT);
    }
  }

  /// Saves the nodes' logs after a failure.
  void keepEvidence() throws Exception {
    cluster.keepEvidence();
  }

  /// Starts what the cluster must be able to reach while it comes up.
  void startClients() throws Exception {}

  /// Stops what a subclass has started in the lab.
  void stopClients() throws Exception {}

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    try {
      if (context.getExecutionException().isPresent()
          || StopAtFirstFailure.hasFailed(context.getRequiredTestClass())) {
        keepEvidence();
      }
    } finally {
      stopClients();
      if (REUSED.isEmpty()) {
        lab().down(false);
      }
    }
  }
}
