package futago.cli.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.remote.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Without a terminal, `apply` names all missing secrets at once.
class MissingSecretsTest {
  private TestCli cli;

  @BeforeEach
  void describeAClusterWithFencingAndBackups(@TempDir Path home) throws IOException {
    cli = new TestCli(home);
    cli.input =
        Files.readString(Path.of("src/test/resources/spec/protected.json"))
            .replace("\"9.3\"", "\"15\"")
            .replace("\"nodes\"", "\"backup\": {\"to\": \"/mnt/nas\"}, \"nodes\"");
    for (var host : cli.hosts.values()) {
      host.on("repo1-cipher-pass", (_, _) -> new CommandResult(0, "\n\n.\n", ""));
      host.on("openssl enc", (_, _) -> new CommandResult(0, "empty", ""));
    }
  }

  @Test
  void allAreNamed() {
    TestCli.Result result = cli.run("apply", "-", "--yes");

    assertThat(result.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(result.err())
        .contains("FUTAGO_POSTGRES_PASSWORD", "FUTAGO_FENCING_PASSWORD", "FUTAGO_BACKUP_KEY");
  }

  @Test
  void thoseThatAreSetAreNotNamed() {
    cli.environment.put("FUTAGO_POSTGRES_PASSWORD", "the database password");
    cli.environment.put("FUTAGO_BACKUP_KEY", "0123456789ABCDEFGHJKMNPQRSTV");

    assertThat(cli.run("apply", "-", "--yes").err())
        .contains("FUTAGO_FENCING_PASSWORD")
        .doesNotContain("FUTAGO_POSTGRES_PASSWORD", "FUTAGO_BACKUP_KEY");
  }
}
