package futago.endtoend;

import static futago.endtoend.LabCluster.REUSED;
import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.context.ExitStatus;
import futago.practice.lab.Lab;
import java.time.Duration;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Gives a test class a lab of its own, with blank nodes or a healthy cluster in which alice is
/// active. Each [ClusterKind] is built once, and later classes start from its [LabSnapshot].
///
/// `-Dfutago.lab.reuse=NAME` uses that lab as it is if it runs, and leaves it up.
class LabFixture implements BeforeAllCallback, AfterAllCallback {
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
      awaitAliceActive(kind);
    }
  }

  private void start(ClusterKind wanted) throws Exception {
    if (wanted == ClusterKind.BLANK) {
      lab().up();
      if (UbuntuParts.WANTED) {
        UbuntuParts.install(cluster);
      }
      return;
    }
    String snapshot = LabSnapshot.nameOf(wanted);
    if (lab().hasSnapshot(snapshot)) {
      lab().upFrom(snapshot);
    } else {
      LabSnapshot.deleteOutdated();
      start(wanted.base());
      awaitAliceActive(wanted.base());
      cluster.protect(wanted.protection());
      wanted.build(cluster);
      if (UbuntuParts.WANTED) {
        UbuntuParts.assertUsed(cluster);
      }
      if (LabSnapshot.IS_SAVED) {
        lab().saveSnapshot(snapshot);
      }
    }
  }

  /// Either node can win the race after a boot.
  private void awaitAliceActive(ClusterKind started) throws Exception {
    if (started == ClusterKind.BLANK) {
      return;
    }
    var inspector = new LabInspector(cluster);
    inspector.awaitHealthy(BOOT_TIMEOUT);
    if (!inspector.active().equals("alice")) {
      LabCluster.await("the database has moved to alice", BOOT_TIMEOUT, this::switchesOverToAlice);
      inspector.awaitHealthy(BOOT_TIMEOUT);
    }
    assertThat(inspector.active()).isEqualTo("alice");
  }

  /// Futago refuses until a node that has just booted is ready.
  private boolean switchesOverToAlice() throws Exception {
    LabCluster.Result result =
        cluster.futago(
            LabCluster.words(
                "switchover", cluster.spec(), "--to", "alice", "--yes", "--wait", "5m"));
    assertThat(result.status()).as(result.output()).isIn(ExitStatus.DONE, ExitStatus.REFUSED);
    return result.status() == ExitStatus.DONE;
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
