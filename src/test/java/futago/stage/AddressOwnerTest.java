package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.command.Probe;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the probe on alice, with the real kernel and `ip`, in network namespaces of its own.
@Tag("disks")
@Timeout(60)
class AddressOwnerTest {
  /// Three machines with a main network (eth0) and a client network (eth1). The probe gets only the
  /// programs of a minimal system.
  private static final String NETWORK =
      """
      set -e
      mount -t tmpfs none /run
      mkdir /run/bin
      for program in ip sh bash sleep; do ln -s "$(command -v $program)" /run/bin; done
      # Makes ip fail if its arguments contain a word.
      fail() {
        real=$(readlink /run/bin/ip); rm /run/bin/ip
        printf '#!/bin/sh\\ncase " $* " in *" %s "*) exit 1 ;; esac\\nexec %s "$@"\\n' "$1" "$real" >/run/bin/ip
        chmod +x /run/bin/ip
      }
      # has MACHINE DEVICE ADDRESS
      has() { case $3 in *:*) ip -n $1 addr add $3/64 dev $2 nodad ;; *) ip -n $1 addr add $3/24 dev $2 ;; esac; }
      cached() { ip -n alice neigh replace $1 dev $2 lladdr 02:00:00:00:00:99 nud $3; }
      for net in 0 1; do ip link add br$net up type bridge mcast_snooping 0; done
      n=0
      for machine in alice bob other; do
        n=$((n + 1))
        ip netns add $machine
        ip netns exec $machine sh -c 'echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad'
        for net in 0 1; do
          ip link add $machine$net type veth peer name eth$net address 02:00:00:00:0$net:0$n netns $machine
          ip link set $machine$net master br$net up
          ip -n $machine link set eth$net up
        done
        has $machine eth0 192.168.137.10$n
        has $machine eth1 10.0.0.$n
        has $machine eth1 fd00::$n
      done
      links() { bridge link show | grep -c forwarding; ip -all netns exec ip -6 -o addr show scope link -tentative | grep -c fe80; }
      n=0
      until [ "$(links | xargs)" = '6 6' ]; do [ $((n += 1)) -lt 200 ]; sleep 0.1; done
      eval "$1"
      ip netns exec alice env PATH=/run/bin sh -c "$2"
      # The bridges last only as long as this shell.
      exit
      """;

  @TempDir private Path scratch;

  @ParameterizedTest(name = "{0} after {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          192.168.137.201 | :                                         | free
          192.168.137.201 | has other eth0 192.168.137.201            | 02:00:00:00:00:03
          192.168.137.201 | has other eth0 192.168.137.201; fail use  | 02:00:00:00:00:03
          192.168.137.201 | has other eth0 192.168.137.201; cached 192.168.137.201 eth0 stale | 02:00:00:00:00:03
          192.168.137.201 | has other eth0 192.168.137.201; ip netns exec other nft 'add table ip t; add chain ip t i { type filter hook input priority 0; policy drop; }' | 02:00:00:00:00:03
          192.168.137.201 | has other eth0 192.168.137.201; ip -n bob link set eth0 down | 02:00:00:00:00:03
          192.168.137.201 | has alice eth0 192.168.137.201            | own
          192.168.137.201 | has bob eth0 192.168.137.201              | peer
          192.168.137.201 | cached 192.168.137.201 eth0 stale         | free
          192.168.137.201 | cached 192.168.137.201 eth0 reachable     | free
          192.168.137.201 | ip -n alice link set eth0 down            | no-link
          192.168.137.201 | fail addr                                 | unknown
          192.168.137.201 | fail route                                | unknown
          192.168.137.201 | fail neigh                                | unknown
          192.168.137.201 | fail use; rm /run/bin/bash                | unknown
          10.0.0.50       | has other eth1 10.0.0.50                  | 02:00:00:00:01:03
          10.0.0.50       | has bob eth1 10.0.0.50                    | peer
          10.9.9.9        | ip -n alice route add default via 10.0.0.3 | no-link
          fd00::50        | cached fd00::50 eth1 stale                | free
          fd00::50        | has other eth1 fd00::50                   | 02:00:00:00:01:03
          fd00::50        | has other eth1 fd00::50; fail use         | 02:00:00:00:01:03
          FD00:0::0050    | has alice eth1 fd00::50                   | own
          """)
  void findsWhoHasTheAddress(String address, String setup, String expected) throws Exception {
    ClusterSpec spec = specWith(address);
    Probe probe = new AddressOwner(spec, List.of(spec.firstNode())).probe(spec.firstNode());
    Path errors = scratch.resolve("errors");

    Process process =
        new ProcessBuilder(
                "unshare", "--net", "--mount", "sh", "-c", NETWORK, "sh", setup, probe.script())
            .redirectError(errors.toFile())
            .start();
    String output = String.join("\n", process.inputReader().lines().toList());
    var facts =
        new Facts("alice", Map.of(probe.name(), new Facts.Answer(process.waitFor(), output)));

    String answer = output.isEmpty() ? "free" : output;
    assertThat(facts.isAnswered(probe) ? answer : "unknown")
        .as(Files.readString(errors))
        .isEqualTo(expected);
    if (!expected.equals("unknown")) {
      assertThat(errors).isEmptyFile();
    }
  }

  private static ClusterSpec specWith(String address) {
    return StageFixture.input(
            PlatformName.DEBIAN_COROSYNC,
            talk ->
                talk.replace("192.168.137.201", address)
                    .replace(", \"clients\": \"192.168.137.0/24\"", "")
                    .replaceAll("(\"prefix\": *)24", address.contains(":") ? "$164" : "$124"))
        .spec();
  }
}
