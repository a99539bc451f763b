package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the life cycle of a lab and its cluster as a non-root user. The test creates that user,
/// who gets a separate image. `-Dfutago.lab.user=NAME` uses an existing user and keeps that user's
/// image.
@Tag("lab")
class OrdinaryUserLabTest {
  private static final String GIVEN = System.getProperty("futago.lab.user", "");
  private static final String USER = GIVEN.isEmpty() ? "futago-lab-user" : GIVEN;
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Path HOME = Path.of("/home", USER);
  private static final Path SPEC = HOME.resolve(".local/state/futago/lab/lab/cluster.json");

  @BeforeAll
  static void createUser() throws Exception {
    if (GIVEN.isEmpty()) {
      root("useradd --create-home --shell /bin/sh " + USER);
    }
    // In case udev has not set this mode.
    root("chmod 666 /dev/net/tun");
    root(
        "rm -rf %1$s/futago && cp -r target/futago %1$s/futago && chown -R %2$s: %1$s/futago"
            .formatted(HOME, USER));
  }

  @AfterAll
  static void deleteUser() throws Exception {
    user("futago/bin/futago lab down");
    if (GIVEN.isEmpty()) {
      root("userdel --remove " + USER);
    }
  }

  @Test
  void theLabAndItsClusterNeedNoRoot() throws Exception {
    futago("lab up");
    assertThat(futago("lab ssh bob -- id -un").strip()).isEqualTo("root");

    // From outside the lab, where the nodes are reachable only by SSH.
    futago("apply %s --until pacemaker --yes --accept-host-keys".formatted(SPEC));
    assertThat(futago("status " + SPEC)).contains("alice", "bob");
    String probe = "futago/bin/futago probe %s --through any --for 5s".formatted(SPEC);
    LabCluster.await("a client writes", LONG, () -> user(probe).status() == 0);

    // From inside the lab's network.
    futago("lab exec -- futago/bin/futago switchover %s --yes --wait 5m".formatted(SPEC));
    assertThat(futago("lab ssh bob -- mountpoint /mnt/pgsql-data")).contains("is a mountpoint");

    futago("lab down");
    assertThat(SPEC).doesNotExist();
    assertThat(user("ps -u " + USER + " -o args=").output()).doesNotContain("umid=", "qemu-system");
  }

  private static String futago(String arguments) throws Exception {
    KernelNode.Result result = user("futago/bin/futago " + arguments);
    assertThat(result.status()).as(arguments + "\n" + result.output()).isZero();
    return result.output();
  }

  private static KernelNode.Result user(String command) throws Exception {
    String login = "export LANG=C.UTF-8 FUTAGO_POSTGRES_PASSWORD=lab-user; " + command;
    return KernelNode.runLocally(
        Run.asRoot("runuser", "--login", USER, "--command", login).within(Duration.ofHours(1)));
  }

  private static void root(String command) throws Exception {
    KernelNode.Result result = KernelNode.runLocally(Run.asRoot("sh", "-c", command));
    assertThat(result.status()).as(command + "\n" + result.output()).isZero();
  }
}
