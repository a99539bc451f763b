package futago.platform;

import futago.command.Template;
import futago.spec.ClusterSpec;
import java.util.Map;

/// The texts of the scripts that DRBD calls when it loses or regains its peer.
public record DrbdHandlers(ClusterSpec spec, DrbdTools tools) {
  /// Returns the text of one of the scripts among [Platform#drbdScripts].
  public String text(String path) {
    return switch (path) {
      case DrbdTools.FUTAGO_FENCE_PEER ->
          spec.witness().isPresent()
              ? Template.render("record/fence-peer.sh", Map.of())
              : fencePeer();
      case DrbdTools.FUTAGO_UNFENCE_PEER ->
          Template.render(
              "common/unfence-peer.sh",
              Map.of("takeNodeName", takeNodeName(), "unfencePeer", tools.unfencePeer()));
      default -> Template.render("common/crm-fence-peer.sh", Map.of());
    };
  }

  private String fencePeer() {
    return Template.render(
        "common/fence-peer.sh",
        Map.of(
            "takeNodeName", takeNodeName(),
            "one", spec.nodes().getFirst().name(),
            "two", spec.nodes().getLast().name(),
            // Pass the addresses too, because some hosting providers rewrite /etc/hosts at every
            // boot.
            "oneAddress", spec.nodes().getFirst().address(),
            "twoAddress", spec.nodes().getLast().address(),
            "port", spec.postgresql().port(),
            "minor", spec.drbd().minor(),
            "nine", isNine(),
            "waitSeconds", spec.failover().timeouts().membershipSeconds(),
            "fencePeer", tools.fencePeer()));
  }

  private String takeNodeName() {
    return Template.render("common/take-node-name.sh", Map.of("nine", isNine())).strip();
  }

  private boolean isNine() {
    return tools.series() == DrbdSeries.NINE;
  }
}
