package futago.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import futago.text.Texts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests what confirms a changed host key, and what its removal leaves in `known_hosts`.
class ChangedHostKeyTest {
  @ParameterizedTest
  @CsvSource({
    "SHA256:abcDEF12+/xyz, true",
    "' abcDEF12 ', true",
    "ａｂｃＤＥＦ１２, true",
    "abcDEF1, false",
    "abcdef12, false",
    "SHA256:a, false",
    "yes, false",
    "'', false"
  })
  void onlyTheFingerprintConfirms(String typed, boolean confirms) {
    var key = new ChangedHostKey("witness", "10.0.0.9", "ssh-ed25519", "SHA256:abcDEF12+/xyz");
    assertThat(key.isConfirmedBy(typed)).isEqualTo(confirms);
  }

  @ParameterizedTest
  @CsvSource({"ssh-ed25519, ed25519", "ecdsa-sha2-nistp384, ecdsa", "ssh-rsa, rsa", "ssh-dss, dsa"})
  void theWarningNamesTheFileOfTheOfferedType(String type, String algorithm) {
    var key = new ChangedHostKey("witness", "10.0.0.9", type, "SHA256:abc");
    for (Locale language : List.of(Locale.ENGLISH, Locale.JAPANESE)) {
      assertThat(Texts.in(language).format(key.warning()))
          .endsWith("ssh-keygen -lf /etc/ssh/ssh_host_" + algorithm + "_key.pub");
    }
  }

  @Test
  void otherHostsKeepTheirKeys(@TempDir Path home) throws Exception {
    String before =
        """
        # office
        10.0.0.9 ssh-rsa AAAA
        nas,10.0.0.9 ssh-ed25519 BBBB shared
        10.0.0.* ssh-ed25519 CCCC
        @revoked 10.0.0.9 ssh-ed25519 DDDD
        """;
    Path file = Files.writeString(home.resolve("known_hosts"), before);

    assertThat(KnownHosts.remove(file, "10.0.0.9", 22)).hasContent(before);

    var known = new KnownHosts(List.of(file));
    assertThat(known.of("10.0.0.9", 22))
        .extracting(KnownHosts.Entry::marker)
        .containsExactly(KnownHosts.Marker.REVOKED);
    assertThat(known.of("nas", 22)).hasSize(1);
    assertThat(known.of("10.0.0.8", 22)).hasSize(1);
  }
}
