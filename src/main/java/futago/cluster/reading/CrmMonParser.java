package futago.cluster.reading;

import futago.cluster.model.ClusterResource;
import futago.cluster.model.FailedAction;
import futago.cluster.model.FencingEvent;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.platform.ResourceNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// Parses the XML output of `crm_mon -1 -r`. Checked against Pacemaker 2.1.5 and 3.0.0.
///
/// From 2.0.3, the option is `--output-as=xml` and the root element is `pacemaker-result`. The
/// older `--as-xml` (from 1.1.7) has the root element `crm_mon` and can lack some attributes.
final class CrmMonParser {
  static final String SOURCE = "crm_mon --output-as=xml";

  /// Pacemaker's exit status when it cannot connect to the daemon.
  private static final int NOT_CONNECTED = 102;

  private CrmMonParser() {}

  /// Parses one node's view of the cluster.
  ///
  /// @param node the node that printed the output
  /// @param xml the XML output
  /// @param text the human-readable output
  /// @return the view without move constraints, because `crm_mon` lists only some of them; empty if
  ///   Pacemaker is stopped or still starting
  /// @throws UnreadableException if the output is truncated or has an unknown format
  static Optional<PacemakerView> parse(String node, String xml, String text)
      throws UnreadableException {
    Xml result = Xml.parse(SOURCE, xml);
    return result.name().equals("crm_mon")
        ? Optional.of(view(node, result, text))
        : since203(node, result, text);
  }

  private static Optional<PacemakerView> since203(String node, Xml result, String text)
      throws UnreadableException {
    if (!result.name().equals("pacemaker-result")) {
      throw UnreadableException.of(SOURCE, result.toString());
    }
    Xml status = result.required("status");
    int code = status.number("code");
    if (code == NOT_CONNECTED || result.child("crm-mon-disconnected").isPresent()) {
      return Optional.empty();
    }
    if (code != 0) {
      throw UnreadableException.of(SOURCE, status.optional("message").orElse("") + " " + code);
    }
    if (result.child("summary").isEmpty() && status.child("errors").isPresent()) {
      // Right after a start, pacemakerd answers but the CIB does not. 2.1.5 reports success.
      return Optional.empty();
    }
    return Optional.of(view(node, result, text));
  }

  private static PacemakerView view(String node, Xml result, String text)
      throws UnreadableException {
    Xml summary = result.required("summary");
    Optional<Xml> dc =
        summary.child("current_dc").filter(each -> each.optional("name").isPresent());
    List<ClusterResource> resources = ResourceParser.parse(result.required("resources"));
    return new PacemakerView(
        node,
        dc.flatMap(each -> each.optional("version")),
        dc.flatMap(each -> each.optional("name")),
        dc.isPresent() && dc.get().flag("with_quorum"),
        inMaintenance(summary),
        nodes(result.required("nodes")),
        resources,
        Optional.empty(),
        failures(result.child("failures")),
        List.of(),
        Optional.empty(),
        PromotionScores.of(result, resources),
        fencing(result.child("fence_history")),
        fencingDelay(summary),
        isStopping(result),
        text);
  }

  private static boolean isStopping(Xml result) {
    return result.child("node_attributes").stream()
        .flatMap(all -> all.children("node").stream())
        .flatMap(node -> node.children("attribute").stream())
        .anyMatch(each -> each.optional("name").equals(Optional.of(ResourceNames.PLANNED_STOP)));
  }

  private static boolean inMaintenance(Xml summary) throws UnreadableException {
    Optional<Xml> options = summary.child("cluster_options");
    return options.isPresent() && options.get().optionalFlag("maintenance-mode");
  }

  /// Older versions of Pacemaker do not print the delay.
  private static Optional<Duration> fencingDelay(Xml summary) throws UnreadableException {
    Optional<Xml> options = summary.child("cluster_options");
    if (options.isEmpty() || !options.get().optionalFlag("stonith-enabled")) {
      return Optional.empty();
    }
    String attribute = "priority-fencing-delay-ms";
    boolean printed = options.get().optional(attribute).isPresent();
    return Optional.of(Duration.ofMillis(printed ? options.get().number(attribute) : 0));
  }

  /// Skips Pacemaker Remote nodes, because each is also listed as a resource.
  private static List<NodeState> nodes(Xml list) throws UnreadableException {
    var nodes = new ArrayList<NodeState>();
    for (Xml node : list.children("node")) {
      if (node.optional("type").filter("remote"::equals).isPresent()) {
        continue;
      }
      nodes.add(
          new NodeState(
              node.text("name"),
              node.flag("online"),
              node.flag("standby"),
              node.flag("standby_onfail"),
              node.optionalFlag("maintenance"),
              node.flag("pending"),
              node.flag("unclean"),
              node.flag("shutdown"),
              node.flag("is_dc")));
    }
    return nodes;
  }

  /// Removes duplicates, because Pacemaker lists some operations twice.
  private static List<FailedAction> failures(Optional<Xml> list) throws UnreadableException {
    var failures = new LinkedHashSet<FailedAction>();
    if (list.isPresent()) {
      for (Xml failure : list.get().children("failure")) {
        failures.add(failure(failure));
      }
    }
    return List.copyOf(failures);
  }

  /// The fencing attempts and their results. Pacemaker lists the latest first.
  private static List<FencingEvent> fencing(Optional<Xml> history) throws UnreadableException {
    var events = new ArrayList<FencingEvent>();
    if (history.isPresent()) {
      for (Xml event : history.get().children("fence_event")) {
        events.add(
            new FencingEvent(
                event.text("target"),
                event.text("action"),
                event.text("status"),
                event.optional("exit-reason").orElse(""),
                event.optional("completed").orElse("")));
      }
    }
    return events;
  }

  private static FailedAction failure(Xml failure) throws UnreadableException {
    String operation = failure.optional("task").orElse("");
    String key = failure.optional("op_key").or(() -> failure.optional("id")).orElse("");
    // The key is RESOURCE_TASK_INTERVAL, and the resource ID can contain underscores too.
    String end = "_" + operation + "_" + failure.optional("interval").orElse("0");
    return new FailedAction(
        key.endsWith(end) ? key.substring(0, key.length() - end.length()) : key,
        operation,
        failure.text("node"),
        failure.number("exitcode"),
        failure.text("exitstatus"),
        unescaped(failure.optional("exitreason").orElse("")),
        failure.optional("last-rc-change").orElse(""));
  }

  /// Pacemaker 2.1.5 escapes an agent's exit reason twice.
  private static String unescaped(String reason) {
    return reason
        .replace("&apos;", "'")
        .replace("&quot;", "\"")
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&");
  }
}
