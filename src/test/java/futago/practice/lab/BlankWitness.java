package futago.practice.lab;

import java.nio.file.Files;

/// Reinstalls a lab's third machine.
public final class BlankWitness {
  private BlankWitness() {}

  /// Boots it with blank disks and a new host key, which the lab's `known_hosts` gets too.
  public static void boot(Lab lab) throws Exception {
    LabNode witness = LabNode.witness(lab.settings());
    lab.powerOff(witness.name());
    // Without its data disk, the lab creates the machine anew.
    Files.delete(lab.files().dataDisk(witness));
    lab.addWitness();
  }
}
