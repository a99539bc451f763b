package futago.cluster.reading;

import futago.cluster.model.ClusterResource;
import futago.cluster.model.FailedAction;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the text output of `crm_mon -1 -r` (with or without `-A`) of Pacemaker 1.0, which has no
/// machine-readable format. Checked against 1.0.13.
///
/// The parser is strict and rejects the entire output unless every line has a known format, the
/// counts in the header ("2 Nodes configured") match, and resources run only on listed nodes.
final class CrmMonText {
  static final String SOURCE = "crm_mon -1 -r";

  /// The marker that the caller must print after the output. Without it, output that is truncated
  /// in its last list would look complete.
  static final String END = "end of crm_mon";

  /// What `crm_mon` prints, with a special exit status, when it cannot connect to the daemon.
  private static final String NOT_CONNECTED = "Connection to cluster failed:";

  private static final Pattern RULE = Pattern.compile("=+");
  private static final Pattern DC =
      Pattern.compile("Current DC: (\\S+)(?: \\(\\S+\\))? - partition (with|WITHOUT) quorum");
  private static final String NO_DC = "Current DC: NONE";
  private static final Pattern NODES =
      Pattern.compile("(\\d+) Nodes configured, (?:\\d+|unknown) expected votes");
  private static final Pattern RESOURCES = Pattern.compile("(\\d+) Resources configured\\.");
  private static final Pattern NODE_LIST =
      Pattern.compile("(Online|OFFLINE): \\[ ([^\\[\\]]+) \\]");
  private static final Pattern NODE = Pattern.compile("Node (\\S+?)(?: \\(\\S+\\))?: (.+)");
  private static final Set<String> CONDITIONS =
      Set.of(
          "Online",
          "OFFLINE",
          "standby",
          "standby (on-fail)",
          "OFFLINE (standby)",
          "pending",
          "UNCLEAN (online)",
          "UNCLEAN (pending)",
          "UNCLEAN (offline)");

  private final TextLines lines;
  private final String seenFrom;
  private Optional<String> dc = Optional.empty();
  private Optional<String> version = Optional.empty();
  private boolean quorum;
  private Optional<Integer> nodesAnnounced = Optional.empty();
  private Optional<Integer> resourcesAnnounced = Optional.empty();
  private final List<NodeState> nodes = new ArrayList<>();

  private CrmMonText(String seenFrom, TextLines lines) {
    this.seenFrom = seenFrom;
    this.lines = lines;
  }

  /// Parses one node's view of the cluster.
  ///
  /// @param node the node that printed the output
  /// @param text the output, followed by {@link #END}
  /// @param configured the resource configuration, as far as it is known
  /// @return the view without move constraints, because `crm_mon` does not list them; empty if
  ///   Pacemaker is stopped or still starting
  /// @throws UnreadableException if the output is truncated or has an unknown format
  static Optional<PacemakerView> parse(String node, String text, ConfiguredResources configured)
      throws UnreadableException {
    if (text.strip().startsWith(NOT_CONNECTED) && text.strip().lines().count() == 1) {
      return Optional.empty();
    }
    String trimmed = text.stripTrailing();
    if (!trimmed.endsWith("\n" + END)) {
      throw UnreadableException.of(SOURCE, lastLineOf(trimmed));
    }
    String shown = trimmed.substring(0, trimmed.length() - END.length());
    return Optional.of(new CrmMonText(node, new TextLines(SOURCE, shown)).read(shown, configured));
  }

  private static String lastLineOf(String text) {
    return text.substring(text.lastIndexOf('\n') + 1) + " …";
  }

  private PacemakerView read(String shown, ConfiguredResources configured)
      throws UnreadableException {
    head();
    while (lines.hasNext() && isNode(lines.peek().text())) {
      node(lines.next());
    }
    if (lines.hasNext() && lines.peek().text().equals("Full list of resources:")) {
      lines.next();
    }
    List<String> names = nodes.stream().map(NodeState::name).toList();
    List<ClusterResource> resources = new TextResources(lines, names, configured).read();
    Map<String, Integer> scores = new TextAttributes(lines).read(resources);
    List<FailedAction> failures = new TextFailures(lines).read();
    check(resources);
    return new PacemakerView(
        seenFrom,
        version,
        dc,
        quorum,
        false,
        nodes,
        resources,
        Optional.empty(),
        failures,
        List.of(),
        Optional.empty(),
        scores,
        List.of(),
        Optional.empty(),
        false,
        TextAttributes.without(shown).strip());
  }

  private void head() throws UnreadableException {
    rule();
    boolean decided = false;
    while (!RULE.matcher(lines.peek().text()).matches()) {
      String line = lines.next().text();
      Matcher controller = DC.matcher(line);
      Matcher nodeCount = NODES.matcher(line);
      Matcher resourceCount = RESOURCES.matcher(line);
      if (controller.matches()) {
        decided = true;
        dc = Optional.of(controller.group(1));
        quorum = controller.group(2).equals("with");
      } else if (line.equals(NO_DC)) {
        decided = true;
      } else if (line.startsWith("Version: ")) {
        version = Optional.of(line.substring("Version: ".length()));
      } else if (nodeCount.matches()) {
        nodesAnnounced = Optional.of(lines.number(nodeCount.group(1)));
      } else if (resourceCount.matches()) {
        resourcesAnnounced = Optional.of(lines.number(resourceCount.group(1)));
      } else if (!line.startsWith("Last updated: ") && !line.startsWith("Stack: ")) {
        throw lines.unreadable(line);
      }
    }
    if (!decided) {
      throw lines.unreadable("no Current DC");
    }
    rule();
  }

  private void rule() throws UnreadableException {
    String line = lines.next().text();
    if (!RULE.matcher(line).matches()) {
      throw lines.unreadable(line);
    }
  }

  private static boolean isNode(String line) {
    return line.startsWith("Node ") || line.startsWith("Online: ") || line.startsWith("OFFLINE: ");
  }

  private void node(TextLines.Line line) throws UnreadableException {
    Matcher list = NODE_LIST.matcher(line.text());
    Matcher one = NODE.matcher(line.text());
    if (list.matches()) {
      for (String name : lines.words(list.group(2))) {
        add(name, list.group(1));
      }
    } else if (one.matches()) {
      add(one.group(1), one.group(2));
    } else {
      throw lines.unreadable(line.text());
    }
  }

  /// Adds a node with the state that `crm_mon` printed. A pending node is a member that Pacemaker
  /// does not use yet.
  private void add(String name, String state) throws UnreadableException {
    if (!CONDITIONS.contains(state)) {
      throw lines.unreadable(name + ": " + state);
    }
    boolean onFail = state.endsWith("(on-fail)");
    nodes.add(
        new NodeState(
            name,
            !state.startsWith("OFFLINE") && !state.endsWith("(offline)"),
            state.contains("standby") && !onFail,
            onFail,
            false,
            state.contains("pending"),
            state.startsWith("UNCLEAN"),
            false,
            dc.equals(Optional.of(name))));
  }

  private void check(List<ClusterResource> resources) throws UnreadableException {
    long configured =
        resources.stream()
            .filter(
                each -> !(each instanceof ClusterResource.Primitive single && single.orphaned()))
            .count();
    if (!nodesAnnounced.equals(Optional.of(nodes.size()))) {
      throw lines.unreadable(
          "%d nodes, announced: %s".formatted(nodes.size(), announced(nodesAnnounced)));
    }
    if (nodes.stream().map(NodeState::name).distinct().count() != nodes.size()) {
      throw lines.unreadable("a node twice");
    }
    if (!resourcesAnnounced.map(Integer::longValue).equals(Optional.of(configured))) {
      throw lines.unreadable(
          "%d resources, announced: %s".formatted(configured, announced(resourcesAnnounced)));
    }
    if (dc.isPresent() && nodes.stream().noneMatch(NodeState::dc)) {
      throw lines.unreadable("DC " + dc.get());
    }
  }

  private static String announced(Optional<Integer> count) {
    return count.map(String::valueOf).orElse("-");
  }
}
