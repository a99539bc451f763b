package futago.simulator.pacemaker.tool;

import futago.simulator.pacemaker.Fencing;
import futago.simulator.pacemaker.Pacemaker;
import futago.simulator.pacemaker.cib.Element;
import futago.simulator.pacemaker.cib.Model;
import futago.simulator.pacemaker.policy.NodeView;
import futago.simulator.pacemaker.policy.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// What `crm_mon --output-as=xml` of Pacemaker 2.1.5 prints.
final class MonXml {
  private static final DateTimeFormatter ZULU =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final ShownCluster view;
  private final Pacemaker seenFrom;

  private MonXml(ShownCluster view) {
    this.view = view;
    this.seenFrom = view.seenFrom();
  }

  static Element screen(ShownCluster view, String request) {
    return result(request, 0, "OK", new MonXml(view).parts());
  }

  /// The output when Pacemaker is not running.
  static Element notConnected(String request) {
    return result(request, 102, "Not connected", List.of());
  }

  /// The output while Pacemaker is starting.
  static Element noCibYet(String request, Instant now) {
    return result(request, 0, "OK", List.of(pacemakerd(now)));
  }

  private static Element result(String request, int code, String message, List<Element> parts) {
    return Element.of("pacemaker-result api-version=2.25 request={}", request)
        .with(parts)
        .plus(Element.of("status code={} message={}", code, message));
  }

  private static Element pacemakerd(Instant now) {
    return Element.of(
        "pacemakerd sys_from=pacemakerd state=running last_updated={}", ZULU.format(now));
  }

  private List<Element> parts() {
    var resources = new ResourceXml(view);
    var parts = new ArrayList<Element>();
    parts.add(pacemakerd(view.situation().now()));
    parts.add(summary());
    parts.add(Element.of("nodes").with(view.nodes().stream().map(this::node).toList()));
    parts.add(
        Element.of("resources")
            .with(view.model().resources().stream().map(resources::of).toList()));
    if (view.hasController()) {
      List<NodeView> online = view.nodes().stream().filter(NodeView::online).toList();
      parts.add(
          Element.of("node_attributes").with(online.stream().map(MonXml::attributes).toList()));
      parts.add(Element.of("node_history").with(online.stream().map(resources::history).toList()));
    }
    Stream.of(
            Element.of("failures").with(view.failures().stream().map(MonXml::failure).toList()),
            Element.of("fence_history status=0")
                .with(seenFrom.fencing.events().stream().map(this::event).toList()),
            Element.of("bans").with(bans()))
        .filter(each -> !each.children().isEmpty())
        .forEach(parts::add);
    return parts;
  }

  private Element summary() {
    String dc = seenFrom.controllerName();
    Model model = view.model();
    return Element.of("summary")
        .plus(Element.of("stack type={}", model.property("cluster-infrastructure", "unknown")))
        .plus(
            dc.isEmpty()
                ? Element.of("current_dc present=false")
                : Element.of(
                    "current_dc present=true version={} name={} id={} with_quorum={}"
                        + " mixed_version=false",
                    model.property("dc-version", "unknown"),
                    dc,
                    seenFrom.cib().nodeId(dc),
                    view.situation().quorum()))
        .plus(Element.of("last_update time={}", view.now()))
        .plus(
            Element.of(
                "last_change time={} user=root client={} origin={}",
                ShownCluster.time(seenFrom.keptCib.lastChange().at()),
                seenFrom.keptCib.lastChange().client(),
                seenFrom.keptCib.lastChange().node()))
        .plus(Element.of("nodes_configured number={}", view.nodes().size()))
        .plus(
            Element.of(
                "resources_configured number={} disabled=0 blocked={}",
                model.resources().stream().mapToInt(view::instances).sum(),
                view.blocked()))
        .plus(
            Element.of(
                "cluster_options stonith-enabled={} symmetric-cluster=true no-quorum-policy={}"
                    + " maintenance-mode={} stop-all-resources=false stonith-timeout-ms=60000"
                    + " priority-fencing-delay-ms={}",
                model.property("stonith-enabled", "true"),
                model.property("no-quorum-policy", "stop"),
                model.property("maintenance-mode", "false"),
                Model.duration(model.property("priority-fencing-delay", "0"), Duration.ZERO)
                    .toMillis()));
  }

  private Element node(NodeView node) {
    return Element.of(
        "node name={} id={} online={} standby={} standby_onfail=false maintenance=false"
            + " pending=false unclean={} health=green feature_set={} shutdown=false expected_up={}"
            + " is_dc={} resources_running={} type=member",
        node.name(),
        view.idOf(node),
        node.online(),
        node.standby(),
        seenFrom.fencing.lost().contains(node.name()),
        node.online() ? Optional.of("3.16.1") : Optional.empty(),
        node.online(),
        node.name().equals(seenFrom.controllerName()),
        view.model().primitives().stream().filter(each -> node.state(each).active()).count());
  }

  private static Element attributes(NodeView node) {
    return Element.of("node name={}", node.name())
        .with(
            node.masterScores().entrySet().stream()
                .map(score ->
                    Element.of(
                        "attribute name={} value={}", "master-" + score.getKey(), score.getValue()))
                .toList());
  }

  private static Element failure(ShownCluster.Failure failure) {
    Outcome outcome = failure.outcome();
    return Element.of(
        "failure op_key={} node={} exitstatus={} exitreason={} exitcode={} call={} status={}"
            + " last-rc-change={} queued=0 exec={} interval={} task={}",
        failure.resource().id() + "_" + outcome.key(),
        failure.node().name(),
        ShownCluster.words(outcome.rc()),
        outcome.reason(),
        outcome.rc(),
        outcome.call(),
        outcome.rc() < 0 ? "Timed Out" : "complete",
        ZULU.format(outcome.at()),
        outcome.took().toMillis(),
        outcome.interval().toMillis(),
        outcome.operation());
  }

  private Element event(Fencing.Event event) {
    return Element.of(
        "fence_event action=reboot target={} client=pacemaker-controld.1 origin={} status={}"
            + " exit-reason={} completed={}",
        event.target(),
        seenFrom.name(),
        event.successful() ? "success" : "failed",
        event.successful() ? Optional.empty() : Optional.of(event.reason()),
        ZULU.format(event.at()));
  }

  /// One `ban` element for each negative location constraint and node that it applies to.
  private List<Element> bans() {
    var bans = new ArrayList<Element>();
    for (Model.Location each : view.model().locations()) {
      for (NodeView node : view.nodes()) {
        if (each.score() < 0 && each.isAbout(node.name())) {
          bans.add(
              Element.of(
                  "ban id={} resource={} node={} weight={} promoted-only={} master_only={}",
                  each.id(),
                  each.resource(),
                  node.name(),
                  each.score(),
                  each.master(),
                  each.master()));
        }
      }
    }
    return bans;
  }
}
