package futago.platform;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.command.Template;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The firewall of RHEL and CentOS up to 6: `/etc/sysconfig/iptables`, which is loaded at boot. As
/// on the slides, Futago's rules go before the final reject rule, and all other rules are kept. The
/// slides then reload the file, which drops runtime-only rules, so Futago adds only its own rules
/// to the running kernel instead.
///
/// @param chain the chain that filters incoming packets
record IptablesFile(String chain) implements Firewall {
  private static final String RULES = "/etc/sysconfig/iptables";
  private static final String BLOCK = "ports";

  /// `service iptables status` exits with 3 if no rules are loaded, and with 6 if the file is
  /// missing.
  private static final String STATUS =
      "rules=$(service iptables status); case $?:$rules in 0:*Chain*) ;; [136]:*) exit %d ;; *)"
          + " exit 2 ;; esac";

  private static final Run ACTIVE = Run.script(STATUS.formatted(1));

  /// Inserts the rules into the running kernel, deleting each first to avoid duplicates. Then
  /// deletes the outdated rules of an earlier run, which the block in the file still lists.
  private static final String UPDATE_LIVE_RULES =
      """
      for rule; do
        iptables -D $rule 2>/dev/null
        iptables -I $rule || exit
      done
      sed -n '/^# futago %2$s begin/,/^# futago %2$s end/s/^-A //p' %1$s | while read -r old; do
        for rule; do [ "$rule" != "$old" ] || continue 2; done
        iptables -D $old 2>/dev/null || :
      done
      """
          .formatted(RULES, BLOCK);

  @Override
  public List<Action> open(RuleSet ruleSet) {
    String last = "^-A %s -j (REJECT|DROP)".formatted(chain);
    String first = "^-A %s ".formatted(chain);
    String rejects = "grep -Eq '%s' %s".formatted(last, RULES);
    List<String> rules = rules(ruleSet);
    return List.of(
        new OnlyIf(
            Message.of("platform.firewall.iptables-active"),
            ACTIVE,
            List.of(
                updateLiveRules("-I", ruleSet),
                new OnlyIf(
                    Message.of("platform.firewall.iptables-rejects"),
                    Run.script(rejects),
                    List.of(inFile(rules, last))),
                // Without a final reject rule, the rules can go anywhere in the chain, but not
                // after the end of the table.
                new OnlyIf(
                    Message.of("platform.firewall.iptables-open-end"),
                    Run.script(Shell.not(rejects)),
                    List.of(inFile(rules, first))),
                Run.script(isOpen(ruleSet).script()))));
  }

  private Run updateLiveRules(String verb, RuleSet ruleSet) {
    List<String> rules = rules(ruleSet);
    return Run.script(UPDATE_LIVE_RULES, verb.equals("-I") ? rules : List.of())
        .withBrief(
            Message.of("platform.brief.iptables"),
            rules.stream().map(rule -> "iptables " + verb + " " + rule).toArray(String[]::new));
  }

  private List<String> rules(RuleSet ruleSet) {
    return ruleSet.ports().stream()
        .map(port ->
            "%s %s-m state --state NEW -m %s -p %3$s --dport %d -j ACCEPT"
                .formatted(
                    chain,
                    port.from().isEmpty() ? "" : "-s " + port.from() + " ",
                    port.protocol(),
                    port.number()))
        .toList();
  }

  private static EditFile inFile(List<String> rules, String before) {
    String lines = rules.stream().map(rule -> "-A " + rule).collect(Collectors.joining("\n"));
    return new EditFile(RULES, List.of(new EditFile.Block(BLOCK, lines, before)), false);
  }

  @Override
  public List<Action> close(RuleSet ruleSet) {
    return List.of(
        new OnlyIf(
            Message.of("platform.firewall.iptables-opened"),
            Run.script(
                "[ -e %1$s ] || exit 1; grep -q '^# futago %2$s begin' %1$s"
                    .formatted(RULES, BLOCK)),
            List.of(
                new OnlyIf(
                    Message.of("platform.firewall.iptables-active"),
                    ACTIVE,
                    List.of(updateLiveRules("-D", ruleSet))),
                FileScripts.removeBlock(RULES, BLOCK))));
  }

  @Override
  public Probe isOpen(RuleSet ruleSet) {
    String wanted =
        ruleSet.ports().stream()
            .map(port ->
                "%s:%d:%s"
                    .formatted(
                        port.protocol(),
                        port.number(),
                        port.from().isEmpty() ? "0.0.0.0/0" : port.from()))
            .collect(Collectors.joining(" "));
    return Probe.yesOrNo(
        "firewall",
        "",
        "iptables \\(.*\\)",
        Template.render(
            "scripts/iptables-state.sh",
            Map.of(
                "status",
                STATUS.formatted(0),
                "ports",
                wanted,
                "file",
                RULES,
                "block",
                BLOCK,
                "rules",
                Shell.quote(String.join("\n", rules(ruleSet))))));
  }
}
