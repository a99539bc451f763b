package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Template;
import futago.platform.DrbdSeries;
import futago.platform.DrbdTools;
import futago.platform.Platforms;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs DRBD 9's real fencing handler with Pacemaker's real `cibadmin` and `crm_mon` on a CIB file.
/// `drbdsetup`, `crmadmin` and `crm_node` are stubbed, because they need a kernel module or a
/// running cluster.
@Timeout(60)
@Tag("tools")
class DrbdHandlerTest {
  private static final Path HANDLERS = Path.of("/usr/lib/drbd");
  private static final Path CIBADMIN = Path.of("/usr/sbin/cibadmin");
  private static final String ALONE = "0x00000001";
  private static final String BOTH = "0x00000003";

  private static final String CIB =
      """
      <cib crm_feature_set="3.3.0" validate-with="pacemaker-3.0" epoch="10" num_updates="0"
          admin_epoch="0" have-quorum="1" dc-uuid="1">
        <configuration>
          <crm_config>
            <cluster_property_set id="o">
              <nvpair id="o1" name="stonith-enabled" value="false"/>
            </cluster_property_set>
          </crm_config>
          <nodes>
            <node id="1" uname="alice"/>
            <node id="2" uname="bob"/>
          </nodes>
          <resources>
            <clone id="ms_drbd">
              <meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>
              <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
                <instance_attributes id="i">
                  <nvpair id="i1" name="drbd_resource" value="pgsql"/>
                </instance_attributes>
              </primitive>
            </clone>
          </resources>
          <constraints/>
        </configuration>
        <status>
          <node_state id="1" uname="alice" in_ccm="true" crmd="online" join="member" expected="member"/>
          <node_state id="2" uname="bob" in_ccm="true" crmd="online" join="member" expected="member"/>
        </status>
      </cib>
      """;

  @TempDir private Path directory;

  @BeforeAll
  static void needsBothPackages() {
    assertThat(HANDLERS.resolve("crm-fence-peer.9.sh")).as("install drbd-utils").exists();
    assertThat(CIBADMIN).as("install pacemaker-cli-utils").isExecutable();
  }

  @BeforeEach
  void playTheRest() throws IOException {
    Files.writeString(directory.resolve("cib.xml"), CIB);
    program(
        "cibadmin",
        "export CIB_file=${CIB_file:-%s}\nexec %s \"$@\"".formatted(file("cib.xml"), CIBADMIN));
    program(
        "crmadmin",
        "[ $1 = -D ] && echo 'Designated Controller is: bob' || echo 'Controller on bob in state"
            + " S_IDLE: ok'");
    program("ping", ":");
    program("crm_node", "echo 1");
    program("logger", "exec cat >>" + file("log"));
    drbd("Primary", "connection:Connecting role:Unknown", "DUnknown");
  }

  private Path file(String name) {
    return directory.resolve(name);
  }

  private void program(String name, String does) throws IOException {
    Path program = Files.writeString(file(name), "#!/bin/sh\n" + does + "\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
  }

  /// Stubs `drbdsetup events2 --now` for a node whose disk is UpToDate.
  private void drbd(String role, String connection, String peerDisk) throws IOException {
    program(
        "drbdsetup",
        """
        cat <<X
        exists resource name:pgsql role:%s suspended:no
        exists connection name:pgsql peer-node-id:1 conn-name:bob %s
        exists device name:pgsql volume:0 minor:0 disk:UpToDate
        exists peer-device name:pgsql peer-node-id:1 conn-name:bob volume:0 peer-disk:%s
        exists -
        X\
        """
            .formatted(role, connection, peerDisk));
  }

  private int run(List<String> argv, Map<String, String> environment) throws Exception {
    // Use env, because Java would resolve the program with the JVM's PATH instead of the child's.
    var all = new ArrayList<>(List.of("/usr/bin/env"));
    all.addAll(argv);
    var builder = new ProcessBuilder(all).redirectErrorStream(true);
    builder.redirectOutput(file("output").toFile());
    builder.environment().clear();
    builder.environment().put("PATH", directory + ":/usr/sbin:/usr/bin:/sbin:/bin");
    builder.environment().putAll(environment);
    return builder.start().waitFor();
  }

  /// Runs a handler as DRBD 9 does.
  ///
  /// @param upToDate a bit mask of the nodes with the latest data, or empty for a manual call
  private int handler(Path script, String host, String upToDate) throws Exception {
    program("uname", "echo " + host);
    var environment =
        new HashMap<>(
            Map.of(
                "DRBD_RESOURCE",
                "pgsql",
                "DRBD_NODE_ID_0",
                ownSection(script, host, "alice"),
                "DRBD_NODE_ID_1",
                ownSection(script, host, "bob"),
                "DRBD_MY_NODE_ID",
                host.equals("alice") ? "0" : "1"));
    if (!upToDate.isEmpty()) {
      environment.put("UP_TO_DATE_NODES", upToDate);
    }
    return run(List.of(script.toString(), "--lock-dir=" + file("lock")), environment);
  }

  /// DRBD passes all names of a node's section. Only the fence handler has a wrapper that corrects
  /// them.
  private static String ownSection(Path script, String host, String node) {
    boolean isWrapped = script.getFileName().toString().startsWith("crm-fence-peer");
    return host.equals(node) && !isWrapped ? "_this_host " + node : node;
  }

  private int fence(String host, String upToDate) throws Exception {
    return handler(HANDLERS.resolve(DrbdSeries.NINE.handler("crm-fence-peer")), host, upToDate);
  }

  private String cib() throws IOException {
    return Files.readString(file("cib.xml"));
  }

  private String log() throws IOException {
    return Files.readString(file("log"));
  }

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

  /// Each verdict is given once, and the last one stays.
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the active node has the vote, Primary, granted, 5, 1, false",
    "the standby has the vote, Secondary, granted, 5, 1, false",
    "the witness is still deciding, Primary, together unknown granted, 5, 1, false",
    "a stale active node, Primary, together refused, 1, 0, true",
    "a stale standby, Secondary, refused, 6, 0, false",
    "a pause after the vote, Primary, granted refused, 1, 1, true"
  })
  void withAWitnessOnlyAGrantLetsANodeWriteAlone(
      String situation, String role, String verdicts, int status, int calls, boolean reboots)
      throws Exception {
    witnessSays(verdicts);
    drbd(role, "connection:Connecting", "DUnknown");
    program("crmadmin", "exit 1");
    program("handler", "echo >>%s; exit 5".formatted(file("calls")));

    assertThat(before("alice", file("handler"))).as(situation).isEqualTo(status);

    assertThat(Files.readAllLines(file("calls"))).hasSize(calls);
    assertThat(Files.readString(file("sysrq"))).isEqualTo(reboots ? "b\n" : "");
    assertThat(cib()).contains("admin_epoch=\"%d\"".formatted(status == 5 ? 1 : 0));
  }

  @Test
  void aCutReplicationLinkNeedsNoVote() throws Exception {
    witnessSays("together");

    assertThat(before("alice")).as(log()).isEqualTo(4);

    assertThat(file("sysrq")).isEmptyFile();
  }

  @Test
  void theActiveNodeRepeatsAFailedChangeOfTheCib() throws Exception {
    witnessSays("granted");
    program("handler", "[ ! -s %1$s ] || exit 5; echo >%1$s; exit 1".formatted(file("calls")));

    assertThat(before("alice", file("handler"))).isEqualTo(5);
  }

  @Test
  void aStandbyThatTheOwnerHasChosenNeedsNoVote() throws Exception {
    fence("alice", ALONE);
    witnessSays("refused");
    drbd("Secondary", "connection:Connecting", "DUnknown");

    assertThat(before("alice")).isEqualTo(4);
  }

  private void witnessSays(String verdicts) throws IOException {
    Files.createFile(file("calls"));
    Files.writeString(file("confirmation"), verdicts.replace(' ', '\n') + "\n");
    Files.writeString(
        file("vote.sh"),
        "print_verdict() { head -n 1 %1$s; sed -i '1{$!d}' %1$s; }"
            .formatted(file("confirmation")));
  }

  /// Runs Futago's handler, which DRBD calls before the drbd-utils handler.
  private int before(String host) throws Exception {
    return before(host, HANDLERS.resolve(DrbdSeries.NINE.handler("crm-fence-peer")));
  }

  private int before(String host, Path fencePeer) throws Exception {
    Files.writeString(file("sysrq"), "");
    String script =
        Template.render(
                "common/fence-peer.sh",
                Map.of(
                    "one",
                    "alice",
                    "two",
                    "bob",
                    "oneAddress",
                    "192.168.137.101",
                    "twoAddress",
                    "192.168.137.102",
                    "port",
                    5432,
                    "nine",
                    true,
                    "waitSeconds",
                    30,
                    "fencePeer",
                    fencePeer))
            .replace("/run/futago-witness", file("confirmation").toString())
            .replace("/usr/local/lib/futago-guard", directory.toString())
            .replace("/dev/tcp/", directory + "/")
            .replace(DrbdTools.NODE_NAME_FILE, file("node-name").toString())
            .replace("/proc/sysrq-trigger", file("sysrq").toString());
    Path program = Files.writeString(file("fence-peer"), script);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return handler(program, host, host.equals("alice") ? ALONE : "0x00000002");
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
