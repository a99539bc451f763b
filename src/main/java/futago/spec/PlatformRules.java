package futago.spec;

import futago.text.Message;
import java.util.List;

/// Validates a spec against a platform. If the spec names no platform, this runs once the platform
/// has been detected.
public final class PlatformRules {
  private PlatformRules() {}

  /// Checks that the spec can be built on the platform.
  ///
  /// @throws InvalidSpecException listing every field that the platform does not support
  public static void requireCompatible(ClusterSpec spec, PlatformName platform)
      throws InvalidSpecException {
    var problems = new Problems();
    check(spec, platform, problems);
    problems.throwIfAny();
  }

  static void check(ClusterSpec spec, PlatformName platform, Problems problems) {
    List<String> versions = PostgresqlRules.versionsOn(platform);
    String version = spec.postgresql().version();
    if (!version.isEmpty() && !versions.contains(version)) {
      problems.add(
          "postgresql.version",
          Message.of(
              "spec.postgresql.platform", version, platform.id(), String.join(", ", versions)));
    }
    if (platform == PlatformName.EL6_HEARTBEAT || platform == PlatformName.EL_COROSYNC) {
      if (!spec.alerts().prometheus().isEmpty()) {
        problems.add("prometheus", Message.of("spec.alert.no-exporters", platform.id()));
      }
    }
    if (platform != PlatformName.EL_COROSYNC) {
      for (int i = 0; i < spec.nodes().size(); i++) {
        rejectDrbd8Keyword(
            JsonPath.item("nodes", i) + ".name", spec.nodes().get(i).name(), problems);
      }
      rejectDrbd8Keyword("drbd.resource", spec.drbd().resource(), problems);
    }
    if (platform == PlatformName.EL6_HEARTBEAT) {
      for (int i = 0; i < spec.nodes().size(); i++) {
        NodeSpec node = spec.nodes().get(i);
        String path = JsonPath.item("nodes", i);
        requireIpv4(path + ".address", node.address(), platform, problems);
        rejectUnsupported(
            path + ".replication", node.replication().isPresent(), platform, problems);
        rejectUnsupported(path + ".fencing", node.fencing().isPresent(), platform, problems);
      }
      requireIpv4("virtualIp.address", spec.virtualIp().address(), platform, problems);
      rejectUnsupported(
          SettingsMapper.PATH, !spec.postgresql().settings().isEmpty(), platform, problems);
      rejectUnsupported("drbd.tunnel", spec.usesTunnel(), platform, problems);
      rejectUnsupported("backup", spec.backup().isPresent(), platform, problems);
      rejectUnsupported("alerts", !spec.alerts().channels().isEmpty(), platform, problems);
      rejectUnsupported(
          "failover", !spec.failover().equals(FailoverSpec.DEFAULT), platform, problems);
      rejectUnsupported("witness", spec.witness().isPresent(), platform, problems);
    } else {
      El6Spec el6 = spec.el6();
      SourcesSpec defaults = SourcesSpec.of(ElVariant.EL6_X86_64);
      rejectEl6Only("sources", !el6.sources().equals(defaults), platform, problems);
      rejectEl6Only("heartbeat", !el6.heartbeat().equals(HeartbeatSpec.TALK), platform, problems);
      rejectEl6Only("selinux", !el6.selinuxOff(), platform, problems);
    }
  }

  private static void rejectDrbd8Keyword(String field, String name, Problems problems) {
    if (NameRules.DRBD_8_KEYWORDS.contains(name)) {
      problems.add(field, Message.of("spec.name.reserved", name));
    }
  }

  private static void requireIpv4(
      String field, String address, PlatformName platform, Problems problems) {
    if (IpFamily.of(address) == IpFamily.SIX) {
      problems.add(field, Message.of("spec.platform.four", address, platform.id()));
    }
  }

  private static void rejectUnsupported(
      String field, boolean given, PlatformName platform, Problems problems) {
    if (given) {
      problems.add(field, Message.of("spec.platform.not-there", platform.id()));
    }
  }

  private static void rejectEl6Only(
      String field, boolean given, PlatformName platform, Problems problems) {
    if (given) {
      problems.add(
          field,
          Message.of("spec.platform.foreign", PlatformName.EL6_HEARTBEAT.id(), platform.id()));
    }
  }
}
