package futago.operation.build;

import futago.cluster.reading.ClusterNodes;
import futago.command.Run;
import futago.command.Template;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.NodeConnector;
import futago.remote.ssh.SshKeys;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.FileErrors;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Authorizes the user's SSH key on both nodes, so that Futago can log in without a password.
///
/// @param home the user's home directory
public record KeyInstaller(
    ClusterSpec spec, ClusterNodes nodes, NodeConnector connector, Path home) {
  private static final List<String> DEFAULT_KEYS = List.of("id_ed25519", "id_ecdsa", "id_rsa");
  private static final Run LOGIN_USER = Run.script("echo \"${SUDO_USER:-$(id -un)}\"");

  /// The private key that logins to a node use. It is created if it does not exist.
  public Path keyFor(NodeSpec node) {
    Path directory = home.resolve(".ssh");
    return node.ssh()
        .identity()
        .map(file -> home.resolve(file.replaceFirst("^~[/\\\\]", "")))
        .or(() -> DEFAULT_KEYS.stream().map(directory::resolve).filter(Files::exists).findFirst())
        .orElse(directory.resolve(DEFAULT_KEYS.getFirst()));
  }

  /// Installs the key, and then logs in to each node without any password. Blocks.
  ///
  /// @return what failed; empty if both logins succeeded
  public List<Message> install() throws InterruptedException {
    var problems = new ArrayList<Message>();
    for (NodeSpec node : spec.nodes()) {
      try {
        authorize(node).ifPresentOrElse(problems::add, () -> logIn(node).ifPresent(problems::add));
      } catch (IOException e) {
        problems.add(
            Message.of("remote.key-unusable", keyFor(node).toString(), FileErrors.reason(e)));
      } catch (RemoteException e) {
        problems.add(e.userMessage());
      }
    }
    return problems.stream().distinct().toList();
  }

  private Optional<Message> authorize(NodeSpec node)
      throws IOException, RemoteException, InterruptedException {
    String publicKey = SshKeys.publicKeyOfNewOrExisting(keyFor(node), "futago");
    RemoteNode host = nodes.get(node.name());
    String user =
        node.ssh().user().isPresent()
            ? node.ssh().user().get()
            : host.run(LOGIN_USER).output().strip();
    CommandResult result =
        host.run(
            Run.script(Template.render("scripts/authorize-key.sh", Map.of()), publicKey).as(user));
    return Optional.of(Message.of("remote.key-not-installed", node.name(), result.error().strip()))
        .filter(_ -> !result.succeeded());
  }

  private Optional<Message> logIn(NodeSpec node) {
    try (RemoteNode _ = connector.connect(node, Credentials.NONE, _ -> false)) {
      return Optional.empty();
    } catch (RemoteException e) {
      return Optional.of(Message.of("remote.key-not-enough", node.name(), e.userMessage()));
    }
  }
}
