package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.NodeSpec;
import futago.spec.SshSpec;
import futago.stage.Replacement.Member;
import futago.stage.Replacement.Progress;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplacementTest {
  private static final NodeSpec ALICE = node("alice", "10.0.0.1");
  private static final NodeSpec BOB = node("bob", "10.0.0.2");
  private static final NodeSpec CAROL = node("carol", "10.0.0.3");
  private static final Member OLD_BOB = new Member("bob", "10.0.0.2");
  private static final String BLANK = "";

  private static NodeSpec node(String name, String address) {
    return new NodeSpec(name, address, "eth0", new SshSpec(address), Optional.empty());
  }

  /// The probe's lines for a `corosync.conf` with these nodes.
  private static String corosync(NodeSpec... nodes) {
    return Stream.of(nodes)
        .map(node ->
            "corosync name: %s\ncorosync ring0_addr: %s\n".formatted(node.name(), node.address()))
        .collect(Collectors.joining("", "corosync cluster_name: pgha\n", ""));
  }

  /// The probe's lines for the note that replaces bob.
  private static String note(NodeSpec newcomer, String... more) {
    String note = new Replacement(ALICE, newcomer, OLD_BOB, Progress.NOT_BEGUN).note();
    return Stream.concat(note.lines(), Stream.of(more))
        .map(line -> "replacement " + line + "\n")
        .collect(Collectors.joining());
  }

  private static void assertFound(
      String onAlice, NodeSpec peer, String onPeer, Member old, Progress progress) {
    assertThat(Replacement.find(ALICE, onAlice, peer, onPeer))
        .contains(new Replacement(ALICE, peer, old, progress));
  }

  @Test
  void aNodeThatKeepsItsNameAndConfigurationIsNotReplaced() {
    String both = corosync(ALICE, BOB);
    assertThat(Replacement.find(ALICE, both, BOB, both)).isEmpty();
    assertThat(Replacement.find(ALICE, both, node("bob", "10.0.0.9"), both)).isEmpty();
    assertThat(Replacement.find(ALICE, BLANK, BOB, BLANK)).isEmpty();
  }

  @Test
  void aBlankHostIsNewUnderAnyName() {
    assertFound(corosync(ALICE, BOB), CAROL, BLANK, OLD_BOB, Progress.NOT_BEGUN);
    assertFound(corosync(BOB, ALICE), BOB, BLANK, OLD_BOB, Progress.NOT_BEGUN);
  }

  @Test
  void aRenamedNodeOrANodeOfAnotherClusterIsInUse() {
    String both = corosync(ALICE, BOB);
    assertFound(both, CAROL, both, OLD_BOB, Progress.HOST_IN_USE);
    assertFound(
        both, CAROL, corosync(CAROL, node("dave", "10.0.0.4")), OLD_BOB, Progress.HOST_IN_USE);
  }

  @Test
  void theNotesOutliveTheOldNodesEntry() {
    assertFound(corosync(ALICE, BOB) + note(CAROL), CAROL, note(CAROL), OLD_BOB, Progress.BEGUN);
    String joined = corosync(ALICE, CAROL);
    assertFound(
        joined + note(CAROL, Replacement.DETACHED_LINE),
        CAROL,
        joined + note(CAROL),
        OLD_BOB,
        Progress.DETACHED);
  }

  @Test
  void theOldNodeIsNotTakenForItsSuccessorOfTheSameName() {
    String onAlice = corosync(ALICE) + note(BOB, Replacement.DETACHED_LINE);
    assertFound(onAlice, BOB, corosync(ALICE, BOB), OLD_BOB, Progress.HOST_IN_USE);
  }

  @Test
  void aReplacementCanBeAbandonedUntilTheOldNodeIsRemoved() {
    String both = corosync(ALICE, BOB);
    assertThat(Replacement.find(ALICE, both + note(CAROL), BOB, both)).isEmpty();
    assertFound(both + note(CAROL), BOB, BLANK, OLD_BOB, Progress.NOT_BEGUN);
  }

  @Test
  void aNewHostThatFailsIsReplacedInTurn() {
    NodeSpec dave = node("dave", "10.0.0.4");
    String note = note(CAROL, Replacement.DETACHED_LINE);
    assertFound(corosync(ALICE) + note, dave, BLANK, OLD_BOB, Progress.NOT_BEGUN);
    assertFound(
        corosync(ALICE, CAROL) + note,
        dave,
        BLANK,
        new Member("carol", "10.0.0.3"),
        Progress.NOT_BEGUN);
  }

  @Test
  void aNoteOnOnlyTheNewNodeMeansThatTheReplacementIsComplete() {
    String joined = corosync(ALICE, CAROL);
    assertThat(Replacement.find(ALICE, joined, CAROL, joined + note(CAROL))).isEmpty();
    assertThat(Replacement.find(CAROL, joined + note(CAROL), ALICE, joined)).isEmpty();
  }
}
