package futago.report;

import futago.spec.Advice;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.WatchdogUse;
import java.util.ArrayList;
import java.util.List;

/// Derives the risks of a configuration from its spec and platform, most severe first.
final class Risks {
  /// A client network with a shorter prefix than this spans more than one site.
  private static final int WIDE_PREFIX = 16;

  private static final int WIDE_PREFIX_SIX = 48;

  private Risks() {}

  static List<Risk> of(ClusterSpec spec, PlatformName platform, WatchdogUse watchdog) {
    var risks = new ArrayList<Risk>();
    String act = spec.firstNode().name();
    String sby = spec.secondNode().name();
    Advice advice = Advice.of(spec, platform, watchdog);
    risks.add(
        new Risk(
            advice.isSafe() ? Emphasis.GOOD : Emphasis.DANGER, advice.survives(), advice.next()));
    risks.addAll(ofPlatform(spec, platform));
    risks.add(
        spec.witness().isPresent()
            ? Risk.warning("cluster.risk.witness", "cluster.risk.witness.cure")
            : Risk.warning("report.risk.alone", "report.risk.alone.cure"));
    risks.add(
        spec.backup().isPresent()
            ? Risk.warning("report.risk.key", "report.risk.key.cure")
            : Risk.danger("report.risk.backup", "report.risk.backup.cure"));
    if (platform.hasCorosync()
        && spec.alerts().channels().stream().noneMatch(AlertChannel::notifiesPeople)) {
      risks.add(Risk.warning("report.risk.untold", "report.risk.untold.cure"));
    }
    risks.add(Risk.warning("report.risk.two-nodes", "report.risk.two-nodes.cure", act, sby));
    String clients = spec.postgresql().clientsInOneLine();
    if (spec.postgresql().clients().stream().anyMatch(Risks::isWide)) {
      risks.add(Risk.danger("report.risk.clients", "report.risk.clients.cure", clients));
    }
    boolean local = spec.postgresql().access().superuserIsLocal();
    risks.add(
        Risk.warning(
            "report.risk.superuser",
            local ? "report.risk.superuser.local" : "report.risk.superuser.cure",
            clients));
    int drbd = spec.drbd().port();
    if (!platform.hasCorosync()) {
      risks.add(Risk.warning("report.risk.clear-text", "report.risk.clear-text.cure", drbd));
    } else if (!spec.usesTunnel()) {
      risks.add(Risk.warning("report.risk.clear-copies", "report.risk.clear-copies.cure", drbd));
    }
    for (NodeSpec node : spec.nodes()) {
      if (spec.diskOf(node) instanceof DiskSpec.Image image) {
        risks.add(
            Risk.warning(
                "report.risk.image", "report.risk.image.cure", node.name(), image.image()));
      }
    }
    if (!platform.hasCorosync()) {
      risks.add(
          Risk.warning(
              "report.risk.unverified", "report.risk.unverified.cure", spec.drbd().resource()));
    }
    risks.add(Risk.warning("report.risk.no-failback", "report.risk.no-failback.cure", act, sby));
    risks.sort(Risk.MOST_SEVERE_FIRST);
    return List.copyOf(risks);
  }

  private static List<Risk> ofPlatform(ClusterSpec spec, PlatformName platform) {
    if (platform.hasCorosync()) {
      return List.of();
    }
    var risks = new ArrayList<Risk>();
    risks.add(
        Risk.danger(
            "report.risk.end-of-life",
            "report.risk.end-of-life.cure",
            spec.postgresql().version()));
    risks.add(Risk.warning("report.risk.md5", "report.risk.md5.cure"));
    if (spec.el6().selinuxOff()) {
      risks.add(Risk.warning("report.risk.selinux", "report.risk.selinux.cure"));
    }
    return List.copyOf(risks);
  }

  private static boolean isWide(String network) {
    int widest = network.indexOf(':') < 0 ? WIDE_PREFIX : WIDE_PREFIX_SIX;
    return Integer.parseInt(network.substring(network.indexOf('/') + 1)) < widest;
  }
}
