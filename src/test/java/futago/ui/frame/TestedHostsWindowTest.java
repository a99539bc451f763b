package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.simulator.SimulatedCluster;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import java.time.Duration;
import java.util.Map;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.PasswordField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/// Tests the form after its connection test has reached two simulated hosts.
@Tag("slow")
class TestedHostsWindowTest extends WindowFixture {
  private static final Duration LONG = Duration.ofMinutes(1);

  private SimulatedCluster hosts;

  @Override
  WindowContext context() throws Exception {
    hosts = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC);
    return TestWindow.context(home, Map.of(), (node, _, _) -> hosts.connect(node));
  }

  @BeforeEach
  void testTheConnection() throws Exception {
    var journey = new Journey(window, home.resolve("pictures"), LONG, LONG);
    journey.fillIn(hosts.simulation.spec());
    assertThat(window.has("#field-nodes-0-disk-device-choices")).isFalse();
    journey.testConnection();
    window.click("#wizard-next");
  }

  @AfterEach
  @Override
  void close() throws Exception {
    super.close();
    hosts.close();
  }

  @Test
  void theSystemDiskFailsThePagesTestAndTheSpareOnePasses() {
    window.write("#field-nodes-1-disk-device", "/dev/sda1");
    window.click("#wizard-next");
    window.await(LONG, () -> window.has("#wizard-result"));
    assertThat(window.text("#wizard-result")).contains("bob", "/dev/sda1");
    new PictureSeries(window, "form").accept("refused");

    window.write("#field-nodes-1-disk-device", "/dev/sdb1");
    window.click("#wizard-next");
    window.await(LONG, () -> window.has("#protection-witness"));
  }

  @Test
  void aDiskInUseIsListedButCannotBeChosen() throws Exception {
    window.click("#field-nodes-0-disk-device-choices");
    MenuButton menu = window.part(MenuButton.class, "#field-nodes-0-disk-device-choices");
    window.await(menu::isShowing);
    assertThat(menu.getItems()).map(MenuItem::isDisable).contains(true, false);
    new PictureSeries(window, "form")
        .of(menu.getItems().getFirst().getParentPopup().getScene().getRoot(), "disks");

    new FxRobot().clickOn("#choice-dev-sda1");
    assertThat(window.text("#field-nodes-0-disk-device")).isEqualTo("/dev/sdb1");
  }

  @Test
  void aRepositoryThatDoesNotWorkIsAnnouncedByTheDialogsTitle() {
    window.fire("#backups-elsewhere");
    window.write("#field-backup-to", "/mnt/missing");
    window.finishWizard();
    window.await(LONG, () -> window.has("#dialog-secret"));
    window.on(() ->
        window
            .frame()
            .node()
            .lookupAll("#dialog .password-field")
            .forEach(field -> ((PasswordField) field).setText("a long password")));
    window.fire("#secrets-ok");
    window.await(LONG, () -> window.has("#dialog") && window.says("#dialog", "/mnt/missing"));
    assertThat(window.text(".dialog-title")).isEqualTo("Backups will not be set up");
  }

  @Test
  void aVirtualIpInAnotherSubnetStopsContinueUntilItIsConfirmed() throws Exception {
    window.write("#field-virtualIp-address", "192.168.140.201");
    window.finishWizard();
    assertThat(window.isFocused("#field-virtualIp-address")).isTrue();
    assertThat(window.text("#field-virtualIp-address-problem")).contains("alice", "bob");
    new PictureSeries(window, "form").accept("subnet");

    window.fire("#connect-save");
    assertThat(SpecReader.read(home.resolve("cluster.json")).virtualIp().address())
        .isEqualTo("192.168.140.201");
    window.fire("#wizard-review");
    window.click("#connect-preview");
    window.click("#preview-back");
    window.fire("#wizard-disk");

    window.fire("#virtual-ip-anyway");
    window.write("#field-virtualIp-address", "192.168.141.201");
    assertThat(window.has("#field-virtualIp-address-problem")).isTrue();
    window.fire("#virtual-ip-anyway");
    window.finishWizard();
    window.await(LONG, () -> window.has("#dialog-secret"));
  }
}
