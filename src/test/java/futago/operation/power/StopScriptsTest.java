package futago.operation.power;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.command.Template;
import futago.platform.ResourceNames;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the scripts of a planned stop, with Pacemaker's own scheduler and captured Corosync output.
@Tag("tools")
class StopScriptsTest {
  private static final String STATUS =
      """
      <status><node_state id="1" uname="alice" in_ccm="true" crmd="online" join="member" expected="member"/>
      <node_state id="2" uname="bob" in_ccm="true" crmd="online" join="member" expected="member"/></status>
      """;

  @TempDir private Path directory;

  private record Result(int status, String output) {}

  private Result sh(String script, String... arguments) throws Exception {
    var builder =
        new ProcessBuilder(Run.script(script, arguments).argv())
            .directory(directory.toFile())
            .redirectErrorStream(true);
    builder.environment().put("CIB_file", directory.resolve("cib.xml").toString());
    builder.environment().put("CIB_shadow_dir", directory.toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  private String succeeds(String script, String... arguments) throws Exception {
    Result result = sh("set -e\n" + script, arguments);
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  /// Lets the scheduler act, and returns its actions.
  private String schedule() throws Exception {
    String output =
        succeeds(
            "crm_simulate --simulate --xml-file cib.xml --save-output next.xml; mv next.xml"
                + " cib.xml");
    return output.substring(
        output.indexOf("Transition Summary"), output.indexOf("Executing Cluster Transition"));
  }

  private void boot() throws Exception {
    succeeds(
        """
        cibadmin --replace --scope status --xml-text "$1"
        crm_attribute --node alice --lifetime reboot --name master-drbd --update 10000
        crm_attribute --node bob --lifetime reboot --name master-drbd --update 1000
        """,
        STATUS);
  }

  private void forbid(String... nodes) throws Exception {
    succeeds(
        Template.render("power/stop-database.sh", Map.of()),
        Stream.concat(
                Stream.of(ResourceNames.PLANNED_STOP, ResourceNames.DRBD_CLONE), Stream.of(nodes))
            .toArray(String[]::new));
  }

  @Test
  void theDatabaseStopsInPlaceAndStartsAfterABoot() throws Exception {
    Files.copy(
        Path.of("src/test/resources/operation/planned-stop-cib.xml"), directory.resolve("cib.xml"));
    boot();
    assertThat(schedule()).containsPattern("Start +pgsql +\\( +alice");

    forbid("bob");
    assertThat(schedule()).doesNotContain("*");

    forbid("bob", "alice");
    assertThat(schedule())
        .containsPattern("Stop +pgsql +\\( +alice")
        .containsPattern("Demote +drbd")
        .doesNotContainPattern("\\* (Promote|Start|Move|Stop +drbd)");

    boot();
    assertThat(schedule()).containsPattern("Start +pgsql");
  }

  @ParameterizedTest
  @CsvSource({"2, No, 0", "2, Yes, 1", "1, No, 2", "'', '', 2"})
  void onlyTwoMembersMayStartWithoutTheWitness(String nodes, String quorate, int status)
      throws Exception {
    Files.writeString(
        directory.resolve("state"),
        Files.readString(
                Path.of("src/test/resources/cluster/corosync-3.1.7/quorumtool-witness-gone.txt"))
            .replaceFirst("(Nodes: +)2", "$1" + nodes)
            .replaceFirst("(Quorate: +)Yes", "$1" + quorate));
    Path tool =
        Files.writeString(
            directory.resolve("corosync-quorumtool"), "#!/bin/sh\ncat state\nexit 2\n");
    assertThat(tool.toFile().setExecutable(true)).isTrue();

    assertThat(
            sh("PATH=$PWD:$PATH\nsleep() { :; }\n"
                    + Template.render("power/lacks-quorum.sh", Map.of()))
                .status())
        .isEqualTo(status);
  }
}
