package futago.operation.build;

import futago.command.Probe;
import futago.operation.NodeSurvey;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Finds out whether another machine already has the address that is to be the virtual IP.
public final class AddressCheck {
  private AddressCheck() {}

  /// A datagram makes the kernel resolve the address, which even a machine that drops all packets
  /// answers. A fresh host has no ping. Revalidating a cached neighbor takes up to eight seconds.
  private static String script(String address) {
    return """
    ip -o addr show | grep -qF " %1$s/" && { echo own; exit; }
    bash -c 'echo >/dev/udp/%1$s/9' || exit 0
    for second in 1 2 3 4 5 6 7 8 9; do
      sleep 1
      ip neigh show %1$s | grep -qE 'STALE|DELAY|PROBE' || break
    done
    ip neigh show %1$s | sed -n 's/.* lladdr \\([0-9a-f:]*\\) .*REACHABLE.*/\\1/p'
    """
        .formatted(address);
  }

  /// Names the machine that has answered for the address, unless it is one of the nodes.
  public static Optional<Message> otherOwner(Site site)
      throws RemoteException, InterruptedException {
    ClusterSpec spec = site.survey().spec();
    String address = spec.virtualIp().address();
    Probe owner = Probe.unchecked("address-owner", script(address));
    List<String> answers =
        NodeSurvey.inParallel(
                spec.nodes(),
                node -> ProbeRunner.runOrFail(List.of(owner), site.nodes().get(node.name())))
            .values()
            .stream()
            .map(facts -> facts.of(owner).output().strip())
            .toList();
    return answers.stream()
        .filter(answer -> !answers.contains("own") && answer.matches("[0-9a-f:]{17}"))
        .findFirst()
        .map(mac -> Message.of("stage.conflict.address-taken", address, mac));
  }
}
