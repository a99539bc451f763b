package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.ChangedHostKey;
import futago.remote.ssh.HostKeyPolicy;
import futago.spec.NodeSpec;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Checks that only opening a cluster asks about a changed host key.
class ChangedKeyDialogTest extends WindowFixture {
  private final AtomicInteger refusals = new AtomicInteger();

  @Override
  WindowContext context() {
    return TestWindow.context(home, Map.of(), (node, _, hostKeys) -> connect(node, hostKeys));
  }

  /// Bob's key has changed.
  private RemoteNode connect(NodeSpec node, HostKeyPolicy hostKeys) throws RemoteException {
    var key = new ChangedHostKey(node.name(), node.address(), "ssh-rsa", "SHA256:abcDEF12xyz");
    if (node.name().equals("alice") || hostKeys.replaces(key)) {
      return cluster.nodes().get(node.name());
    }
    refusals.incrementAndGet();
    throw new RemoteException(
        node.name(), RemoteException.Kind.HOST_KEY_CHANGED, key.warning(), key.question(), null);
  }

  @Test
  void thePollsOfAMonitoredClusterDoNotAskAgain() throws Exception {
    Path file = file();
    window.on(() -> window.frame().open(file));
    window.await(() -> window.has("#changed-key"));
    assertThat(window.text("#changed-key")).contains("ssh_host_rsa_key.pub");
    window.fire("#dialog-no");

    window.await(() -> window.has("#dialog-yes") && !window.has("#changed-key"));
    refusals.set(0);
    window.fire("#dialog-yes");

    window.await(
        () -> window.has("#changed-key") || (refusals.get() > 0 && window.has("#node-alice")));
    assertThat(window.has("#dialog")).isFalse();
  }
}
