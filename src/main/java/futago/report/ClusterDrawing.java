package futago.report;

import futago.cluster.health.ClusterHealth;
import futago.cluster.health.NodeHealth;
import futago.cluster.health.Replication;
import futago.cluster.health.Replication.Direction;
import futago.cluster.health.ResourceHealth;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdRole;
import futago.cluster.model.Tone;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.Locale;

/// The cluster diagram: a card for each node, joined by an arrow in the direction of DRBD
/// replication.
///
/// @param health the evaluation of the status
record ClusterDrawing(
    ClusterSpec spec, ClusterStatus status, ClusterHealth health, ReportTexts texts) {
  Markup markup() {
    return Markup.of("div", "cluster").add(node(spec.firstNode()), link(), node(spec.secondNode()));
  }

  private Markup node(NodeSpec spec) {
    NodeHealth node = health.node(spec.name());
    Markup card = Markup.of("div", node.serves() ? "node card has-database" : "node card");
    Markup title = Markup.of("p", "node-title").add(Markup.of("strong").text(spec.name()));
    if (node.role() != DrbdRole.UNKNOWN) {
      title.add(
          Markup.of("span", node.serves() ? "badge filled" : "badge")
              .text(node.role().toString().toUpperCase(Locale.ROOT)));
    }
    String state = texts.of(node.label()) + (node.dc() ? " · DC" : "");
    card.add(
        title.add(Markup.of("span", "state " + Emphasis.of(node.tone()).style()).text(state)),
        Markup.of("p", "second").text(spec.address() + " · " + spec.interfaceName()));
    addWhatRuns(node, card);
    return card;
  }

  private void addWhatRuns(NodeHealth node, Markup card) {
    if (node.hasAddress()) {
      Tone tone = health.address().tone();
      card.add(
          item(
              health.address().address(),
              texts.of(health.address().label()),
              tone == Tone.GOOD ? Emphasis.ACTIVE : Emphasis.of(tone)));
    }
    status.currentView().stream()
        .flatMap(view -> view.primitives())
        .filter(each -> each.nodes().contains(node.name()))
        .filter(each -> !each.id().equals(status.service().drbd()))
        .filter(each -> !each.id().equals(status.service().address()))
        .forEach(each ->
            card.add(
                item(
                    each.id(),
                    each.agent() + " · " + texts.of(ResourceHealth.describe(each)),
                    Emphasis.of(ResourceHealth.tone(each)))));
    if (node.drbd().isPresent()) {
      card.add(item(spec.drbd().device(), texts.of(node.data()), Emphasis.of(node.copy().tone())));
    }
  }

  private static Markup item(String title, String text, Emphasis tone) {
    return Markup.of("div", "item " + tone.style())
        .add(Markup.of("strong").text(title), Markup.of("span", "second").text(text));
  }

  private Markup link() {
    Replication replication = health.replication();
    String tone = Emphasis.of(replication.state().tone()).style();
    Markup svg =
        Markup.of("svg", "arrow " + tone).with("viewBox", "0 0 100 20").with("aria-hidden", "true");
    Markup line = Markup.of("line").with("x1", 2).with("y1", 10).with("x2", 98).with("y2", 10);
    if (replication.direction() == Direction.NONE) {
      line.with("stroke-dasharray", "6 6");
    }
    svg.add(line);
    switch (replication.direction()) {
      case RIGHT -> svg.add(Markup.of("path").with("d", "M100 10 L86 2 L86 18 Z"));
      case LEFT -> svg.add(Markup.of("path").with("d", "M0 10 L14 2 L14 18 Z"));
      case NONE -> {}
    }
    return Markup.of("div", "link")
        .add(
            Markup.of("strong").text("DRBD"),
            svg,
            Markup.of("span", "link-words " + tone).text(texts.of(replication.label())));
  }
}
