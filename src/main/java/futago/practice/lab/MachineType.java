package futago.practice.lab;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The virtualization methods that can run a lab's nodes, fastest first.
public enum MachineType {
  /// QEMU with hardware virtualization.
  KVM("kvm", "host"),
  /// User Mode Linux: the node's kernel runs as a process on the host.
  UML("", ""),
  /// QEMU with an emulated CPU. Five-level paging, SMAP and SMEP are disabled, because they only
  /// slow emulation down.
  QEMU("tcg,thread=multi", "max,-la57,-smap,-smep");

  /// QEMU's `-accel`.
  final String accel;

  /// QEMU's `-cpu`.
  final String cpu;

  MachineType(String accel, String cpu) {
    this.accel = accel;
    this.cpu = cpu;
  }

  /// Returns the name used on the command line.
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<MachineType> of(String id) {
    return Arrays.stream(values()).filter(machine -> machine.id().equals(id)).findFirst();
  }
}
