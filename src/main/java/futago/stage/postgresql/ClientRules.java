package futago.stage.postgresql;

import futago.engine.StepState;
import futago.platform.SuperuserGroup;
import futago.spec.AccessSpec;
import futago.spec.Networks;
import futago.stage.Change;
import futago.stage.CheckContext;
import futago.stage.PlanInput;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks the access policy in `cluster.json` against the user's own rules in `pg_hba.conf`. Futago
/// never edits those rules, so a rule that violates the policy is reported and blocks the run.
final class ClientRules {
  static final String BLOCK = "clients";

  private final PlanInput input;
  private final ServerReport report;
  private final String file;
  private final List<HostRule> rules;

  ClientRules(PlanInput input, ServerReport report) {
    this.input = input;
    this.report = report;
    this.file = new Server(input).path(Server.RULES_FILE);
    this.rules = HostRule.of(report, file);
  }

  /// Returns a conflict if the policy would not hold even with Futago's new block.
  Optional<StepState> conflict(CheckContext context) {
    Optional<String> otherFile =
        report.value("configured", "hba_file").filter(path -> !path.equals(file));
    if (otherFile.isPresent()) {
      return context.refused("stage.conflict.hba-file", otherFile.get(), file);
    }
    AccessSpec access = input.spec().postgresql().access();
    var messages = new ArrayList<Message>();
    for (HostRule rule : userRules()) {
      if (access.requiresTls() && admitsWithoutTls(rule)) {
        messages.add(about(rule, "stage.conflict.rule-without-tls", context));
      } else if (admitsLocalSuperuser(rule) && precedesBlock(rule)) {
        messages.add(about(rule, "stage.conflict.rule-for-superuser", context));
      }
    }
    return Change.joined(messages).map(message -> new StepState.Conflict(message, ""));
  }

  private boolean admitsLocalSuperuser(HostRule rule) {
    AccessSpec access = input.spec().postgresql().access();
    return (access.superuserIsLocal() && rule.superuser())
        || (access.allSuperusersAreLocal() && rule.anySuperuser());
  }

  private static Message about(HostRule rule, String key, CheckContext context) {
    return Message.of(
        key, context.node().name(), rule.file(), Integer.toString(rule.line()), rule.address());
  }

  /// Describes the lines that the step removes and adds. It also reports user rules that still
  /// admit a network that was removed from the clients.
  Optional<StepState> difference(String wanted) {
    List<String> before = withoutComments(report.block(BLOCK).values().stream());
    List<String> after = withoutComments(wanted.lines());
    if (before.isEmpty() || before.equals(after)) {
      return Optional.empty();
    }
    var sentences = new ArrayList<>(List.of(Message.of("stage.missing.rules", file)));
    onlyIn(before, after)
        .ifPresent(lines -> sentences.add(Message.of("stage.missing.rules-removed", lines)));
    onlyIn(after, before)
        .ifPresent(lines -> sentences.add(Message.of("stage.missing.rules-added", lines)));
    sentences.addAll(stillAdmitted());
    newlyRejected(before).ifPresent(sentences::add);
    return Change.joined(sentences).map(StepState.Missing::new);
  }

  /// Names the roles that lose their network login when the rules for superusers are added.
  private Optional<Message> newlyRejected(List<String> before) {
    boolean added =
        input.spec().postgresql().access().allSuperusersAreLocal()
            && before.stream().noneMatch(line -> line.contains("+" + SuperuserGroup.ROLE));
    if (!added) {
      return Optional.empty();
    }
    return report.rows("superuser", 1).stream()
        .map(List::getFirst)
        .reduce((first, second) -> first + ", " + second)
        .map(names -> Message.of("superusers.will-be-rejected", names));
  }

  private static Optional<String> onlyIn(List<String> lines, List<String> others) {
    return lines.stream()
        .filter(line -> !others.contains(line))
        .reduce((first, second) -> first + "; " + second);
  }

  private List<Message> stillAdmitted() {
    List<String> clients = input.spec().postgresql().clients();
    var messages = new ArrayList<Message>();
    for (HostRule former : rules) {
      boolean removed =
          isInBlock(former)
              && former.forEverybody()
              && clients.stream().noneMatch(network -> Networks.covers(network, former.address()));
      userRules().stream()
          .filter(rule -> removed && rule.overlaps(former.address()))
          .map(rule ->
              Message.of(
                  "stage.missing.still-admitted",
                  former.address(),
                  rule.file(),
                  Integer.toString(rule.line())))
          .forEach(messages::add);
    }
    return messages;
  }

  private static List<String> withoutComments(Stream<String> lines) {
    return lines
        .map(line -> line.strip().replaceAll("\\s+", " "))
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }

  /// Returns the user's rules that admit remote hosts.
  private List<HostRule> userRules() {
    return rules.stream().filter(rule -> !isInBlock(rule) && rule.admitsOtherHosts()).toList();
  }

  private boolean isInBlock(HostRule rule) {
    return rule.file().equals(file) && report.block(BLOCK).containsKey(rule.line());
  }

  private List<HostRule> rulesBefore(HostRule rule) {
    return rules.subList(0, rules.indexOf(rule));
  }

  /// Returns whether the rule precedes Futago's block; false if there is no block yet, because a
  /// new block goes before the first rule.
  private boolean precedesBlock(HostRule rule) {
    return rules.stream().anyMatch(this::isInBlock)
        && rulesBefore(rule).stream().noneMatch(this::isInBlock);
  }

  /// The first rule that matches decides, so an earlier `reject` makes a rule harmless.
  private boolean admitsWithoutTls(HostRule rule) {
    boolean rejectedByBlock =
        input.spec().postgresql().access().superuserIsLocal()
            && rule.superuserOnly()
            && !precedesBlock(rule);
    boolean rejectedByOwner =
        rulesBefore(rule).stream()
            .anyMatch(earlier ->
                earlier.rejects()
                    && earlier.forEverybody()
                    && earlier.matchesUnencrypted()
                    && earlier.coversAddressOf(rule));
    return rule.matchesUnencrypted() && !rejectedByBlock && !rejectedByOwner;
  }
}
