package futago.platform;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Action;
import futago.command.ShellScript;
import futago.platform.Firewall.Port;
import futago.platform.Firewall.RuleSet;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Opens and closes ports with the real nftables, ufw and firewalld in a network namespace, and
/// connects from a second namespace. Third-party rules that are in no configuration file, like
/// Docker's, must survive. Needs root and these firewalls.
@Tag("disks")
@Timeout(300)
class RealFirewallTest {
  private static final RuleSet PORTS =
      new RuleSet(
          RuleSet.CLUSTER,
          List.of(
              new Port(5432, "tcp", "10.9.0.0/28"),
              new Port(5432, "tcp", "fd09::/64"),
              new Port(5405, "udp", "10.9.0.2"),
              new Port(7788, "udp", ""),
              new Port(7788, "tcp", "10.9.0.2"),
              new Port(7788, "tcp", "fd09::2")));

  /// Sets up the namespaces and mounts over the host's own configuration to protect it. `calls`
  /// prints the source addresses that reach a port; a refused connection counts as reaching it.
  private static final String HOST =
      """
      set -e
      mount -t tmpfs none /run
      mkdir -p "$1/futago" /var/lib/futago
      mount --bind "$1/futago" /var/lib/futago
      cat >"$1/rules" <<'RULES'
      flush ruleset
      table inet filter {
        chain input { type filter hook input priority 0; policy drop; tcp dport 22 accept; meta l4proto ipv6-icmp accept; }
      }
      RULES
      mkdir "$1/etc"
      mount -t tmpfs none "$1/etc"
      cp -a /etc/. "$1/etc"
      cp "$1/rules" "$1/etc/nftables.conf"
      mount --bind "$1/etc" /etc
      printf '#!/bin/sh\\necho active\\n' >"$1/systemctl"
      printf '#!/bin/sh\\nexit 252\\n' >"$1/firewall-cmd"
      chmod 755 "$1/systemctl" "$1/firewall-cmd"
      PATH=$1:/usr/sbin:/usr/bin:/sbin:/bin
      ip netns add lan
      ip link add host type veth peer name lan netns lan
      ip addr add 10.9.0.1/24 dev host
      ip addr add fd09::1/16 dev host nodad
      ip link set host up
      ip -n lan link set lan up
      calls() {
        for from in 10.9.0.2/24 10.9.0.3/24 10.9.0.77/24 fd09::2/16 fd09::3/16 fd09:1::7/16; do
          to=10.9.0.1 nodad=
          case $from in *:*) to=fd09::1 nodad=nodad ;; esac
          ip -n lan addr add "$from" dev lan $nodad
          status=0
          ip netns exec lan timeout 1 bash -c "</dev/tcp/$to/$1" 2>/dev/null || status=$?
          [ $status = 124 ] || echo "$1 lets in ${from%/*}"
          ip -n lan addr del "$from" dev lan
        done
      }
      """;

  private static final String NFTABLES =
      """
      nft -f /etc/nftables.conf
      nft add table ip docker
      nft add chain ip docker user
      nft add rule ip docker user tcp dport 8080 accept
      """;

  /// The rules that earlier releases wrote, which accept any source address.
  private static final String OPEN_TO_ALL =
      """
      old='insert rule inet filter input tcp dport { 5432, 7788 } accept comment "futago cluster"
      insert rule inet filter input udp dport { 5405 } accept comment "futago cluster"'
      printf '# futago ports begin\\n%s\\n# futago ports end\\n' "$old" >>/etc/nftables.conf
      printf '%s\\n' "$old" | nft -f -
      """;

  private static final String UFW =
      "ufw --force enable; ufw allow 8080/tcp; ufw allow 7788/tcp comment 'futago cluster'";

  private static final String FIREWALLD =
      """
      rm "$1/firewall-cmd"
      sed -i s/active/inactive/ "$1/systemctl"
      mkdir /run/dbus
      dbus-daemon --system --nofork --nopidfile --address=unix:path=/run/dbus/system_bus_socket >/dev/null 2>&1 &
      bus=$!
      trap "kill $bus" EXIT
      timeout 10 sh -c 'until [ -S /run/dbus/system_bus_socket ]; do sleep 0.1; done'
      firewalld --nofork --nopid >/dev/null 2>&1 &
      trap "kill $! $bus" EXIT
      timeout 60 sh -c 'until firewall-cmd --quiet --state 2>/dev/null; do sleep 0.1; done'
      for now in --zone=public --permanent; do
        firewall-cmd $now --add-port=8080/tcp --add-port=5432/tcp --add-port=5405/udp --add-port=7788/tcp
      done
      """;

  private static final String LOOK = "( " + new DebianFirewall().isOpen(PORTS).script() + " )";

  /// The source addresses that the firewall should accept.
  private static final String[] LET_IN = {
    "5432 lets in 10.9.0.2",
    "5432 lets in 10.9.0.3",
    "5432 lets in fd09::2",
    "5432 lets in fd09::3",
    "7788 lets in 10.9.0.2",
    "7788 lets in fd09::2"
  };

  @TempDir private Path directory;

  private final Firewall firewall = new DebianFirewall();

  @Test
  void nftablesLetsInWhoBelongsThereAndKeepsOthersRules() throws Exception {
    String said =
        inNamespace(
            HOST + NFTABLES + OPEN_TO_ALL,
            "calls 7788; " + LOOK + " || echo not yet",
            does(firewall.open(PORTS)),
            "echo open; nft list ruleset; nft -c -f /etc/nftables.conf",
            "calls 5432; calls 7788; " + LOOK + " && echo it is",
            "nft -f /etc/nftables.conf; " + LOOK + " && echo after a boot, too",
            NFTABLES.replaceFirst(".*\n", ""),
            does(firewall.close(PORTS)),
            "echo closed; nft list ruleset; cmp /etc/nftables.conf \"$1/rules\" && echo as before");

    assertThat(said.substring(0, said.indexOf("open\n")))
        .contains("7788 lets in 10.9.0.77", "7788 lets in fd09:1::7", "nftables\nnot yet");
    String open = said.substring(said.indexOf("open\n"), said.indexOf("closed\n"));
    assertThat(open).contains("tcp dport 8080 accept", "tcp dport 22 accept");
    assertThat(open).contains("it is\n", "after a boot, too");
    assertThat(open.lines().filter(line -> line.contains("lets in"))).containsExactly(LET_IN);
    assertThat(said.substring(said.indexOf("closed\n")))
        .contains("tcp dport 8080 accept", "tcp dport 22 accept", "as before")
        .doesNotContain("futago");
  }

  /// Also checks that a port opened by the administrator stays open.
  @ParameterizedTest
  @CsvSource({"ufw, ufw show added", "firewalld, firewall-cmd --list-all"})
  void othersDoSo(String name, String rules) throws Exception {
    String said =
        inNamespace(
            HOST,
            name.equals("ufw") ? UFW : FIREWALLD,
            LOOK + " || echo not yet",
            does(firewall.open(PORTS)),
            "echo open; calls 5432; calls 7788; " + LOOK + " && echo it is",
            does(firewall.close(PORTS)),
            "echo closed; " + rules);

    assertThat(said).contains(name + "\nnot yet", "it is\n");
    assertThat(said.lines().filter(line -> line.contains("lets in"))).containsExactly(LET_IN);
    assertThat(said.substring(said.indexOf("closed\n")))
        .contains("8080/tcp\n")
        .doesNotContain("5432", "7788");
  }

  private static String does(List<Action> actions) {
    var script = new ShellScript(Message::key);
    return Stream.concat(
            ShellScript.header().stream().skip(1),
            actions.stream().flatMap(action -> script.lines(action).stream()))
        .collect(Collectors.joining("\n"));
  }

  private String inNamespace(String... parts) throws Exception {
    Path script = Files.writeString(directory.resolve("script"), String.join("\n", parts));
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                "unshare", "--net", "--mount", "sh", script.toString(), directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertThat(process.waitFor(200, TimeUnit.SECONDS)).isTrue();
    String said = Files.readString(output, StandardCharsets.UTF_8);
    assertThat(process.exitValue()).as(said).isZero();
    return said;
  }
}
