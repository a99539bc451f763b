package futago.report;

import futago.report.ReportBlock.Fact;
import futago.report.ReportBlock.Facts;
import futago.report.ReportBlock.Heading;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.SshSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The report section that shows the cluster spec. The spec never contains secrets.
final class ClusterSection {
  private ClusterSection() {}

  static Section of(ReportSource source, ReportTexts texts) {
    ClusterSpec spec = source.spec();
    var blocks = new ArrayList<ReportBlock>();
    blocks.add(new Facts(shared(source, texts)));
    for (NodeSpec node : spec.nodes()) {
      boolean act = node.equals(spec.firstNode());
      blocks.add(
          new Heading(
              texts.of(act ? "report.spec.first-node" : "report.spec.second-node", node.name())));
      blocks.add(new Facts(node(spec, node, texts)));
    }
    return new Section("cluster", texts.of("report.spec"), texts.of("report.spec.lead"), blocks);
  }

  private static List<Fact> shared(ReportSource source, ReportTexts texts) {
    ClusterSpec spec = source.spec();
    var facts = new ArrayList<Fact>();
    facts.add(
        Fact.of(
            texts.of("report.spec.platform"),
            source.platform().title() + " (" + source.platform().name().id() + ")"));
    facts.add(
        Fact.code(
            texts.of("report.spec.virtual-ip"),
            spec.virtualIp().address() + "/" + spec.virtualIp().prefix()));
    facts.add(
        Fact.of(
            texts.of("report.spec.postgresql"),
            texts.of(
                "report.spec.postgresql.value",
                spec.postgresql().version(),
                spec.postgresql().port())));
    facts.add(Fact.code(texts.of("report.spec.clients"), spec.postgresql().clientsInOneLine()));
    facts.add(
        Fact.code(
            texts.of("report.spec.drbd"),
            "%s · %s · %d/tcp"
                .formatted(spec.drbd().resource(), spec.drbd().device(), spec.drbd().port())));
    facts.add(Fact.code(texts.of("report.spec.mount"), spec.drbd().mount()));
    facts.add(Fact.code(texts.of("report.spec.resync"), spec.drbd().resyncRate().orElse("40M")));
    if (!spec.hasFenceDevices()) {
      facts.add(Fact.of(texts.of("report.spec.fencing"), texts.of("report.spec.fencing.none")));
    }
    if (source.platform().name() == PlatformName.EL6_HEARTBEAT) {
      facts.add(
          Fact.of(
              texts.of("report.spec.heartbeat"),
              spec.el6().heartbeat().transport().name().toLowerCase(java.util.Locale.ROOT)
                  + " · "
                  + spec.el6().heartbeat().port()
                  + "/udp"));
    }
    return facts;
  }

  private static List<Fact> node(ClusterSpec spec, NodeSpec node, ReportTexts texts) {
    SshSpec ssh = node.ssh();
    String disk =
        switch (spec.diskOf(node)) {
          case DiskSpec.Device device -> device.device();
          case DiskSpec.Volume volume -> volume.device();
          case DiskSpec.Image image -> image.image() + " · " + image.sizeMiB() + " MiB";
        };
    String login =
        ssh.user().map(user -> user + "@").orElse("")
            + ssh.host()
            + ssh.port().map(port -> ":" + port).orElse("")
            + (ssh.sudo() ? " · sudo" : "")
            + ssh.jump().map(jump -> " · " + jump).orElse("");
    var facts = new ArrayList<Fact>();
    facts.add(
        Fact.code(texts.of("report.spec.address"), node.address() + " · " + node.interfaceName()));
    node.replication()
        .ifPresent(link ->
            facts.add(
                Fact.code(
                    texts.of("report.spec.second"),
                    link.address() + " · " + link.interfaceName())));
    facts.add(Fact.code(texts.of("report.spec.disk"), disk));
    facts.add(Fact.code("SSH", login));
    node.fencing()
        .ifPresent(fencing ->
            facts.add(
                Fact.code(
                    texts.of("report.spec.fencing"),
                    fencing.agent() + options(fencing.maskedOptions()))));
    return facts;
  }

  private static String options(Map<String, String> options) {
    return options.entrySet().stream()
        .map(option -> " " + option.getKey() + "=" + option.getValue())
        .collect(Collectors.joining());
  }
}
