package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.WriteFile;
import futago.platform.DrbdSeries;
import futago.platform.DrbdTools;
import futago.stage.PlanInput;
import futago.stage.StageFixture;
import futago.stage.TalkFixture;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Futago's DRBD handlers act under their own node's name, and on their own device's state.
@Timeout(60)
@Tag("tools")
class DrbdOwnResourceTest extends DrbdHandlerFixture {
  /// DRBD 9 calls `unfence-peer` when both disks are up to date. If the link has failed again by
  /// the time that the stock handler runs, it rewrites the constraint with the names from
  /// `drbdadm`.
  @Test
  void aLinkThatFailsDuringUnfencingDoesNotBanTheActiveNode() throws Exception {
    installResource();
    assertThat(drbdadm("fence-peer", ALONE)).as(log()).isEqualTo(4);

    assertThat(drbdadm("unfence-peer", BOTH)).as(log()).isZero();

    assertThat(cib()).contains("value=\"alice\"").doesNotContain("_this_host");
    assertThat(drbdadm("fence-peer", ALONE)).as(log()).isEqualTo(4);
    assertThat(file("sysrq")).isEmptyFile();

    drbd("Primary", "connection:Connected role:Secondary", "UpToDate");
    assertThat(drbdadm("unfence-peer", BOTH)).as(log()).isZero();
    assertThat(cib()).doesNotContain("drbd-fence-by-handler");
  }

  /// Installs the plan's resource file as alice has it, and the handlers that it names.
  private void installResource() throws Exception {
    PlanInput eight = StageFixture.input();
    var input =
        new PlanInput(
            spec,
            spec.firstNode(),
            eight.platform().with(eight.platform().drbd().withModuleNine()),
            eight.secrets());
    var file =
        (WriteFile) TalkFixture.step(input, "drbd.resource").actions(spec.firstNode()).getFirst();
    Files.writeString(
        file("pgsql.res"),
        file.content()
            .shown()
            .replace("on alice {", "on \"_this_host\" alice {")
            .replace(DrbdTools.FUTAGO_HANDLERS, directory.toString()));
    for (String handler : List.of(DrbdTools.FUTAGO_FENCE_PEER, DrbdTools.FUTAGO_UNFENCE_PEER)) {
      install(DrbdSeries.NINE, handler, HANDLERS.resolve("crm-fence-peer.9.sh"));
    }
    program("uname", "echo alice");
  }

  /// Calls a handler through the real `drbdadm`, as the kernel does.
  private int drbdadm(String handler, String upToDate) throws Exception {
    return run(
        List.of("drbdadm", "-c", file("pgsql.res").toString(), handler, "pgsql"),
        Map.of(
            "DRBD_DRIVER_VERSION_OVERRIDE", "9.2.14",
            "DRBD_MY_NODE_ID", "0",
            "DRBD_PEER_NODE_ID", "1",
            "UP_TO_DATE_NODES", upToDate));
  }

  /// The node has no quorum. Devices 1 and 10 belong to the owner, and device 0 to the cluster.
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          a connected standby,  Connected ro:Secondary/Primary ds:UpToDate/UpToDate,    5, false
          a standby alone,      WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown, 5, false
          an active node alone, WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown,   1, true
          """)
  void otherDevicesOfDrbd8DoNotCount(String situation, String state, int status, boolean reboots)
      throws Exception {
    Files.writeString(
        file("proc-drbd"),
        """
        version: 8.4.11 (api:1/proto:86-101)
         0: cs:%s C r-----
         1: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown   r-----
        10: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown   r-----
        """
            .formatted(state));
    program("crm_node", "echo 0");
    program("handler", "exit 5");

    int returned =
        handler(
            install(DrbdSeries.EIGHT, DrbdTools.FUTAGO_FENCE_PEER, file("handler")), "alice", "");

    assertThat(returned).as(situation).isEqualTo(status);
    assertThat(file("sysrq")).hasContent(reboots ? "b" : "");
  }
}
