package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.command.Secret;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.remote.ssh.Credentials;
import futago.remote.ssh.SecretRequest;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.ui.ask.LoginDialogs;
import futago.ui.ask.Logins;
import futago.ui.ask.SecretsForm;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javafx.application.Platform;
import javafx.scene.control.PasswordField;
import org.junit.jupiter.api.Test;

/// Checks that passwords are requested once, in one dialog, and only a mistyped one is asked again.
class PasswordsTest extends WindowFixture {

  private final List<String> tried = new CopyOnWriteArrayList<>();

  /// Each host's password is its name.
  @Override
  WindowContext context() {
    return TestWindow.context(home, Map.of(), (node, credentials, _) -> connect(node, credentials));
  }

  private RemoteNode connect(NodeSpec node, Credentials credentials) throws RemoteException {
    Optional<Secret> given =
        credentials.supply(
            new SecretRequest(
                SecretRequest.Kind.SSH_PASSWORD, node.name(), "root@" + node.address(), ""));
    given.ifPresent(_ -> tried.add(node.name()));
    if (given.equals(Optional.of(Secret.of(node.name())))) {
      return cluster.nodes().get(node.name());
    }
    throw RemoteException.of(
        node.name(),
        RemoteException.Kind.AUTHENTICATION_FAILED,
        null,
        given.isPresent() ? "remote.password-wrong" : "remote.password-missing",
        "root",
        "–");
  }

  private LoginDialogs dialogs() {
    return new LoginDialogs(
        window.frame().dialogs(), window.frame().language(), Platform::runLater);
  }

  private List<PasswordField> fields() {
    return window.ask(() ->
        window.frame().node().lookupAll(".password-field").stream()
            .map(PasswordField.class::cast)
            .sorted(
                Comparator.comparingInt(field ->
                    field
                        .getParent()
                        .getParent()
                        .getChildrenUnmodifiable()
                        .indexOf(field.getParent())))
            .toList());
  }

  private void answer(String... texts) {
    window.await(() -> fields().size() == texts.length);
    window.on(() -> {
      for (int i = 0; i < texts.length; i++) {
        fields().get(i).setText(texts[i]);
      }
    });
    window.fire("#secrets-ok");
  }

  private static <T> Future<T> begun(Callable<T> work) {
    var task = new FutureTask<>(work);
    Thread.startVirtualThread(task);
    return task;
  }

  @Test
  void bothHostsAskInOneFormAndOnlyTheMistypedOneAgain() throws Exception {
    var logins = new Logins(context().connector(), Map.of(), dialogs());
    Future<RemoteNode> bob = begun(() -> logins.connect(plan.sby(), 1));
    window.await(() -> fields().size() == 1);
    List<Future<RemoteNode>> both = List.of(begun(() -> logins.connect(plan.act(), 0)), bob);
    window.await(() -> fields().size() == 2);
    assertThat(fields().getFirst().getAccessibleText()).contains("alice");
    assertThat(window.ask(() -> fields().getFirst().getScene().getFocusOwner()))
        .isEqualTo(fields().getFirst());
    answer("alice", "");
    window.await(() ->
        window.has("#dialog") && window.says("#dialog", "bob: the password for root was rejected"));
    answer("bob");
    for (Future<RemoteNode> each : both) {
      each.get(60, TimeUnit.SECONDS);
    }
    assertThat(tried).containsExactlyInAnyOrder("alice", "bob", "bob");
    assertThat(begun(() -> logins.connect(plan.act())).get(60, TimeUnit.SECONDS).name())
        .isEqualTo("alice");
    assertThat(logins.connectWithoutPrompts(plan.sby()).name()).isEqualTo("bob");
  }

  @Test
  void aHostThatAnswersLateDoesNotDisplaceWhatIsBeingTyped() throws Exception {
    var logins = new Logins(context().connector(), Map.of(), dialogs());
    Future<RemoteNode> bob = begun(() -> logins.connect(plan.sby(), 1));
    window.await(() -> fields().size() == 1);
    window.write("#dialog-secret", "b");
    Future<RemoteNode> alice = begun(() -> logins.connect(plan.act(), 0));
    answer("bob", "alice");
    assertThat(bob.get(60, TimeUnit.SECONDS).name()).isEqualTo("bob");
    assertThat(alice.get(60, TimeUnit.SECONDS).name()).isEqualTo("alice");
  }

  @Test
  void aWrongOneOfTheEnvironmentIsTriedOnceAndNeverUnasked() {
    var logins =
        new Logins(context().connector(), Map.of("FUTAGO_SSH_PASSWORD", "wrong"), dialogs());
    var watched = new LockoutGuard(() -> logins.connect(plan.act()));
    assertThatThrownBy(watched::open).isInstanceOf(RemoteException.class);
    assertThatThrownBy(watched::open).isInstanceOf(RemoteException.class);
    assertThatThrownBy(() -> logins.connectWithoutPrompts(plan.act()))
        .isInstanceOf(RemoteException.class);
    assertThat(tried).containsExactly("alice");
  }

  @Test
  void aNewOneThatDiffersIsTypedAgainAndTheOthersStay() throws Exception {
    Future<List<Secret>> asked =
        begun(() ->
            dialogs()
                .ask(
                    List.of(
                        SecretsForm.SecretField.of(
                            Message.of("ui.open.password", "app"), true, _ -> Optional.empty()),
                        SecretsForm.SecretField.of(
                            Message.of("ui.open.switch", "bob", "fence_ipmilan"),
                            false,
                            _ -> Optional.empty()))));
    answer("long enough", "long enuogh", "switch");
    assertThat(window.says("#dialog", "do not match")).isTrue();
    assertThat(fields()).map(PasswordField::getText).containsExactly("", "", "switch");
    answer("long enough", "long enough", "switch");
    assertThat(asked.get(60, TimeUnit.SECONDS))
        .containsExactly(Secret.of("long enough"), Secret.of("switch"));
  }

  @Test
  void homeAsksForNone() throws Exception {
    Path file = file();
    window.on(() -> {
      window.frame().remember(window.frame().settings().opened(file.toString()));
      window.frame().home();
    });
    window.await(() ->
        window.has(".cluster-card") && window.says(".cluster-card", "Open the cluster to log in"));
    assertThat(window.has("#dialog")).isFalse();
  }
}
