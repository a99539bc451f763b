package futago.cli.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.remote.RemoteException.Kind;
import futago.remote.ScriptedNode;
import futago.remote.ssh.SecretRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplyCommandTest {
  private static final String PASSWORD = "apply canary 'pw\"";

  @TempDir private Path home;
  private TestCli cli;
  private String spec;

  @BeforeEach
  void twoFreshHosts() throws IOException {
    cli = new TestCli(home);
    spec = cli.example();
    cli.environment.put("FUTAGO_POSTGRES_PASSWORD", PASSWORD);
  }

  @Test
  void buildsAndSaysWhatItCameTo() throws IOException {
    TestCli.Result result = cli.run("apply", spec);

    assertThat(result.status()).as(result.out() + result.err()).isZero();
    assertThat(result.err()).isEmpty();
    assertThat(result.out())
        .contains("alice and bob run Debian 12. Active node: alice")
        .contains("[ ok ] 4.10 ")
        .containsSubsequence("Done in ", "How to connect as ", "jdbc:postgresql://192.168.137.201")
        .doesNotContain("canary");
    assertThat(cli.hosts.get("alice").commands())
        .anyMatch(command -> command.contains("initdb"))
        .noneMatch(command -> command.contains("canary"));
    assertThat(cli.hosts.values()).allMatch(ScriptedNode::isClosed);
    assertThat(journal()).contains("\"RunFinished\"").doesNotContain("canary");
  }

  @ParameterizedTest
  @CsvSource({
    "UNREACHABLE, 1",
    "AUTHENTICATION_FAILED, 1",
    "SUDO_REFUSED, 1",
    "HOST_KEY_UNKNOWN, 3",
    "HOST_KEY_CHANGED, 3",
  })
  void theFailuresOfBothNodesAreReportedWithTheirRemedies(Kind kind, int status) {
    cli.connector =
        cli.failing(TestCli.trouble("alice", kind), TestCli.trouble("bob", Kind.UNREACHABLE));
    for (String command : new String[] {"check", "apply", "remove"}) {
      TestCli.Result result = cli.run(command, spec);
      assertThat(result.status()).isEqualTo(status);
      assertThat(result.err())
          .contains("alice: cannot resolve the host name h.")
          .contains("bob: cannot resolve the host name h.")
          .contains("\"ssh.host\" for node alice");
    }
    cli.connector = cli.failing(TestCli.trouble("alice", Kind.UNREACHABLE));
    assertThat(cli.run("check", spec).status()).isEqualTo(ExitStatus.FAILED);
    assertThat(cli.hosts.get("bob").isClosed()).isTrue();
  }

  @Test
  void aPasswordThatNobodyCanBeAskedForIsBadUsage() {
    cli.connector =
        (node, credentials, _) -> {
          var request =
              new SecretRequest(
                  SecretRequest.Kind.SSH_PASSWORD, node.name(), "root@" + node.name(), "");
          if (credentials.supply(request).isPresent()) {
            return cli.hosts.get(node.name());
          }
          throw TestCli.trouble(node.name(), Kind.AUTHENTICATION_FAILED);
        };
    assertThat(cli.run("check", spec).status()).isEqualTo(ExitStatus.BAD_INPUT);
    cli.environment.put("FUTAGO_SSH_PASSWORD", "x");
    assertThat(cli.run("check", spec).status()).isZero();
    cli.environment.remove("FUTAGO_SSH_PASSWORD");
    assertThat(cli.typing("x", "").run("check", spec).status()).isZero();
    assertThat(cli.questions)
        .hasSize(2)
        .last()
        .asString()
        .contains("Enter to use the same as for ");
  }

  @Test
  void controlCStopsAfterTheCommandThatRunsAndSaysWhereToGoOn() {
    var handler = new AtomicReference<Runnable>();
    cli.interrupts =
        newHandler -> {
          handler.set(newHandler);
          return () -> handler.set(null);
        };
    cli.hosts.get("alice").does("modprobe drbd", () -> handler.get().run());
    TestCli.Result result = cli.run("apply", spec);
    assertThat(result.status()).isEqualTo(ExitStatus.CANCELLED);
    assertThat(result.out())
        .contains("Press Ctrl-C again")
        .contains("The next step is 4.7 ")
        .contains("Resume with: futago apply " + spec);
    assertThat(cli.hosts.get("alice").commands()).noneMatch(each -> each.contains("initdb"));
    assertThat(handler).hasNullValue();
  }

  private String journal() throws IOException {
    try (var files = Files.walk(home.resolve(".local/state/futago/pgha"))) {
      Path file = files.filter(Files::isRegularFile).findFirst().orElseThrow();
      return Files.readString(file);
    }
  }
}
