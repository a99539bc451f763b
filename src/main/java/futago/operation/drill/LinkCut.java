package futago.operation.drill;

import futago.command.Run;
import futago.command.Template;
import futago.spec.IpFamily;
import java.time.Duration;
import java.util.Map;

/// Cuts one link by dropping incoming packets from the peer on the given ports. The rule expires
/// after {@link #LONGEST}, so a drill that is killed does not leave the link cut. SSH from the
/// control machine is not affected.
///
/// @param filter the host's packet filter
/// @param peer the peer's address, or several addresses in the filter's syntax
/// @param protocol `tcp` or `udp`
/// @param port the source or destination port, or several ports in the filter's syntax
record LinkCut(Filter filter, String peer, String protocol, String port) {
  LinkCut {
    filter = IpFamily.of(peer) == IpFamily.SIX ? Filter.NFT_SIX : filter;
  }

  /// The time after which the node restores the link automatically.
  static final Duration LONGEST = Duration.ofMinutes(5);

  /// A fallback that drops the peer's packets with `tc` if the kernel has no nftables support for
  /// IPv4, as in User Mode Linux. It fails if an interface already has a `clsact` qdisc that Futago
  /// did not add.
  private static final String DROP = Template.render("scripts/drop-packets.sh", Map.of());

  /// The packet filter command and its rules. CentOS 6 has no nft, and Debian has no iptables by
  /// default.
  enum Filter {
    NFT(
        "nft",
        "nftables",
        DROP
            + """
            if nft add table ip futago_drill 2>/dev/null; then
              nft add chain ip futago_drill cut '{ type filter hook input priority -300 ; }' &&
              nft add rule ip futago_drill cut ip saddr "$1" "$2" dport "$3" drop &&
              nft add rule ip futago_drill cut ip saddr "$1" "$2" sport "$3" drop
            else
              drop ip_proto "$2" dst_port "$3"
              drop ip_proto "$2" src_port "$3"
            fi
            """,
        Filter.RESTORE_NFT),
    /// All ports and protocols.
    NFT_ALL(
        "nft",
        "nftables",
        DROP
            + """
            if nft add table ip futago_drill 2>/dev/null; then
              nft add chain ip futago_drill cut '{ type filter hook input priority -300 ; }' &&
              nft add rule ip futago_drill cut ip saddr "$1" drop
            else
              drop
            fi
            """,
        Filter.RESTORE_NFT),
    /// Ping, and connections to one port.
    NFT_CLIENTS(
        "nft",
        "nftables",
        DROP
            + """
            if nft add table inet futago_drill 2>/dev/null; then
              nft add chain inet futago_drill cut '{ type filter hook input priority -300 ; }' &&
              nft add rule inet futago_drill cut icmp type '{ echo-request, echo-reply }' drop &&
              nft add rule inet futago_drill cut icmpv6 type '{ echo-request, echo-reply }' drop &&
              nft add rule inet futago_drill cut "$2" dport "$3" drop
            else
              drop ip_proto icmp
              drop ip_proto "$2" dst_port "$3"
            fi
            """,
        "nft delete table inet futago_drill; " + Filter.RESTORE_NFT),
    /// Replaces `NFT` and `NFT_ALL` if an address is IPv6.
    NFT_SIX(
        "nft",
        "nftables",
        """
        nft add table inet futago_drill &&
        nft add chain inet futago_drill cut '{ type filter hook input priority -300 ; }' || exit 1
        for from in $(echo "$1" | tr -d '{,}'); do
          case $from in *:*) kind=ip6 ;; *) kind=ip ;; esac
          for port in ${2:+dport sport}; do
            nft add rule inet futago_drill cut $kind saddr $from "$2" $port "$3" drop || exit 1
          done
          [ -n "$2" ] || nft add rule inet futago_drill cut $kind saddr $from drop || exit 1
        done
        """,
        "nft delete table inet futago_drill"),
    IPTABLES(
        "iptables",
        "iptables",
        """
        iptables -I INPUT -s "$1" -p "$2" -m multiport --ports "$3" -j DROP
        """,
        "iptables -D INPUT -s \"$1\" -p \"$2\" -m multiport --ports \"$3\" -j DROP");

    /// Deletes the nftables table and the `tc` filters that `DROP` added.
    private static final String RESTORE_NFT =
        "nft delete table ip futago_drill; for link in $(cat /var/run/futago-drill.links); do tc"
            + " qdisc del dev $link clsact; done; rm -f /var/run/futago-drill.links";

    private final String program;
    private final String packageName;
    private final String cut;
    private final String restore;

    Filter(String program, String packageName, String cut, String restore) {
      this.program = program;
      this.packageName = packageName;
      this.cut = cut;
      this.restore = restore;
    }
  }

  /// Starts the timer that restores the link, and then cuts the link. Fails if the filter command
  /// is not installed. The timer's PID is stored in `/var/run`, which a reboot clears.
  ///
  /// Leftovers of a killed drill are removed first. Otherwise the old timer would restore the link
  /// too early, and a duplicate rule would survive the restore.
  Run cut() {
    return run(
        "command -v %s >/dev/null || { echo 'no %s here: install the package %s' >&2; exit 1; }\n"
                .formatted(filter.program, filter.program, filter.packageName)
            + restoreScript()
            + "nohup sh -c 'sleep "
            + LONGEST.toSeconds()
            + "; rm -f /var/run/futago-drill.pid; "
            + filter.restore
            + "' futago \"$@\" >/dev/null 2>&1 </dev/null &\n"
            + "echo $! >/var/run/futago-drill.pid\n"
            + filter.cut);
  }

  /// Stops the timer and restores the link. Does nothing if the link is not cut.
  Run restore() {
    return run(restoreScript() + "true\n");
  }

  /// The timer is stopped last, so that it still restores the link if this script is killed.
  private String restoreScript() {
    return "{ "
        + filter.restore
        + "; } 2>/dev/null\n"
        + "timer=$(cat /var/run/futago-drill.pid 2>/dev/null) && kill \"$timer\" 2>/dev/null\n"
        + "rm -f /var/run/futago-drill.pid\n";
  }

  private Run run(String script) {
    return Run.script(script, peer, protocol, port);
  }
}
