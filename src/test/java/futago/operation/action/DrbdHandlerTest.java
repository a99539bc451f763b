package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Template;
import futago.platform.DrbdSeries;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs DRBD 9's real fencing handler, alone and behind Futago's for a cluster without a witness.
@Timeout(60)
@Tag("tools")
class DrbdHandlerTest extends DrbdHandlerFixture {
  @Test
  void forbidsTheOtherNodeAndAllowsItAgain() throws Exception {
    assertThat(fence("alice", ALONE)).as(log()).isEqualTo(4);
    assertThat(cib())
        .contains("id=\"drbd-fence-by-handler-pgsql-ms_drbd\"")
        .containsPattern("attribute=\"#uname\" operation=\"ne\" value=\"alice\"");

    drbd("Primary", "connection:Connected role:Secondary", "UpToDate");
    Path unfence = HANDLERS.resolve(DrbdSeries.NINE.handler("crm-unfence-peer"));

    assertThat(handler(unfence, "alice", BOTH)).as(log()).isZero();
    assertThat(cib()).doesNotContain("drbd-fence-by-handler");
  }

  /// A node that missed writes is not promoted, even if it considers its own data up to date.
  @Test
  void doesNotLetTheOtherOneTakeItBack() throws Exception {
    fence("alice", ALONE);
    drbd("Secondary", "connection:Connecting role:Unknown", "DUnknown");

    assertThat(fence("bob", "0x00000002")).as(log()).isNotIn(3, 4, 5, 7);
    assertThat(cib()).contains("value=\"alice\"").doesNotContain("value=\"bob\" id=");
  }

  /// A Primary that was suspended while its peer took over must reboot. A Secondary is only denied
  /// promotion.
  @ParameterizedTest
  @CsvSource({"Primary, b", "Secondary, ''"})
  void endsANodeThatSleptMeanwhile(String role, String told) throws Exception {
    fence("bob", "0x00000002");
    drbd(role, "connection:Connecting role:Unknown", "DUnknown");

    assertThat(before("alice")).as(log()).isNotIn(3, 4, 5, 7);
    assertThat(Files.readString(file("sysrq")).strip()).isEqualTo(told);
  }

  @Test
  void aPrimaryThatIsAloneGoesOn() throws Exception {
    program("ping", "exit 1");

    assertThat(before("alice")).as(log()).isEqualTo(4);
    assertThat(file("sysrq")).isEmptyFile();
    assertThat(cib()).contains("drbd-fence-by-handler-pgsql-ms_drbd");
  }

  /// The peer responds to ping, but Pacemaker detects it only after a delay.
  @Test
  void waitsUntilTheNodesAreOneClusterAgain() throws Exception {
    program(
        "crmadmin",
        """
        echo "$*" >>%1$s
        [ $(wc -l <%1$s) -gt 2 ] || { echo 'error: No reply received from controller'; exit 1; }
        case $1 in
        -D) echo 'Designated Controller is: bob' ;;
        *) echo "Controller on $2 in state S_IDLE: ok" ;;
        esac\
        """
            .formatted(file("asked")));

    assertThat(before("alice")).as(log()).isEqualTo(4);
    assertThat(Files.readString(file("asked"))).startsWith("-S bob\n-S bob\n-S bob\n-D\n-S bob\n");
  }

  /// A fenced virtual machine answers ping long before its Pacemaker runs again. A Primary always
  /// waits, because it may have been suspended, and so does a node that cannot read the property.
  @ParameterizedTest
  @CsvSource({
    "Secondary, echo true,  false",
    "Secondary, echo false, true",
    "Secondary, exit 102,   true",
    "Primary,   echo true,  true"
  })
  void aPromotionAfterFencingDoesNotWaitForThePeer(
      String role, String stonithEnabled, boolean waits) throws Exception {
    drbd(role, "connection:Connecting role:Unknown", "DUnknown");
    program("crm_attribute", stonithEnabled);
    program("ping", "touch " + file("pinged"));
    program("handler", "exit 7");

    assertThat(before("bob", file("handler"))).isEqualTo(7);

    assertThat(Files.exists(file("pinged"))).isEqualTo(waits);
  }

  /// `apply` calls the handler directly if a Primary was disconnected before the handler was
  /// configured.
  @Test
  void canBeCalledByHand() throws Exception {
    assertThat(fence("alice", "")).as(log()).isEqualTo(4);
    assertThat(cib()).contains("drbd-fence-by-handler-pgsql-ms_drbd");
  }

  @Test
  void takesFutagosOwnConstraintForItsOwn() throws Exception {
    ClusterSpec spec = ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC));
    var alone = new SingleNodeCommands(spec, Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec));
    assertThat(run(alone.allowPromotionOnlyOn("alice").argv(), Map.of())).isZero();

    assertThat(fence("alice", ALONE)).as(log()).isEqualTo(4);
    assertThat(log()).contains("suitable constraint already placed");
    assertThat(run(alone.allowPromotionOnBoth().argv(), Map.of())).isZero();
    assertThat(cib()).doesNotContain("drbd-fence-by-handler");
  }

  /// Since 2.1.7, Pacemaker records node states as timestamps. Without Futago's wrapper, drbd-utils
  /// before 9.28 waits 90 seconds for the old keywords.
  @Test
  void understandsTimesByFutagosScript() throws Exception {
    Files.writeString(
        file("cib.xml"),
        CIB.replace(
            "in_ccm=\"true\" crmd=\"online\"", "in_ccm=\"1766493000\" crmd=\"1766493001\""));
    assertThat(understood(HANDLERS)).isEqualTo(4);
  }

  /// drbd-utils before 9.20 passes the `crmadmin` timeout in milliseconds and expects different
  /// output.
  @Test
  void understandsAnswersByFutagosScript() throws Exception {
    Path older = Files.createDirectory(file("older"));
    String name = DrbdSeries.NINE.handler("crm-fence-peer");
    Path handler =
        Files.writeString(
            older.resolve(name),
            Files.readString(HANDLERS.resolve(name))
                .replace("))$crm_timeout_unit_ms -S", ")) -S")
                .replace("*@(\": ok\"|\" (ok)\")", "*\"(ok)\""));
    assertThat(handler.toFile().setExecutable(true)).isTrue();
    program("crmadmin", "[ \"$2\" = 3600ms ] && echo 'Controller on bob in state S_IDLE: ok'");

    assertThat(understood(older)).isEqualTo(4);
  }

  /// Runs Futago's wrapper with the drbd-utils handlers in a directory, and asserts that their long
  /// wait is avoided.
  private int understood(Path handlers) throws Exception {
    Path script = file(DrbdSeries.NINE.handler("crm-fence-peer"));
    Files.writeString(
        script,
        Template.render("common/crm-fence-peer.sh", Map.of())
            .replace("/usr/lib/drbd", handlers.toString()));
    assertThat(script.toFile().setExecutable(true)).isTrue();
    var began = System.nanoTime();
    int status = handler(script, "alice", ALONE);
    assertThat(System.nanoTime() - began).as(log()).isLessThan(30_000_000_000L);
    return status;
  }
}
