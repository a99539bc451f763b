package futago.operation.drill;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs the scripts that cut and restore a link in a real shell, with stub packet filters that log
/// their arguments.
@Timeout(60)
@Tag("medium")
class LinkCutTest {
  @TempDir private Path directory;

  private static LinkCut cut(LinkCut.Filter filter) {
    return new LinkCut(filter, "192.168.137.102", "tcp", "7788");
  }

  private int run(Run run) throws Exception {
    List<String> argv =
        run.argv().stream().map(word -> word.replace("/var/run", directory.toString())).toList();
    var builder =
        new ProcessBuilder(argv)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("said").toFile());
    builder.environment().put("PATH", directory + ":/usr/bin:/bin");
    return builder.start().waitFor();
  }

  private void install(String program) throws IOException {
    Path path = directory.resolve(program);
    Files.writeString(path, "#!/bin/sh\necho \"$*\" >>" + directory.resolve("told") + "\n");
    assertThat(path.toFile().setExecutable(true)).isTrue();
  }

  private List<String> told() throws IOException {
    return Files.readAllLines(directory.resolve("told"), StandardCharsets.UTF_8);
  }

  private Optional<ProcessHandle> timer() throws IOException {
    Path pid = directory.resolve("futago-drill.pid");
    return Files.exists(pid)
        ? ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
        : Optional.empty();
  }

  /// Stops the timer process even if a test failed.
  @AfterEach
  void stopTheTimer() throws IOException {
    timer().ifPresent(LinkCutTest::end);
  }

  /// Polls, because {@link ProcessHandle#onExit} checks a non-child process only every few seconds.
  private static void awaitEnd(ProcessHandle timer) throws InterruptedException {
    while (timer.isAlive()) {
      Thread.sleep(10);
    }
  }

  private static void end(ProcessHandle timer) {
    timer.descendants().forEach(ProcessHandle::destroy);
    timer.destroy();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NFT_CLIENTS")
  void onlyThePeersPortIsCutAndMendingStopsTheTimer(LinkCut.Filter filter) throws Exception {
    install("nft");
    install("iptables");

    assertThat(run(cut(filter).cut())).isZero();
    assertThat(told())
        .anyMatch(line ->
            line.contains("192.168.137.102")
                && line.contains("7788") == (filter != LinkCut.Filter.NFT_ALL));
    ProcessHandle timer = timer().orElseThrow();
    List<ProcessHandle> sleeping = timer.descendants().toList();
    assertThat(timer.isAlive()).as("the timer that mends it").isTrue();

    assertThat(run(cut(filter).restore())).isZero();
    sleeping.forEach(ProcessHandle::destroy);
    awaitEnd(timer);
    assertThat(timer()).isEmpty();
    assertThat(told().getLast()).containsAnyOf("delete table", "-D INPUT");
  }

  @ParameterizedTest
  @EnumSource
  void whatAKilledDrillLeftGoesBeforeAnotherCut(LinkCut.Filter filter) throws Exception {
    install("nft");
    install("iptables");
    assertThat(run(cut(filter).cut())).isZero();
    ProcessHandle left = timer().orElseThrow();
    List<ProcessHandle> sleeping = left.descendants().toList();
    int before = told().size();

    assertThat(run(cut(filter).cut())).isZero();

    sleeping.forEach(ProcessHandle::destroy);
    awaitEnd(left);
    assertThat(timer().orElseThrow().pid()).isNotEqualTo(left.pid());
    assertThat(told().get(before)).containsAnyOf("delete table", "-D INPUT");
    assertThat(told()).hasSizeGreaterThan(before + 1);
  }

  @Test
  void theTimerSurvivesARestoreThatIsKilled() throws Exception {
    install("nft");
    assertThat(run(cut(LinkCut.Filter.NFT).cut())).isZero();
    Files.writeString(directory.resolve("nft"), "#!/bin/sh\nkill -KILL $PPID\n");

    assertThat(run(cut(LinkCut.Filter.NFT).restore())).isNotZero();

    assertThat(timer()).hasValueSatisfying(timer -> assertThat(timer.isAlive()).isTrue());
  }

  @Test
  void whereNftKnowsNoRulesForIpv4TheLinksThemselvesDropIt() throws Exception {
    Path nft = Files.writeString(directory.resolve("nft"), "#!/bin/sh\nexit 1\n");
    assertThat(nft.toFile().setExecutable(true)).isTrue();
    install("tc");

    assertThat(run(cut(LinkCut.Filter.NFT).cut())).isZero();

    assertThat(told())
        .contains(
            "filter add dev lo ingress protocol ip flower src_ip 192.168.137.102"
                + " ip_proto tcp dst_port 7788 action drop");

    List<ProcessHandle> sleeping = timer().orElseThrow().descendants().toList();
    run(cut(LinkCut.Filter.NFT).restore());
    sleeping.forEach(ProcessHandle::destroy);

    assertThat(told()).contains("qdisc del dev lo clsact");
    assertThat(directory.resolve("futago-drill.links")).doesNotExist();
  }

  @ParameterizedTest
  @EnumSource
  void mendingALinkThatIsWholeIsNoFailure(LinkCut.Filter filter) throws Exception {
    assertThat(run(cut(filter).restore())).isZero();
  }

  @Test
  void withoutThePacketFilterNothingIsCutAndThePackageIsNamed() throws Exception {
    for (String program : List.of("sh", "cat", "kill", "rm", "sleep", "nohup")) {
      Path wrapper = directory.resolve(program);
      Files.writeString(wrapper, "#!/bin/sh\nexec /usr/bin/%s \"$@\"\n".formatted(program));
      assertThat(wrapper.toFile().setExecutable(true)).isTrue();
    }
    var builder = new ProcessBuilder(cut(LinkCut.Filter.NFT).cut().argv());
    builder.environment().put("PATH", directory.toString());

    Process process = builder.start();

    assertThat(process.waitFor()).isEqualTo(1);
    assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("nft", "package nftables");
  }
}
