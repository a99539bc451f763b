package futago.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import futago.local.Laptop;
import futago.spec.SshSpec;
import futago.text.Message;
import futago.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests Windows-style paths in the SSH configuration and the advice given on Windows.
@ExtendWith(Laptop.There.class)
class LaptopSshTest {
  private final SshFiles files = SshFiles.ofUser(Map.of());

  @ParameterizedTest
  @EnumSource(names = "WINDOWS")
  void backslashesPartFolders(Laptop laptop) throws IOException {
    Path hosts = Files.createDirectories(files.config().resolveSibling("hosts"));
    Files.writeString(hosts.resolve("a.conf"), "IdentityFile ~\\.ssh\\key");

    for (String pattern : List.of("hosts\\*.conf", "~\\.ssh\\h*\\a.conf", hosts + "\\?.conf")) {
      Files.writeString(files.config(), "Include " + pattern);
      var place =
          new ResolvedHost(
              files, "alice", new UserSettings(files, _ -> {}).of("alice"), "root", 22);
      assertThat(place.identities()).as(pattern).containsExactly(hosts.resolveSibling("key"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = "WINDOWS")
  void noProgramIsAdvisedThatWindowsLacks(Laptop laptop) throws IOException {
    var alice =
        new SshSpec(
            "alice", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);
    Message remedy =
        new LoginErrors("alice", new TargetResolver(files).resolve(alice))
            .noPassword(List.of())
            .remedy();

    for (Locale language : List.of(Locale.ENGLISH, Locale.JAPANESE)) {
      assertThat(Texts.in(language).format(remedy))
          .contains("authorized_keys", "root@alice")
          .doesNotContain("ssh-copy-id");
    }
  }
}
