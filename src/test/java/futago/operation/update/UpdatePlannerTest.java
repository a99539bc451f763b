package futago.operation.update;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.WitnessVote;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.Example;
import futago.cluster.reading.Situation;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.action.DiskDifferences;
import futago.text.Message;
import futago.text.Texts;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plans updates from captured cluster states, in which alice is the active node.
class UpdatePlannerTest {
  private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);
  private static final String COROSYNC = "package corosync 3.1.7-1 3.1.7-2 security";

  private static Proposal propose(String state, String alice, String bob) {
    return propose(Example.status(state), alice, bob);
  }

  private static Proposal propose(ClusterStatus status, String alice, String bob) {
    return propose(status, alice, bob, Optional.empty());
  }

  private static Proposal propose(
      ClusterStatus status, String alice, String bob, Optional<String> witness) {
    var cluster =
        new ClusterContext(
            Example.SPEC,
            new ClusterNodes(
                Example.SPEC,
                _ ->
                    () -> {
                      throw new AssertionError("planning contacts no node");
                    }),
            InstantSource.system(),
            1);
    var pending =
        new PendingUpdates(
            List.of(NodeUpdates.parse("alice", alice, true), NodeUpdates.parse("bob", bob, true)),
            witness.map(output -> NodeUpdates.parse("witness", output, false)),
            Optional.empty());
    return new UpdatePlanner(
            new UpdateSteps(
                cluster, UpdateScript.of(Example.SPEC, status), DiskDifferences.of(status)),
            status,
            pending,
            List.of())
        .propose();
  }

  private static String steps(Proposal proposal) {
    assertThat(proposal).isInstanceOf(Proposal.Ready.class);
    return ((Proposal.Ready) proposal)
        .plan().steps().stream()
            .map(step -> step.id().value().replace("update.", ""))
            .collect(Collectors.joining(" "));
  }

  private static String refusal(Proposal proposal) {
    assertThat(proposal).isInstanceOf(Proposal.Refused.class);
    return ((Proposal.Refused) proposal).why().what().key();
  }

  @Test
  void theWitnessComesLastAndOnlyWhileTheClusterCanDoWithoutIt() {
    Optional<String> witness = Optional.of("reboot");

    assertThat(steps(propose(Example.status("healthy"), "reboot", "reboot", witness)))
        .endsWith("witness-download witness-install witness-reboot witness-verify");
    assertThat(steps(propose(Example.status("healthy"), "", "", witness))).startsWith("witness-");
    assertThat(propose(Example.status("standby"), "", "", witness))
        .isInstanceOf(Proposal.Refused.class);
  }

  @Test
  void aWitnessWithAnObstacleIsLeftOut() {
    Optional<String> witness = Optional.of("reboot\nother-release stable forky");

    assertThat(steps(propose(Example.status("healthy"), "reboot", "reboot", witness)))
        .doesNotContain("witness");
  }

  @Test
  void knownDifferencesRefuseTheUpdateUntilTheyAreAccepted() {
    String differs = "alice: data-disk = space 4096 262144 200000\nverified\t1790000000\t9644";
    ClusterStatus status = new Situation("pacemaker-2.1.5", "healthy", List.of(differs)).status();

    assertThat(propose(status, COROSYNC, COROSYNC))
        .isInstanceOfSatisfying(
            Proposal.Overridable.class,
            refused ->
                assertThat(refused.anyway().confirmations().getFirst().expected())
                    .isEqualTo("9644"));
  }

  @Test
  void theStandbyIsUpdatedFirstAndThereIsOneSwitchover() {
    Proposal proposal = propose("healthy", COROSYNC, COROSYNC);

    assertThat(steps(proposal))
        .isEqualTo(
            "download begin@bob standby@bob install@bob reboot@bob test@bob rejoin@bob verify@bob"
                + " switchover@bob begin@alice standby@alice install@alice reboot@alice test@alice"
                + " rejoin@alice verify@alice");
    assertThat(((Proposal.Ready) proposal).announcement())
        .contains(Message.of("updates.expect.switchover", "alice", "bob"));
    assertThat(((Proposal.Ready) proposal).plan().steps())
        .allMatch(
            step -> ENGLISH.has(step.id().title().key()) && ENGLISH.has(step.id().why().key()));
  }

  @Test
  void theNodesMustEndWithTheSameClusterSoftware() {
    String old = "installed corosync 3.1.7-1\n";
    String current = "installed corosync 3.1.7-2+b1\n";

    Proposal unequal = propose("healthy", old + "package tzdata 1 2 other", old + COROSYNC);
    assertThat(ENGLISH.format(((Proposal.Refused) unequal).why().what()))
        .endsWith("corosync: 3.1.7-1 on alice, and 3.1.7-2 on bob.");
    assertThat(steps(propose("healthy", old + "package tzdata 1 2 other", current)))
        .contains("install@alice");
    // After a node was replaced, the other one catches up.
    assertThat(steps(propose("healthy", old + COROSYNC, current))).contains("install@alice");
  }

  @Test
  void allObstaclesAreNamedBeforeANodeLeaves() {
    Proposal proposal =
        propose(
            "healthy",
            COROSYNC + "\nboot-full 20 90 linux-image-1 linux-image-2",
            COROSYNC + "\nother-release stable-security trixie-security");

    assertThat(ENGLISH.format(((Proposal.Refused) proposal).why().remedy()))
        .contains(
            "on alice: apt-get purge linux-image-1 linux-image-2", "says \"stable-security\"");
  }

  @Test
  void anActiveNodeThatIsUpToDateKeepsTheDatabase() {
    assertThat(steps(propose("healthy", "", "reboot")))
        .contains("reboot@bob")
        .doesNotContain("switchover", "alice", "download");
    assertThat(propose("healthy", "", "")).isInstanceOf(Proposal.NothingToDo.class);
  }

  @Test
  void anInterruptedUpdateContinuesWhereItStopped() {
    assertThat(steps(propose("standby-bob", COROSYNC, "in-progress\ninterrupted")))
        .startsWith("download install@bob");
    assertThat(steps(propose("standby-bob", COROSYNC, "in-progress")))
        .startsWith("download test@bob rejoin@bob verify@bob switchover@bob");
    assertThat(steps(propose("healthy", COROSYNC, "")))
        .startsWith("download switchover@bob begin@alice");
  }

  @Test
  void aNodeThatBecameActiveDuringItsUpdateIsMarkedAsFinished() {
    assertThat(steps(propose("healthy", "in-progress", ""))).isEqualTo("verify@alice");
    assertThat(steps(propose("healthy", "in-progress", COROSYNC)))
        .endsWith("verify@bob verify@alice");
  }

  @ParameterizedTest
  @CsvSource({
    "standby-bob, cluster.refused.standby",
    "maintenance-mode, cluster.refused.maintenance-mode",
    "drbd-syncing, cluster.refused.disk",
    "failed-stopped, updates.refused.no-database"
  })
  void anUnhealthyClusterIsRefused(String state, String key) {
    assertThat(refusal(propose(state, COROSYNC, COROSYNC))).isEqualTo(key);
  }

  @Test
  void aReleaseUpgradeIsRefusedButAPointReleaseIsNot() {
    assertThat(refusal(propose("healthy", "", "package base-files 12.4+deb12u5 13.8 other")))
        .isEqualTo("updates.refused.release");
    assertThat(steps(propose("healthy", "", "package base-files 12.4+deb12u5 12.4+deb12u6 other")))
        .contains("install@bob");
  }

  @Test
  void centos6IsRefused() {
    ClusterStatus status = new Situation(Situation.EL6, "s2-standby-bob", List.of()).status();

    assertThat(PendingUpdates.unsupported(status)).contains(Finding.of("updates.refused.centos6"));
  }

  @Test
  void pgBackRestWaitsForTheRepositoryHostAndNeedsNoSwitchover() {
    String pending = "package pgbackrest 2.45-1 2.56.0-1.pgdg120+1 other\n";

    Proposal behind = propose("healthy", pending + "repository 2.45", pending);
    assertThat(ENGLISH.format(((Proposal.NothingToDo) behind).message()))
        .contains(
            "pgBackRest 2.56.0 is held back on alice, because the repository host has 2.45",
            "did not report its version");
    assertThat(
            steps(propose("healthy", pending + "repository 2.56.0", pending + "repository 2.56.0")))
        .isEqualTo("pgbackrest");
  }

  @Test
  void aNodeStaysWhileItsPeerLacksTheVoteOfTheWitness() {
    ClusterStatus healthy = Example.status("healthy");
    Function<String, Optional<Finding>> leavingWithVoteFor =
        voter ->
            new UpdateGuards(
                    Example.SPEC,
                    new ClusterStatus(
                        healthy.cluster(),
                        healthy.virtualIp(),
                        healthy.virtualIpInSpec(),
                        healthy.drbdResource(),
                        healthy.taken(),
                        healthy.platform(),
                        healthy.pacemaker(),
                        healthy.nodes(),
                        healthy.groupOn(),
                        healthy.virtualIpOn(),
                        false,
                        false,
                        Optional.empty(),
                        List.of(),
                        Optional.of(new WitnessVote("192.0.2.9", List.of(voter), List.of())),
                        Optional.empty(),
                        Optional.empty(),
                        healthy.evidence()))
                .againstLeaving(Example.SPEC.secondNode());

    assertThat(leavingWithVoteFor.apply("alice")).isEmpty();
    assertThat(leavingWithVoteFor.apply("bob"))
        .contains(Finding.of("updates.refused.witness", "bob", "alice", "192.0.2.9"));
  }

  @Test
  void securityUpdatesAreListedFirst() {
    NodeUpdates updates =
        NodeUpdates.parse(
            "bob", "package acl 1 2 other\npackage zlib - 2 security\nkept perl\nend", false);

    assertThat(updates.packages())
        .containsExactly(
            new PackageUpdate("zlib", Optional.empty(), "2", true),
            new PackageUpdate("acl", Optional.of("1"), "2", false));
    assertThat(updates.keptBack()).containsExactly("perl");
  }
}
