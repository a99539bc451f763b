package futago.platform;

import futago.command.Action;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.spec.IpFamily;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Debian's firewalls: ufw(8), nftables(8) with its rules in `/etc/nftables.conf`, and firewalld.
/// Nothing is done if no firewall is active, which is Debian's default.
///
/// nftables rules are added both to the running ruleset and to the file. The file is never
/// reloaded, so runtime-only rules, such as Docker's, stay in effect.
final class DebianFirewall implements Firewall {
  private static final String RULES = "/etc/nftables.conf";

  private static final Firewalld FIREWALLD = new Firewalld();

  private static final Run UFW_ACTIVE =
      Run.script(
          """
          command -v ufw >/dev/null || exit 1
          case $(ufw status) in *'Status: active'*) ;; *'Status: inactive'*) exit 1 ;; *) exit 2 ;; esac
          """);

  /// Succeeds if nftables is active and ufw is not; an active ufw owns the ruleset.
  private static final Run NFTABLES_ACTIVE =
      Run.script(
          """
          case $(systemctl is-active nftables) in active) ;; inactive | failed | unknown) exit 1 ;; *) exit 2 ;; esac
          command -v ufw >/dev/null || exit 0
          case $(ufw status) in *'Status: active'*) exit 1 ;; *'Status: inactive'*) ;; *) exit 2 ;; esac
          """);

  /// Deletes the ufw rules with the comment `$1`, except those given as further arguments.
  private static final String UFW_DELETE_RULES =
      """
      name=$1
      shift
      ufw show added | while read -r _ rule; do
        case $rule in *" comment '$name'") ;; *) continue ;; esac
        for kept; do [ "$rule" != "$kept comment '$name'" ] || continue 2; done
        ufw delete ${rule%% comment *} </dev/null || exit
      done
      """;

  /// Defines `forget`, which prints nft commands that delete all live rules with the comment `$1`.
  private static final String NFT_DELETE_RULES = Template.render("scripts/nft-forget.sh", Map.of());

  /// Defines `wanted`, which prints the nft commands that insert the rules. An accept in a separate
  /// chain would not override a drop in the host's chain, so each rule goes into the first input
  /// chain for its address family. Without such a chain, there is nothing to open.
  private static final String WANTED = Template.render("scripts/nft-wanted.sh", Map.of());

  /// Appends the rules to `nftables.conf`, so that their chains already exist at boot. The live
  /// ruleset gains the new rules and loses the old ones in one transaction.
  private static final String OPEN =
      NFT_DELETE_RULES + WANTED + Template.render("scripts/nft-open.sh", Map.of("file", RULES));

  @Override
  public List<Action> open(RuleSet ruleSet) {
    List<String> allowed = allowed(ruleSet);
    List<String> rules = rules(ruleSet);
    var ufw =
        new ArrayList<Action>(
            allowed.stream()
                .map(rule ->
                    Run.asRoot(
                        with(
                            List.of(("ufw " + rule + " comment").split(" ")),
                            List.of(ruleSet.comment()))))
                .toList());
    ufw.add(deleteUfwRules(ruleSet, allowed));
    var actions = new ArrayList<>(FIREWALLD.open(ruleSet));
    actions.add(new OnlyIf(Message.of("platform.firewall.ufw-active"), UFW_ACTIVE, ufw));
    actions.add(
        new OnlyIf(
            Message.of("platform.firewall.nftables-active"),
            NFTABLES_ACTIVE,
            List.of(
                Run.script(OPEN, with(List.of(ruleSet.comment(), ruleSet.block()), rules))
                    .withBrief(
                        Message.of("platform.brief.nftables", RULES),
                        rules.stream()
                            .map(rule -> "nft insert rule CHAIN " + rule)
                            .toArray(String[]::new)))));
    return actions;
  }

  private static List<String> with(List<String> first, List<String> others) {
    return Stream.concat(first.stream(), others.stream()).toList();
  }

  private static Run deleteUfwRules(RuleSet ruleSet, List<String> kept) {
    return Run.script(UFW_DELETE_RULES, with(List.of(ruleSet.comment()), kept));
  }

  @Override
  public List<Action> close(RuleSet ruleSet) {
    var actions = new ArrayList<>(FIREWALLD.close(ruleSet));
    actions.add(
        new OnlyIf(
            Message.of("platform.firewall.ufw-active"),
            UFW_ACTIVE,
            List.of(deleteUfwRules(ruleSet, List.of()))));
    actions.add(
        new OnlyIf(
            Message.of("platform.firewall.nftables-opened"),
            Run.script(
                "[ -e %1$s ] || exit 1; grep -q '^# futago %2$s begin' %1$s"
                    .formatted(RULES, ruleSet.block())),
            List.of(
                FileScripts.removeBlock(RULES, ruleSet.block()),
                Run.script(NFT_DELETE_RULES + "forget | nft -f -\n", ruleSet.comment()))));
    return actions;
  }

  @Override
  public Probe isOpen(RuleSet ruleSet) {
    return Probe.yesOrNo(
        "firewall",
        "",
        "ufw|nftables|firewalld",
        Services.RUNS
            + WANTED
            + Template.render(
                "scripts/debian-firewall-state.sh",
                Map.of(
                    "name",
                    ruleSet.comment(),
                    "ufwRules",
                    Shell.quote(allowed(ruleSet)),
                    "nftRules",
                    Shell.quote(rules(ruleSet)),
                    "file",
                    RULES))
            + FIREWALLD.isOpen(ruleSet).script());
  }

  /// Formats the rules as `ufw show added` prints them.
  private static List<String> allowed(RuleSet ruleSet) {
    return ruleSet.ports().stream()
        .map(port ->
            port.from().isEmpty()
                ? "allow " + port
                : "allow from %s to any port %d proto %s"
                    .formatted(port.from(), port.number(), port.protocol()))
        .toList();
  }

  /// Formats the rules as `nft list ruleset` prints them.
  private static List<String> rules(RuleSet ruleSet) {
    return ruleSet.ports().stream()
        .map(port -> source(port) + port.protocol() + " dport " + port.number() + " accept")
        .toList();
  }

  private static String source(Port port) {
    String kind = IpFamily.of(port.from()) == IpFamily.SIX ? "ip6" : "ip";
    return port.from().isEmpty() ? "" : kind + " saddr " + port.from() + " ";
  }
}
