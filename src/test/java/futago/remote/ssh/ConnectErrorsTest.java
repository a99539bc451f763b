package futago.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import futago.text.Texts;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectErrorsTest {
  @ParameterizedTest
  @CsvSource({"bob, bob is reachable", "192.0.2.7, bob (192.0.2.7) is reachable"})
  void aHostThatIsCalledLikeItsNodeIsNamedOnce(String host, String said) {
    var trouble =
        new ConnectErrors("bob", target(host)).explain(new ConnectException("Connection refused"));

    assertThat(Texts.in(Locale.ENGLISH).format(trouble.userMessage())).startsWith(said + ",");
  }

  @Test
  void aComputerWithoutANetworkIsNotToldThatTheHostAcceptsConnections() {
    var unreachable = new SocketException("Network is unreachable");

    var trouble = new ConnectErrors("bob", target("192.0.2.7")).explain(unreachable);

    assertThat(Texts.in(Locale.ENGLISH).format(trouble.userMessage()))
        .isEqualTo("bob: this computer has no network route to 192.0.2.7.");
    assertThat(ConnectErrors.isTransient(unreachable)).isFalse();
  }

  private static SshTarget target(String host) {
    return new SshTarget(
        host,
        22,
        "root",
        new SshTarget.Keys(List.of(), List.of(), false, Optional.empty(), false),
        List.of(),
        Optional.empty(),
        new SshTarget.HostKeyLookup(host, 22, List.of(), List.of(), false),
        false);
  }
}
