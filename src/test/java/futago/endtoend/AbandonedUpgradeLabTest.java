package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A system upgrade that loses power during the installation, is resumed, and is then given up.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class AbandonedUpgradeLabTest {
  private static final String[] SYSTEM = {"--os", "--confirm", "pgha"};

  /// The lab's dpkg does not flush its files, as a real node's does.
  private static final String STOP_AFTER_THE_C_LIBRARY =
      """
      [ "$(getconf GNU_LIBC_VERSION)" != 'glibc 2.36' ] && grep -q 'Unpacking corosync' /var/log/futago-update.log &&
      pkill -STOP -x 'dpkg|apt-get' && sync
      """;

  @RegisterExtension
  private static final RecommendedCluster CLUSTER = RecommendedCluster.withFenceDevices();

  private static final LocaleDatabase NAMES = new LocaleDatabase(CLUSTER);

  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final LabMachines machines = CLUSTER.machines();

  @Test
  @Order(1)
  void theSameCommandFinishesAfterAPowerCut() throws Exception {
    NAMES.create();
    String standby = CLUSTER.peerOf(client.servingHost());
    String serverStart = client.serverStartTime();
    try (var background = Executors.newSingleThreadExecutor()) {
      Future<LabCluster.Result> upgrade = background.submit(() -> CLUSTER.upgrade(SYSTEM));
      await(
          "the installation is under way",
          Duration.ofMinutes(40),
          () -> upgrade.isDone() || machines.tryRun(standby, STOP_AFTER_THE_C_LIBRARY).isPresent());
      assertThat(upgrade.isDone()).as(() -> upgrade.resultNow().output()).isFalse();
      CLUSTER.lab().powerOff(standby);
      CLUSTER.lab().powerOn(standby);
      assertThat(upgrade.get().status()).isNotZero();
    }
    assertThat(machines.run(standby, "systemctl is-system-running --wait; ps -e -o comm="))
        .as("the processes after the boot")
        .doesNotContain("corosync");
    assertThat(client.serverStartTime()).isEqualTo(serverStart);

    CLUSTER.upgradeSucceeds(SYSTEM);

    assertThat(client.servingHost()).isEqualTo(standby);
    assertThat(CLUSTER.release(standby)).isEqualTo("13");
    NAMES.assertSound();
    application.assertComplete(client);
  }

  @Test
  @Order(2)
  void aHostWithDebian12ReplacesTheUpgradedNode() throws Exception {
    String upgraded = client.servingHost();
    CLUSTER.upgradeSucceeds("--os", "--rollback", "--yes");
    CLUSTER.putSpareInPlaceOf(upgraded, "carol");
    NAMES.generateLocale("carol");

    CLUSTER.succeeds("replace-node", "--confirm", upgraded);

    CLUSTER.succeeds("switchover", "--yes");
    application.assertHealthyAndComplete();
    assertThat(client.servingHost()).isEqualTo("carol");
    NAMES.assertSound();
    assertThat(CLUSTER.upgradeSucceeds("--os", "--rollback")).contains("both nodes run Debian 12");
  }
}
