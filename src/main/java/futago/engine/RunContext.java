package futago.engine;

import futago.remote.NodeLocks;
import futago.spec.NodeSpec;
import java.util.Map;

/// The connections and services that all parts of one run share.
record RunContext(
    Map<String, MeteredNode> nodes,
    Reporter reporter,
    FailureFactory failures,
    Cancellation cancellation,
    NodeLocks locks) {
  FanOut fanOut() {
    return cancellation.fanOut();
  }

  MeteredNode remote(NodeSpec node) {
    return nodes.get(node.name());
  }
}
