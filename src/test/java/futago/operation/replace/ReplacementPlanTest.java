package futago.operation.replace;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.ClusterNodes;
import futago.command.WriteFile;
import futago.engine.Plan;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.build.Plans;
import futago.slide.PlanJson;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.spec.SpecFields;
import futago.spec.SpecReader;
import futago.stage.AppliedSpec;
import futago.stage.HostFacts;
import futago.stage.PlanInput;
import futago.stage.Replacement;
import futago.stage.Replacement.Progress;
import futago.stage.TalkFixture;
import futago.stage.backup.BackupInput;
import futago.text.Texts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `ReplaceNodeLabTest` runs the plan.
class ReplacementPlanTest {
  private static final long DISK = 1L << 30;
  private static final Survivor ALONE =
      new Survivor(true, false, true, Survivor.Divergence.NONE, "102", "109", DISK);
  private static final Survivor WITH_PEER =
      new Survivor(true, true, true, Survivor.Divergence.NONE, "102", "109", DISK);
  private static final Survivor STOPPED =
      new Survivor(false, false, true, Survivor.Divergence.NONE, "102", "109", DISK);
  private static final Texts TEXTS = Texts.in(Locale.ENGLISH);
  private static final String OPTIONS =
      """
      "witness": {"address": "192.168.137.9", "ssh": {"user": "root"}},
      "backup": {"to": "sftp://backup@nas/srv/pg"},
      "alerts": [{"webhook": "https://hooks.slack.com/..."}],
      "virtualIp"\
      """;

  /// Returns the input for a cluster with every option, in which aaron replaces bob.
  private static PlanInput input(
      PlatformName platform, Progress progress, UnaryOperator<String> edit) throws Exception {
    String json =
        Files.readString(Path.of("src/test/resources/spec/protected.json"))
            .replace("\"virtualIp\"", OPTIONS)
            .replace("\"9.3\"", "\"15\"");
    ClusterSpec before = SpecReader.parse(json);
    ClusterSpec spec = SpecReader.parse(edit.apply(json.replace("bob", "aaron")));
    var old = new Replacement.Member("bob", before.secondNode().address());
    var hosts =
        new HostFacts(
            Map.of(),
            Optional.empty(),
            true,
            new AppliedSpec(SpecFields.of(before), true),
            Optional.of(new Replacement(spec.firstNode(), spec.secondNode(), old, progress)),
            Map.of("alice", 0, "bob", 1),
            false,
            Optional.empty(),
            Optional.empty());
    PlanInput fresh = TalkFixture.input(spec, platform);
    return new PlanInput(
        spec,
        spec.firstNode(),
        fresh.platform(),
        fresh.secrets(),
        true,
        true,
        true,
        fresh.alerts(),
        hosts);
  }

  private static PlanInput input(Progress progress) throws Exception {
    return input(PlatformName.DEBIAN_COROSYNC, progress, json -> json);
  }

  private static Plan plan(PlanInput input, Survivor survivor) {
    try (var nodes =
        new ClusterNodes(
            input.spec(),
            _ ->
                () -> {
                  throw new AssertionError("planning contacts no host");
                })) {
      var cluster = new ClusterContext(input.spec(), nodes, InstantSource.system(), 1);
      return new ReplacementPlan(cluster, input, BackupInput.unchecked(input.spec()), survivor)
          .build();
    }
  }

  private static List<String> ids(Plan plan) {
    return plan.steps().stream().map(step -> step.id().value()).toList();
  }

  private static List<String> obstacles(PlanInput input, Survivor survivor, long newDisk) {
    return new Obstacles(input, survivor, Optional.of(newDisk))
        .all().stream().map(found -> TEXTS.format(found.what())).toList();
  }

  /// A new installation step must be added either to the replacement or to this list.
  @Test
  void itOmitsOnlyTheStepsThatCreateOrRestartTheDatabase() throws Exception {
    PlanInput input = input(Progress.NOT_BEGUN);
    var omitted = new ArrayList<>(ids(Plans.installation(input)));
    omitted.removeAll(ids(plan(input, ALONE)));
    omitted.removeIf(id -> id.startsWith("postgresql."));

    assertThat(omitted)
        .containsExactly(
            "install.changes",
            "drbd.no-tunnel",
            "drbd.initial-sync",
            "drbd.primary",
            "drbd.file-system",
            "drbd.mount",
            "drbd.record-handler",
            "pacemaker.outdated-load",
            "pacemaker.hand-over",
            "pacemaker.old-wrappers",
            "pacemaker.running",
            "pacemaker.restart",
            "pacemaker.in-effect",
            "verify.switchover",
            "verify.switch-back",
            "backup.restart",
            "backup.first-drill",
            "backup.drill-on-data-disk",
            "backup.offsite-off");
  }

  @Test
  void aRunningOldNodeStaysUntilTheNewOneIsInstalledAndLeavesBeforeItIsCutOff() throws Exception {
    assertThat(ids(plan(input(Progress.NOT_BEGUN), WITH_PEER)))
        .doesNotHaveDuplicates()
        .containsSubsequence(
            "replace.postgres-user",
            "install.postgresql",
            "drbd.disk",
            "backup.place",
            "backup.program",
            "backup.host-key",
            "replace.add-ons",
            "replace.retire",
            "replace.witness-clients",
            "messaging.witness-certificate@alice",
            "replace.witness-vote",
            "replace.revoke",
            "replace.detach",
            "ossettings.firewall",
            "drbd.key",
            "replace.interface",
            "messaging.witness-sign",
            "messaging.key",
            "replace.membership",
            "messaging.start",
            "pacemaker.load",
            "replace.healthy",
            "replace.finish");
  }

  /// The survivor's peer is then the new node, which can have the old node's name and address.
  @Test
  void aResumedRunDoesNotRemoveTheNewNode() throws Exception {
    assertThat(ids(plan(input(Progress.DETACHED), WITH_PEER)))
        .doesNotContain("replace.begin", "replace.retire", "replace.revoke", "replace.detach");
  }

  @Test
  void onlyTheStepThatStopsTheOldNodeContactsIt() throws Exception {
    Plan plan = plan(input(Progress.NOT_BEGUN), WITH_PEER);

    assertThat(plan.steps())
        .filteredOn(step ->
            plan.hostsOf(List.of(step)).stream().anyMatch(host -> host.name().equals("bob")))
        .extracting(step -> step.id().value())
        .containsExactly("replace.retire");
    assertThat(PlanJson.of(plan, TEXTS)).contains("systemctl disable --now");
  }

  @Test
  void everyStepHasItsTexts() throws Exception {
    for (Step step : plan(input(Progress.NOT_BEGUN), WITH_PEER).steps()) {
      assertThat(List.of("title", "why"))
          .as(step.id().value())
          .allMatch(part -> TEXTS.has(step.id().textKey(part)));
    }
  }

  @Test
  void theSurvivorKeepsItsDrbdNodeIdAlthoughTheNewNameSortsFirst() throws Exception {
    PlanInput input = input(PlatformName.EL_COROSYNC, Progress.NOT_BEGUN, json -> json);
    var file = (WriteFile) TalkFixture.step(input, "drbd.resource").actions(input.act()).getFirst();

    assertThat(file.content().shown())
        .contains("on alice {\n    node-id 0;", "on aaron {\n    node-id 1;");
  }

  @Test
  void allObstaclesAreReportedTogether() throws Exception {
    PlanInput input =
        input(
            PlatformName.DEBIAN_COROSYNC,
            Progress.HOST_IN_USE,
            json -> json.replace("137.201", "137.222"));

    assertThat(obstacles(input, STOPPED, DISK - 512))
        .satisfiesExactly(
            text -> assertThat(text).contains("aaron already has the configuration"),
            text -> assertThat(text).endsWith("also changes virtualIp.address."),
            text -> assertThat(text).contains("1,073,741,312 bytes"),
            text -> assertThat(text).contains("bob might have the only copy"));
  }

  @Test
  void theDiskMustHoldTheDeviceAndNotTheSurvivorsWholeDisk() throws Exception {
    // On a disk of 1 GiB, DRBD 8.4 creates a device of 1,048,508 KiB.
    Survivor survivor =
        Survivor.parse(
            "serving\nmembers 1\nwitness-votes\nuid 102\ngid 109\ndisk %d\ndevice %d"
                .formatted(2 * DISK, 1_048_508L << 10));

    assertThat(obstacles(input(Progress.NOT_BEGUN), survivor, DISK)).isEmpty();
    assertThat(obstacles(input(Progress.NOT_BEGUN), survivor, DISK - 4096))
        .singleElement()
        .asString()
        .contains("needs 1,073,741,824 bytes");
  }

  @Test
  void aLargerDiskIsAcceptedAndAResumedRunNeedsNoDatabase() throws Exception {
    assertThat(obstacles(input(Progress.NOT_BEGUN), ALONE, 2 * DISK)).isEmpty();
    assertThat(obstacles(input(Progress.DETACHED), STOPPED, DISK)).isEmpty();
  }

  @Test
  void theOldNodeStaysWhileTheSurvivorNeedsItForQuorum() throws Exception {
    Survivor withoutVote = Survivor.parse("serving\nmembers 2\nuid 102\ngid 109\ndisk " + DISK);

    assertThat(obstacles(input(Progress.NOT_BEGUN), withoutVote, DISK))
        .singleElement()
        .asString()
        .contains("would lose quorum");
  }

  @Test
  void theWitnessCanMoveOnlyIfTheOldNodeIsGone() throws Exception {
    PlanInput input =
        input(
            PlatformName.DEBIAN_COROSYNC,
            Progress.NOT_BEGUN,
            json -> json.replace("192.168.137.9", "192.168.137.10"));
    Survivor withoutVote = Survivor.parse("serving\nmembers 1\nuid 102\ngid 109\ndisk " + DISK);

    assertThat(obstacles(input, withoutVote, DISK)).isEmpty();
    assertThat(obstacles(input, WITH_PEER, DISK))
        .containsExactly("cluster.json also changes witness.address.");
  }

  @Test
  void theBackupsMustFollowAWitnessThatMoves() throws Exception {
    PlanInput input =
        input(
            PlatformName.DEBIAN_COROSYNC,
            Progress.NOT_BEGUN,
            json ->
                json.replace("192.168.137.9", "192.168.137.10")
                    .replace(
                        "backup@nas/srv/pg", "futago-backup@192.168.137.9/srv/futago-backups"));

    assertThat(obstacles(input, ALONE, DISK))
        .contains("The backups would still go to the old witness 192.168.137.9.");
  }

  @ParameterizedTest
  @CsvSource({"split-brain, split brain", "disks-differ, differ in some blocks"})
  void aRunningOldNodeWithOtherDataMustBeRepairedFirst(String line, String text) throws Exception {
    String answer = "serving\nmembers %d\nwitness-votes\n%s\nuid 102\ngid 109\ndisk %d";
    Survivor withPeer = Survivor.parse(answer.formatted(2, line, DISK));
    Survivor alone = Survivor.parse(answer.formatted(1, line, DISK));

    assertThat(obstacles(input(Progress.NOT_BEGUN), withPeer, DISK))
        .singleElement()
        .asString()
        .contains(text);
    assertThat(obstacles(input(Progress.NOT_BEGUN), alone, DISK)).isEmpty();
  }

  @Test
  void aLocaleThatTheDatabasesNeedCanBeAdded() throws Exception {
    PlanInput input =
        input(
            PlatformName.DEBIAN_COROSYNC,
            Progress.NOT_BEGUN,
            json -> json.replace("\"version\"", "\"locale\": \"ja_JP.UTF-8\", \"version\""));

    assertThat(obstacles(input, ALONE, DISK)).isEmpty();
    assertThat(plan(input, ALONE).actions().toString()).contains("ja_JP");
  }
}
