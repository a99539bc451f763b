package futago.slide;

import futago.command.Secret;
import futago.engine.Plan;
import futago.operation.build.Plans;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.InvalidSpecException;
import futago.spec.PlatformName;
import futago.spec.SpecFields;
import futago.spec.SpecReader;
import futago.stage.AlertInput;
import futago.stage.AppliedSpec;
import futago.stage.HostFacts;
import futago.stage.PlanInput;
import futago.stage.TalkFixture;
import futago.stage.WatchdogPlanTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Installation plans that together cover every step.
public final class EveryPlan {
  private static final String WITNESS =
      "\"witness\": {\"address\": \"192.168.137.9\", \"ssh\": {\"user\": \"root\"}},";

  private static final String ALERTS =
      """
      "alerts": [{"mail": "it@example.com", "by": "smtp://mail.example.com:587", "user": "it"}, {"webhook": "https://hooks.slack.com/..."}],
      """;

  private EveryPlan() {}

  /// Returns the installation plan for a platform's example spec.
  public static Plan example(PlatformName platform) {
    return Plans.installation(TalkFixture.input(ExampleSpec.of(Optional.of(platform)), platform));
  }

  /// Returns four plans per platform: the example, a cluster with every option, a cluster whose
  /// protection is being removed, and a running cluster whose `cluster.json` has changed. One more
  /// changes a watchdog.
  public static List<Plan> all() throws IOException, InvalidSpecException {
    var plans = new ArrayList<Plan>();
    for (PlatformName platform : PlatformName.values()) {
      ClusterSpec example = ExampleSpec.of(Optional.of(platform));
      for (PlanInput input :
          List.of(
              TalkFixture.input(example, platform),
              protectedBefore(withEverything(platform), platform),
              protectedBefore(example, platform),
              changed(withEverything(platform), platform))) {
        plans.add(Plans.installation(input));
      }
    }
    plans.add(Plans.installation(WatchdogPlanTest.input(17, "", true, Optional.of(30))));
    return plans;
  }

  private static PlanInput changed(ClusterSpec spec, PlatformName platform) {
    PlanInput fresh = TalkFixture.input(spec, platform);
    var before = new HashMap<>(SpecFields.of(spec));
    before.put("virtualIp.address", "192.168.137.200");
    before.put("postgresql.port", "5431");
    before.put("postgresql.owner", "former");
    var hosts = new HostFacts(Map.of(), Optional.of(4096L), true, new AppliedSpec(before, true));
    return new PlanInput(
        spec,
        spec.firstNode(),
        fresh.platform(),
        fresh.secrets(),
        false,
        false,
        false,
        fresh.alerts(),
        hosts);
  }

  private static PlanInput protectedBefore(ClusterSpec spec, PlatformName platform) {
    PlanInput fresh = TalkFixture.input(spec, platform);
    var secrets = fresh.secrets().withFenceDevices(Map.of("alice", Secret.of("canary-switch")));
    boolean can = platform.hasCorosync();
    return new PlanInput(
        spec,
        spec.firstNode(),
        fresh.platform(),
        secrets,
        can,
        can,
        can,
        new AlertInput(fresh.alerts().secrets(), can, can));
  }

  private static ClusterSpec withEverything(PlatformName platform)
      throws IOException, InvalidSpecException {
    String exporters =
        platform == PlatformName.EL_COROSYNC ? "" : "\"prometheus\": \"192.168.137.5\",";
    String scheme = platform == PlatformName.UBUNTU_COROSYNC ? "pgbackrest" : "sftp";
    String place =
        platform == PlatformName.DEBIAN_COROSYNC
            ? "futago-backup@192.168.137.9/srv/futago-backups"
            : "backup@nas/srv/pg";
    String backup = "\"backup\": {\"to\": \"%s://%s\"},".formatted(scheme, place);
    String json =
        platform.hasCorosync()
            ? read("protected")
                .replace("\"virtualIp\"", WITNESS + backup + ALERTS + exporters + "\"virtualIp\"")
                .replace("\"drbd\": {", "\"drbd\": {\"tunnel\": \"always\", ")
                .replace("192.168.137.201", "10.1.0.201")
                .replace("\"9.3\"", "\"14\", \"database\": \"shop\", \"owner\": \"keeper\"")
            : read("every-field").replace("\"upload\"", "\"path\"").replace("~/", "/srv/");
    return SpecReader.parse(
        json.replace(
            "\"device\": \"/dev/sdb1\"", "\"image\": \"/srv/images/pg.img\", \"sizeMiB\": 1024"));
  }

  private static String read(String spec) throws IOException {
    return Files.readString(Path.of("src/test/resources/spec", spec + ".json"));
  }
}
