package futago.cli.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// What `check` says about a template of `init` that was not edited enough, on Debian 12.
class TemplateTest {
  @TempDir private Path home;

  private TestCli.Result check(Consumer<ObjectNode> edit) throws IOException {
    var cli = new TestCli(home);
    cli.hosts.put("witness", TestCli.host("witness"));
    for (var host : cli.hosts.values()) {
      host.answers("curl", 0, "absent");
      host.answers("alert-secrets", 0, "end");
      host.answers("alerts", 0, "absent");
    }
    var json = (ObjectNode) JsonMapper.shared().readTree(cli.run("init").out());
    edit.accept(json);
    Path file = Files.writeString(home.resolve("cluster.json"), json.toString());
    return cli.run("check", file.toString());
  }

  private TestCli.Result checkWithMail(String recipients, String server) throws IOException {
    return check(json -> {
      json.remove("witness");
      json.remove("backup");
      json.withObject("/postgresql").put("version", "15");
      json.withObject("/alerts/0").put("mail", recipients).put("by", server);
    });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "admin@example.com | smtp://mail.test:587 | admin@example.com",
        "it@office.test, Admin@Example.com | mail.test | Admin@Example.com",
        "it@office.test | SMTP.example.com | smtp://smtp.example.com"
      })
  void anExampleValueInAlertsIsAConflict(String recipients, String server, String named)
      throws IOException {
    TestCli.Result result = checkWithMail(recipients, server);

    assertThat(result.status()).as(result.err()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.out()).contains("no alert would reach you: " + named + ".");
  }

  @Test
  void similarNamesAreAccepted() throws IOException {
    TestCli.Result result = checkWithMail("admin@example.com.test", "smtp.example.com.test");

    assertThat(result.status()).as(result.out() + result.err()).isZero();
  }

  @Test
  void debian12GetsTheEditsForItsOwnPackages() throws IOException {
    String location = "\"pgbackrest://futago-backup@192.168.137.9/srv/futago-backups\"";

    assertThat(check(_ -> {}).out())
        .contains("set \"postgresql.version\" to \"15\", and \"backup.to\" to " + location);
    assertThat(check(json -> json.withObject("/postgresql").put("version", "15")).out())
        .contains("set \"backup.to\" to " + location);
  }
}
