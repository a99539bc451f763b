package futago.cluster.reading;

import futago.cluster.model.ClusterStatus;
import futago.platform.Platform;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/// Fixtures for the test cluster of alice and bob.
public final class Example {
  public static final ClusterSpec SPEC = ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC));
  public static final Platform PLATFORM = Platforms.planned(PlatformName.DEBIAN_COROSYNC, "15");

  /// The same cluster on the CentOS 6 hosts of the 2014 talk. The spec does not name the platform.
  public static final ClusterSpec EL6 = ExampleSpec.of(Optional.empty());

  public static final Instant NOW = Instant.parse("2026-11-23T09:30:00Z");

  private Example() {}

  public static ClusterNodes nodes(NodeAccess alice, NodeAccess bob) {
    Map<String, NodeAccess> access = Map.of("alice", alice, "bob", bob);
    return new ClusterNodes(SPEC, node -> access.get(node.name()));
  }

  public static ClusterReader reader(ClusterNodes nodes) {
    return new ClusterReader(SPEC, nodes, InstantSource.fixed(NOW), Duration.ofMinutes(1));
  }

  /// Returns the status of a state captured from both nodes.
  public static ClusterStatus status(String state) {
    var alice = new CapturedNode("alice", Captures.DEBIAN_12, state);
    var bob = new CapturedNode("bob", Captures.DEBIAN_12, state);
    return status(alice, bob);
  }

  public static ClusterStatus status(CapturedNode alice, CapturedNode bob) {
    try (ClusterNodes nodes = nodes(() -> alice, () -> bob)) {
      return reader(nodes).read();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /// Returns the status of the cluster from the 2014 talk, using a spec that does not name the
  /// platform.
  public static ClusterStatus el6(El6Answers alice, El6Answers bob) {
    return el6(new CapturedNode("alice", alice.all()), new CapturedNode("bob", bob.all()));
  }

  public static ClusterStatus el6(CapturedNode alice, CapturedNode bob) {
    try (ClusterNodes nodes = nodes(() -> alice, () -> bob)) {
      return new ClusterReader(EL6, nodes, InstantSource.fixed(NOW), Duration.ofMinutes(1)).read();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
