package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedCluster;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import futago.ui.home.DraftStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the cluster form's menus and file handling in the real window.
class ConnectWindowTest extends WindowFixture {
  private void type(String field, String text) {
    window.write("#field-" + field, text);
    window.settle();
  }

  private String typed(String field) {
    return window.text("#field-" + field);
  }

  private boolean isThere(String field) {
    return window.part(TextField.class, "#field-" + field).getParent().isVisible();
  }

  private void fillIn() {
    window.click("#enter-hosts");
    type("nodes-0-name", "alice");
    type("nodes-0-address", "192.168.137.101");
    type("nodes-0-disk-device", "/dev/sdb1");
    type("nodes-1-name", "bob");
    type("nodes-1-address", "192.168.137.102");
    type("nodes-1-disk-device", "/dev/sdb1");
    type("virtualIp-address", "192.168.137.201");
    type("nodes-0-interface", "eth0");
    type("nodes-1-interface", "eth0");
    type("postgresql-version", "15");
    List.of("#protection-none", "#backups-none", "#alerts-none").forEach(window::fire);
  }

  @Tag("slow")
  @Test
  void aPowerSwitchIsChosenByItsKindAndItsFieldsFollow() {
    fillIn();
    window.fire("#wizard-review");
    assertThat(window.says("#review-failures", "both nodes might accept writes")).isTrue();
    assertThat(window.part(ToggleButton.class, "#more-switch").isSelected()).isFalse();

    window.fire("#protection-fencing");
    window.on(() -> window.part(MenuButton.class, "#switch-0").getItems().get(1).fire());
    assertThat(isThere("nodes-1-fencing-options-ip")).isTrue();
    assertThat(isThere("nodes-1-fencing-agent")).isFalse();
    type("nodes-0-fencing-options-ip", "192.168.137.11");
    type("nodes-1-fencing-options-ip", "192.168.137.12");

    assertThat(window.says("#review-failures", "Fencing prevents")).isTrue();
  }

  @Tag("medium")
  @Test
  void whatASavedFileTakesThePlaceOfStaysBesideIt() throws Exception {
    Path file = Files.writeString(home.resolve("cluster.json"), "{} // my own words");
    fillIn();
    window.fire("#connect-save");

    assertThat(SpecReader.read(file).name()).isEqualTo("pgha");
    assertThat(home.resolve("cluster.json.old")).hasContent("{} // my own words");
  }

  @Tag("medium")
  @Test
  void whatIsSavedIsOpenedAgainAndStandsAmongTheRecent() throws Exception {
    Path file = home.resolve("cluster.json");
    Files.writeString(file, SpecWriter.write(CapturedCluster.spec()));
    window.on(() -> window.frame().remember(window.frame().settings().opened(file.toString())));
    window.click("#enter-hosts");
    window.fire(".connect-view .recent");
    window.settle();

    assertThat(typed("nodes-1-name")).isEqualTo("bob");
    assertThat(typed("nodes-0-ssh-identity")).isEqualTo("~/.ssh/id_ed25519");
    assertThat(SpecReader.read(file)).isEqualTo(CapturedCluster.spec());
  }

  private DraftStore shelf() {
    return new DraftStore(home.resolve(".config/futago/clusters"));
  }

  private void goOn() {
    window.finishWizard();
    window.await(() -> window.has("#dialog"));
    window.press(KeyCode.ESCAPE);
  }

  @Tag("medium")
  @Test
  void aFileOfThePersonsOwnIsChangedInACopyThatTakesItsPlace() throws Exception {
    Path own = file();
    String before = Files.readString(own);
    window.click("#enter-hosts");
    window.fire("#connect-open");
    goOn();
    assertThat(shelf().files()).isEmpty();
    type("postgresql-port", "5433");
    goOn();
    assertThat(own).hasContent(before);
    assertThat(SpecReader.read(shelf().files().getFirst()).postgresql().port()).isEqualTo(5433);
    assertThat(window.frame().settings().files()).hasSize(1).isEqualTo(shelf().files());
  }

  @Tag("medium")
  @Test
  void aFormThatIsGivenOtherHostsLeavesTheFirstClusterAlone() throws Exception {
    fillIn();
    goOn();
    type("nodes-0-address", "192.168.137.103");
    type("nodes-1-address", "192.168.137.104");
    goOn();
    assertThat(shelf().files()).hasSize(2);
    assertThat(SpecReader.read(shelf().files().getFirst()).firstNode().address())
        .isEqualTo("192.168.137.101");
  }

  @Tag("medium")
  @Test
  void aPasswordAmongTheOptionsOfASwitchIsNotWrittenDown() throws Exception {
    window.click("#enter-hosts");
    window.on(() -> window.part(MenuButton.class, "#switch-0").getItems().get(1).fire());
    type("nodes-0-fencing-options", "lanplus=1 password=Kanari8 passwd Kanari9!");
    assertThat(Files.readString(shelf().files().getFirst()))
        .contains("lanplus")
        .doesNotContain("Kanari");
  }

  @Tag("medium")
  @Test
  void whereNothingCanBeKeptThatIsSaid() throws Exception {
    Files.writeString(shelf().folder(), "in the way");
    fillIn();
    assertThat(window.text("#connect-kept")).contains("cannot be saved", "Save as");
  }
}
