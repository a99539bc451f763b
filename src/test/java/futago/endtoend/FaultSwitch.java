package futago.endtoend;

import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.util.List;

/// Begins and ends a [RandomFault] in the lab. A node can reset itself at any time, which ends the
/// faults that were made on it.
record FaultSwitch(Lab lab, LabMachines machines) {
  /// Returns what ends the fault.
  VirtualMachine.Work begin(RandomFault fault) throws Exception {
    String target = fault.target();
    return switch (fault.kind()) {
      case POWER_CUT -> {
        lab.powerOff(target);
        yield () -> lab.powerOn(target);
      }
      case PAUSE -> {
        var machine = new VirtualMachine(lab, target);
        machine.pause();
        yield machine::resume;
      }
      case TUNNEL_FAILURE -> breakTunnel(target);
      case MAIN_LINK_CUT -> cut(true, false);
      case REPLICATION_LINK_CUT -> cut(false, true);
      case BOTH_LINKS_CUT -> cut(true, true);
      case WITNESS_LINK_CUT -> cutFromWitness(target);
      case COROSYNC_STALL -> stall(target, "/corosync( |$)");
      case CONTROLLER_STALL -> stall(target, "/pacemaker-controld");
      case QDEVICE_STALL -> stall(target, "/corosync-qdevice( |$)");
      case RECORD_STALL -> stall(target, "/futago-record[^ ]* watch");
      case QNETD_STALL -> stall(target, "/corosync-qnetd( |$)");
      case SSHD_STALL -> stallSshd();
    };
  }

  private VirtualMachine.Work cut(boolean main, boolean replication) throws Exception {
    lab.links().partition(main, replication);
    return () -> lab.links().partition(false, false);
  }

  private VirtualMachine.Work breakTunnel(String node) throws Exception {
    String clear = "(%s) 2>/dev/null; ".formatted(PacketDrops.END);
    String drop = "(%s)".formatted(PacketDrops.begin("ip_proto udp dst_port 7788"));
    // In a condition, the shell ignores "set -e".
    machines.awaitOn(
        node, "drops packets", clear + drop + "; tc filter show dev eth0 ingress | grep -q drop");
    return () -> machines.awaitOn(node, "accepts packets", clear + "! tc qdisc show | grep clsact");
  }

  private VirtualMachine.Work cutFromWitness(String node) throws Exception {
    int index = lab.settings().nodeNames().indexOf(node);
    String route = " blackhole " + lab.settings().network().node(index);
    machines.run(WITNESS, "ip route add" + route);
    return () -> machines.run(WITNESS, "ip route del" + route);
  }

  /// @param path matches the end of the daemon's path, from a slash on
  private VirtualMachine.Work stall(String machine, String path) throws Exception {
    // The brackets keep the pattern from matching the shell that runs it.
    String signal = "pkill -f '/[%s]%s' --signal ".formatted(path.charAt(1), path.substring(2));
    machines.awaitOn(machine, "has stalled " + path, signal + "STOP");
    return () -> machines.awaitOn(machine, "has resumed " + path, signal + "CONT || true");
  }

  /// Stops the listener and the nodes' sessions. No login works meanwhile, so one session does all.
  private VirtualMachine.Work stallSshd() throws Exception {
    String command =
        """
        signal() { systemctl kill --kill-who=main -s $1 ssh && { pkill -$1 -u futago-record || true; }; }
        signal STOP && { echo stalled; read -r _; signal CONT; }
        """;
    Process session =
        new ProcessBuilder(lab.sshCommand(WITNESS, List.of(command)))
            .redirectErrorStream(true)
            .start();
    assertThat(session.inputReader().readLine()).isEqualTo("stalled");
    return () -> {
      session.getOutputStream().close();
      assertThat(session.waitFor()).as("the end of sshd's stall").isZero();
    };
  }
}
