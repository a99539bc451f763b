package futago.endtoend;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The lab shared by the double-failure tests. It starts before the first test class and stops
/// after the last. Each class starts with a healthy cluster.
///
/// `-Dfutago.lab.name=NAME` uses a running lab and leaves it up.
final class SafetyLab implements BeforeAllCallback, AfterAllCallback {
  private static LabCluster cluster;

  static LabCluster cluster() {
    return cluster;
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    context
        .getRoot()
        .getStore(ExtensionContext.Namespace.GLOBAL)
        .getOrComputeIfAbsent(SafetyLab.class, key -> new SafetyLab().start());
    cluster.succeeds("apply");
    new LabInspector(cluster).awaitHealthy(DoubleFailure.LONG);
  }

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    if (StopAtFirstFailure.hasFailed(context.getRequiredTestClass())) {
      cluster.keepEvidence();
    }
  }

  private AutoCloseable start() {
    String given = System.getProperty("futago.lab.name");
    try {
      cluster = new LabCluster(given == null ? "safety" : given);
      if (given != null) {
        return () -> {};
      }
      cluster.lab().down(false);
      cluster.lab().up();
      if (cluster.protection().contains(LabProtection.WITNESS)) {
        cluster.lab().addWitness();
      }
    } catch (Exception e) {
      throw new IllegalStateException("the lab does not come up", e);
    }
    return () -> cluster.lab().down(false);
  }
}
