package futago.record;

import java.util.List;

/// Collects the steps that one node can take in a state.
record Turn(Scenario scenario, Mutation mutation, World now, Node me, List<Step> steps) {
  enum Kind {
    /// A step that needs no witness.
    LOCAL,
    /// A step in which the witness answers.
    ANSWER,
    /// A step in which the witness does not answer.
    SILENCE,
    /// A fault, or another step on which a recovery must not depend.
    CHANCE
  }

  /// Changes a copy of the state. The nodes are those of the copy.
  interface Effect {
    void apply(World world, Node node, Node peer);
  }

  record Step(Kind kind, int node, String text, World result) {}

  Node other() {
    return now.peerOf(me);
  }

  boolean has(Mutation candidate) {
    return mutation == candidate;
  }

  void local(String text, Effect effect) {
    add(Kind.LOCAL, text, effect);
  }

  void answer(String text, Effect effect) {
    add(Kind.ANSWER, text, effect);
  }

  void silence(String text, Effect effect) {
    if (now.witnessIsUnreliable) {
      add(Kind.SILENCE, text, effect);
    }
  }

  void chance(String text, Effect effect) {
    add(Kind.CHANCE, text, effect);
  }

  void fault(Fault fault, String text, Effect effect) {
    if (scenario.unlimited().contains(fault)) {
      chance(text, effect);
    } else if (now.faultsLeft > 0 && scenario.limited().contains(fault)) {
      chance(
          text,
          (world, node, peer) -> {
            world.faultsLeft--;
            effect.apply(world, node, peer);
          });
    }
  }

  private void add(Kind kind, String text, Effect effect) {
    World result = now.copy();
    effect.apply(result, result.nodes[me.index], result.nodes[1 - me.index]);
    result.normalize();
    steps.add(new Step(kind, me.index, text, result));
  }
}
