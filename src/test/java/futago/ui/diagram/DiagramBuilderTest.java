package futago.ui.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.FencedCluster;
import futago.cluster.health.PollMemory;
import futago.cluster.health.Replication;
import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.Situation;
import futago.practice.workshop.GuestBook;
import futago.practice.workshop.GuestBookState;
import futago.practice.workshop.NetworkCut;
import futago.practice.workshop.SimulatedPracticeHosts;
import futago.spec.PlatformName;
import futago.text.Texts;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the diagram shows for captured statuses.
public class DiagramBuilderTest {
  private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);
  private static final GuestBook.Entry FIRST = new GuestBook.Entry(1, "alice", "first");
  private static final GuestBook.Entry SECOND = new GuestBook.Entry(2, "alice", "second");

  /// Returns the diagram of a status, without a client or injected faults.
  public static Diagram of(ClusterStatus status) {
    return of(status, Faults.NONE);
  }

  private static Diagram of(ClusterStatus status, Faults faults) {
    return new DiagramBuilder(
            CapturedCluster.spec(),
            Observation.of(status, PollMemory.NONE),
            faults,
            Optional.empty(),
            Optional.empty())
        .build(DiagramBuilder.Client.NONE, false);
  }

  private static String describe(Host host) {
    return host.state()
        + " "
        + host.database()
        + " "
        + host.disk()
        + (host.takesWrites() ? " writes" : "");
  }

  @ParameterizedTest
  @CsvSource({
    "healthy, ACTIVE RUNNING IN_USE writes, STANDBY ABSENT MIRRORED, mirroring, RIGHT",
    "moved-constraints-left, STANDBY ABSENT MIRRORED, ACTIVE RUNNING IN_USE writes, mirroring,"
        + " LEFT",
    "moving-demoted, STANDBY ABSENT MIRRORED, STANDBY ABSENT MIRRORED, mirroring, NONE",
    "drbd-syncing, STANDBY ABSENT CATCHING_UP, ACTIVE RUNNING IN_USE writes, 'catching up: 27 %',"
        + " LEFT",
    "standby-bob, ACTIVE RUNNING IN_USE writes, STANDBY_MODE ABSENT UNUSED, not connected, NONE",
    "replication-cut, ACTIVE RUNNING IN_USE writes, STANDBY ABSENT OUTDATED, not connected, NONE"
  })
  void drawsBothNodesAndTheLink(
      String state, String alice, String bob, String link, Replication.Direction direction) {
    Diagram diagram = of(CapturedCluster.status(state));

    assertThat(diagram.hosts()).map(DiagramBuilderTest::describe).containsExactly(alice, bob);
    assertThat(ENGLISH.format(diagram.links().label())).isEqualTo(link);
    assertThat(diagram.links().direction()).isEqualTo(direction);
    assertThat(diagram.isOutage()).isEqualTo(state.equals("moving-demoted"));
  }

  @Test
  void pacemaker3IsDrawnTheSame() {
    assertThat(of(CapturedCluster.statusOfDebian13("healthy")).hosts())
        .map(Host::state)
        .containsExactlyInAnyOrder(Host.State.ACTIVE, Host.State.STANDBY);
  }

  @Test
  void aNodeThatOnlyFutagoCannotReachKeepsItsDatabase() {
    Diagram diagram = of(new CapturedCluster("healthy").dies("alice").status());

    assertThat(diagram.hosts().getFirst().state()).isEqualTo(Host.State.SILENT);
    assertThat(diagram.hosts().getFirst().database()).isEqualTo(Host.Resource.RUNNING);
  }

  @Test
  void aKnownPowerCutIsDrawnBeforeAnyPollNoticesIt() {
    Diagram diagram =
        of(CapturedCluster.status("healthy"), new Faults(List.of("alice"), false, NetworkCut.NONE));

    assertThat(diagram.hosts())
        .map(DiagramBuilderTest::describe)
        .containsExactly("OFF ABSENT UNKNOWN", "STANDBY ABSENT NOT_MIRRORED");
  }

  @Test
  void aNodeThatIsPoweredOffFencesNobody() {
    String bob =
        "<node name=\"bob\" id=\"2\" online=\"%s\" standby=\"false\" standby_onfail=\"false\""
            + " maintenance=\"false\" pending=\"false\" unclean=\"%s\"";
    ClusterStatus status =
        Situation.of(
                List.of(
                    "pacemaker-2.1.5 healthy",
                    "both: " + bob.formatted(true, false) + " -> " + bob.formatted(false, true)))
            .status();
    var duringTheRace =
        new HostBuilder(
            SimulatedPracticeHosts.equippedExample(PlatformName.DEBIAN_COROSYNC).secondNode(),
            Observation.of(status, PollMemory.NONE),
            Faults.NONE);
    var afterTheRace =
        new HostBuilder(
            duringTheRace.node(),
            duringTheRace.seen(),
            new Faults(List.of("alice"), false, NetworkCut.ALL));

    assertThat(duringTheRace.build(true, List.of()).state()).isEqualTo(Host.State.BEING_FENCED);
    assertThat(afterTheRace.build(true, List.of()).state()).isNotEqualTo(Host.State.BEING_FENCED);
  }

  @Test
  void aFencedStandbyIsNoOutage() {
    Diagram diagram = of(FencedCluster.fenced(Duration.ofSeconds(5)));

    assertThat(diagram.hosts())
        .map(DiagramBuilderTest::describe)
        .containsExactly("ACTIVE RUNNING IN_USE writes", "FENCED ABSENT UNKNOWN");
    assertThat(diagram.isOutage()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"no-answer, FAILED, true", "ok, RUNNING, false"})
  void theDatabaseIsRedOnlyIfTheActiveNodeGetsNoAnswerEither(
      String activeCheck, Host.Resource drawn, boolean outage) {
    String report = "%s: health = uptime 9\\tstate %s ok\\tchecked 9\\nnow 9";
    Diagram diagram =
        of(
            Situation.of(
                    List.of(
                        "pacemaker-2.1.5 healthy",
                        report.formatted("alice", activeCheck + " true"),
                        report.formatted("bob", "no-answer false")))
                .status());

    assertThat(diagram.hosts().getFirst().database()).isEqualTo(drawn);
    assertThat(diagram.isOutage()).isEqualTo(outage);
  }

  @Test
  void aRowIsDrawnOnTheStandbyOnlyIfItWasMirrored() {
    ClusterStatus healthy = CapturedCluster.status("healthy");
    ClusterStatus cut = CapturedCluster.status("replication-cut");
    GuestBookState one = GuestBookState.UNREAD.after(Map.of("alice", List.of(FIRST)), healthy);
    GuestBookState two = one.after(Map.of("alice", List.of(FIRST, SECOND)), cut);

    NodeTables tables =
        NodeTables.NONE.after(one, healthy, Faults.NONE).after(two, cut, Faults.NONE);

    assertThat(tables.rowsOn("alice"))
        .map(row -> ENGLISH.format(row.text()))
        .containsExactly("1  first", "2  second");
    assertThat(tables.rowsOn("bob"))
        .map(row -> ENGLISH.format(row.text()))
        .containsExactly("1  first");
    assertThat(tables.after(two, healthy, Faults.NONE).rowsOn("bob")).hasSize(2);
  }
}
