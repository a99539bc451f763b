package futago.ui.talk;

import futago.practice.workshop.NetworkCut;
import futago.practice.workshop.Situation;
import futago.spec.ClusterSpec;
import futago.spec.WitnessSpec;
import futago.text.Message;
import futago.ui.cluster.PracticeControls;
import futago.ui.workshop.Workshop;
import java.util.Optional;

/// What the speaker does to the cluster outside the script. Each method returns what it has done.
final class Improvisation {
  private final Workshop workshop;
  private final ClusterSpec spec;
  private final PracticeControls controls;

  Improvisation(Workshop workshop) {
    this.workshop = workshop;
    this.spec = workshop.spec();
    this.controls = workshop.controls();
  }

  Message keys() {
    return Message.of(
        spec.witness().isPresent() ? "talk.improvise.keys-witness" : "talk.improvise.keys",
        spec.nodes().getFirst().name(),
        spec.nodes().getLast().name());
  }

  /// Powers a node off, or on again.
  ///
  /// @param position its place in the spec, from 0
  Message togglePower(int position) {
    String node = spec.nodes().get(position).name();
    boolean on = controls.off().get().contains(node);
    controls.power(node, on);
    return Message.of(on ? "talk.improvise.on" : "talk.improvise.off", node);
  }

  Message toggleWitness() {
    if (spec.witness().isEmpty()) {
      return Message.of("talk.improvise.no-witness");
    }
    boolean on = controls.machinesOff().contains(WitnessSpec.NAME);
    controls.power(WitnessSpec.NAME, on);
    return Message.of(on ? "talk.improvise.witness-on" : "talk.improvise.witness-off");
  }

  Message toggleNetwork() {
    boolean cuts = controls.cut().get() == NetworkCut.NONE;
    controls.cut(cuts ? NetworkCut.ALL : NetworkCut.NONE);
    return Message.of(cuts ? "talk.improvise.cut" : "talk.improvise.reconnected");
  }

  Message addRow(String text) {
    Optional<String> server =
        workshop.situation().get().flatMap(now -> now.server().or(() -> anyServer(now)));
    server.ifPresent(node -> workshop.guestBook().add(node, text));
    return server
        .map(node -> Message.of("talk.improvise.row", node))
        .orElse(Message.of("talk.improvise.no-server"));
  }

  /// In a split brain, both nodes accept the row.
  private static Optional<String> anyServer(Situation now) {
    return now.status().groupOn().filter(_ -> now.hasTwoServers());
  }

  /// The script restores the nodes and the network, but expects the witness to be on.
  void end() {
    if (controls.machinesOff().contains(WitnessSpec.NAME)) {
      toggleWitness();
    }
  }
}
