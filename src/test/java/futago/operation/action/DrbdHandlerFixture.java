package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.platform.DrbdHandlers;
import futago.platform.DrbdSeries;
import futago.platform.DrbdTools;
import futago.spec.ClusterSpec;
import futago.stage.StageFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A node for DRBD's real handlers, with Pacemaker's real `cibadmin` and `crm_mon` on a CIB file.
/// `drbdsetup`, `crmadmin` and `crm_node` are stubbed, because they need a kernel module or a
/// running cluster.
abstract class DrbdHandlerFixture {
  static final Path HANDLERS = Path.of("/usr/lib/drbd");
  static final Path CIBADMIN = Path.of("/usr/sbin/cibadmin");
  static final String ALONE = "0x00000001";
  static final String BOTH = "0x00000003";

  static final String CIB =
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

  final ClusterSpec spec = StageFixture.input().spec();

  @TempDir Path directory;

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

  Path file(String name) {
    return directory.resolve(name);
  }

  void program(String name, String does) throws IOException {
    Path program = Files.writeString(file(name), "#!/bin/sh\n" + does + "\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
  }

  /// Stubs `drbdsetup events2 --now` for a node whose disk is UpToDate.
  void drbd(String role, String connection, String peerDisk) throws IOException {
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

  int run(List<String> argv, Map<String, String> environment) throws Exception {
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
  int handler(Path script, String host, String upToDate) throws Exception {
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

  /// DRBD passes all names of a node's section. Futago's handlers correct them before a stock
  /// handler runs.
  static String ownSection(Path script, String host, String node) {
    boolean isWrapped = script.getFileName().toString().startsWith("crm-");
    return host.equals(node) && !isWrapped ? "_this_host " + node : node;
  }

  int fence(String host, String upToDate) throws Exception {
    return handler(HANDLERS.resolve(DrbdSeries.NINE.handler("crm-fence-peer")), host, upToDate);
  }

  String cib() throws IOException {
    return Files.readString(file("cib.xml"));
  }

  String log() throws IOException {
    return Files.readString(file("log"));
  }

  /// Runs Futago's handler, which DRBD calls before the drbd-utils handler.
  int before(String host) throws Exception {
    return before(host, HANDLERS.resolve(DrbdSeries.NINE.handler("crm-fence-peer")));
  }

  int before(String host, Path fencePeer) throws Exception {
    Path program = install(DrbdSeries.NINE, DrbdTools.FUTAGO_FENCE_PEER, fencePeer);
    return handler(program, host, host.equals("alice") ? ALONE : "0x00000002");
  }

  /// Installs one of Futago's handlers in the test's directory.
  ///
  /// @param fencePeer the program that it calls in place of the stock fence-peer handler
  Path install(DrbdSeries series, String handler, Path fencePeer) throws IOException {
    Files.writeString(file("sysrq"), "");
    DrbdTools eight = StageFixture.input().platform().drbd();
    DrbdTools tools = series == DrbdSeries.NINE ? eight.withModuleNine() : eight;
    String script =
        new DrbdHandlers(spec, tools)
            .text(handler)
            .replace(tools.fencePeer(), fencePeer.toString())
            .replace("/dev/tcp/", directory + "/")
            .replace(DrbdTools.NODE_NAME_FILE, file("node-name").toString())
            .replace("/proc/drbd", file("proc-drbd").toString())
            .replace("/proc/sysrq-trigger", file("sysrq").toString());
    Path program = Files.writeString(directory.resolve(Path.of(handler).getFileName()), script);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return program;
  }
}
