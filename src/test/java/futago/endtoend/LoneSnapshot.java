package futago.endtoend;

import futago.practice.lab.Lab;

/// A node is restored to a time when it ran alone, and boots while its peer is off. Its disk says
/// that the peer is outdated, so only the record can stop it.
record LoneSnapshot(RecommendedCluster cluster) {
  void assertRefused(String node) throws Exception {
    Lab lab = cluster.lab();
    RunningApplication application = cluster.application();
    String peer = cluster.peerOf(node);
    lab.powerOff(peer);
    new WitnessRecord(cluster.machines()).awaitSoleHolder(node);
    application.awaitWrites();

    try (var snapshot = MachineSnapshot.take(lab, node, node)) {
      lab.powerOn(peer);
      application.assertRedundantAndComplete();
      LabMachines.inParallel(cluster.nodes(), lab::powerOff);
      snapshot.restore(MachineSnapshot.Scope.MACHINE);
    }

    var restored = new StaleCopy(cluster, node);
    restored.assertRefusesAfterABoot();
    restored.replaceWithThePeersCopy();
  }
}
