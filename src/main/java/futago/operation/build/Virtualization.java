package futago.operation.build;

import futago.command.Facts;
import futago.command.Probe;

/// Detects a virtual machine, which its hypervisor can pause. The result is only used for advice.
final class Virtualization {
  /// In the practice lab, a quick failover matters more.
  static final Probe PROBE =
      Probe.unchecked(
          "virtualization",
          """
          [ ! -e /etc/systemd/system/futago-lab-first-boot.service ] &&
            [ -e /usr/bin/systemd-detect-virt ] && systemd-detect-virt --vm --quiet && echo virtual\
          """);

  private Virtualization() {}

  static boolean expectsPauses(Facts facts) {
    return facts.of(PROBE).output().strip().equals("virtual");
  }
}
