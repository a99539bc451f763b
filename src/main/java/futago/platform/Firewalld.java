package futago.platform;

import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.command.Shell;
import futago.spec.IpFamily;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Configures firewalld with firewall-cmd(1). Each change goes to both the runtime and the
/// permanent configuration. No reload is needed, so runtime-only rules stay in effect.
///
/// Allowed sources are rich rules in the default zone. A dedicated zone would remove these
/// addresses from their current zone, and with it their other access, such as SSH.
final class Firewalld implements Firewall {
  /// `firewall-cmd --state` exits with status 252 if firewalld is not running.
  private static final String IS_ACTIVE =
      "command -v firewall-cmd >/dev/null || exit %1$d; firewall-cmd --quiet --state;"
          + " case $? in 0) ;; 252) exit %1$d ;; *) exit 2 ;; esac";

  /// Checks whether all ports are open to any source, as older versions left them. A single open
  /// port might be the administrator's own rule.
  private static final String OPEN_TO_ALL =
      """
      ports=$(firewall-cmd --permanent --list-ports) || exit 2
      for port in %s; do case " $ports " in *" $port "*) ;; *) %s ;; esac; done
      """;

  @Override
  public List<Action> open(RuleSet ruleSet) {
    var actions = new ArrayList<Action>();
    actions.add(applyIfActive("--add-rich-rule=", rules(ruleSet.ports())));
    if (!ruleSet.obsolete().isEmpty()) {
      actions.add(applyIfActive("--remove-rich-rule=", rules(ruleSet.obsolete())));
    }
    closeToOthers(ruleSet).forEach(actions::add);
    return actions;
  }

  @Override
  public List<Action> close(RuleSet ruleSet) {
    return Stream.concat(
            Stream.of(applyIfActive("--remove-rich-rule=", rules(ruleSet.ports()))),
            closeToOthers(ruleSet))
        .toList();
  }

  private static List<String> rules(List<Port> ports) {
    return ports.stream()
        .map(port ->
            "rule %sport port=\"%d\" protocol=\"%s\" accept"
                .formatted(source(port), port.number(), port.protocol()))
        .toList();
  }

  private static String source(Port port) {
    return port.from().isEmpty()
        ? ""
        : "family=\"ipv%s\" source address=\"%s\" "
            .formatted(IpFamily.of(port.from()).number(), port.from());
  }

  private static OnlyIf applyIfActive(String option, List<String> values) {
    return new OnlyIf(
        Message.of("platform.firewall.firewalld-active"),
        Run.script(IS_ACTIVE.formatted(1)),
        commands(option, values));
  }

  private static List<Action> commands(String option, List<String> values) {
    List<String> options = values.stream().map(value -> option + value).toList();
    return Stream.of(Stream.of("firewall-cmd"), Stream.of("firewall-cmd", "--permanent"))
        .<Action>map(command -> Run.asRoot(Stream.concat(command, options.stream()).toList()))
        .toList();
  }

  private static Stream<Action> closeToOthers(RuleSet ruleSet) {
    List<String> ports = ruleSet.legacyPorts();
    return ports.isEmpty()
        ? Stream.of()
        : Stream.of(
            new OnlyIf(
                Message.of("platform.firewall.firewalld-open"),
                Run.script(
                    IS_ACTIVE.formatted(1)
                        + "\n"
                        + OPEN_TO_ALL.formatted(String.join(" ", ports), "exit 1")),
                commands("--remove-port=", ports)));
  }

  private static String stillOpen(List<Port> obsolete) {
    return obsolete.isEmpty()
        ? ""
        : """
        for rule in %s; do
          case $end$rules$end$kept$end in *"$end$rule$end"*) echo firewalld; exit 1 ;; esac
        done
        """
            .formatted(Shell.quote(rules(obsolete)));
  }

  @Override
  public Probe isOpen(RuleSet ruleSet) {
    List<String> ports = ruleSet.legacyPorts();
    return Probe.yesOrNo(
        "firewall",
        "",
        "firewalld",
        """
        %s
        rules=$(firewall-cmd --list-rich-rules) && kept=$(firewall-cmd --permanent --list-rich-rules) || exit 2
        end='
        '
        for rule in %s; do
          for each in "$rules" "$kept"; do
            case $end$each$end in *"$end$rule$end"*) ;; *) echo firewalld; exit 1 ;; esac
          done
        done
        """
                .formatted(IS_ACTIVE.formatted(0), Shell.quote(rules(ruleSet.ports())))
            + stillOpen(ruleSet.obsolete())
            + (ports.isEmpty()
                ? ""
                : OPEN_TO_ALL.formatted(String.join(" ", ports), "exit 0")
                    + "echo firewalld; exit 1\n"));
  }
}
